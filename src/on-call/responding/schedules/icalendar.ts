// Writes RFC 5545, with NAME and REFRESH-INTERVAL from RFC 7986 and their older X- equivalents.

const MAX_LINE_BYTES = 75;

/** A calendar must have at least one component, even without events. */
const UTC_ZONE = [
  'BEGIN:VTIMEZONE',
  'TZID:UTC',
  'BEGIN:STANDARD',
  'DTSTART:19700101T000000',
  'TZOFFSETFROM:+0000',
  'TZOFFSETTO:+0000',
  'END:STANDARD',
  'END:VTIMEZONE',
];

/** Times are RFC 3339 in UTC. */
type CalendarEvent = Readonly<Record<'uid' | 'summary' | 'startsAt' | 'endsAt', string>>;

export function formatCalendar(
  name: string,
  events: readonly CalendarEvent[],
  now: string,
): string {
  const components = events.flatMap((event) => eventLines(event, now));
  return [
    'BEGIN:VCALENDAR',
    'VERSION:2.0',
    'PRODID:-//Tocsin//On-call schedules//EN',
    `NAME:${escapeText(name)}`,
    `X-WR-CALNAME:${escapeText(name)}`,
    'REFRESH-INTERVAL;VALUE=DURATION:PT1H',
    'X-PUBLISHED-TTL:PT1H',
    ...(components.length > 0 ? components : UTC_ZONE),
    'END:VCALENDAR',
  ]
    .map(foldLine)
    .join('');
}

function eventLines(
  { uid, summary, startsAt, endsAt }: CalendarEvent,
  now: string,
): readonly string[] {
  // DTEND must be later than DTSTART, and both are whole seconds.
  if (dateTime(startsAt) === dateTime(endsAt)) return [];
  return [
    'BEGIN:VEVENT',
    `UID:${uid}`,
    `DTSTAMP:${dateTime(now)}`,
    `DTSTART:${dateTime(startsAt)}`,
    `DTEND:${dateTime(endsAt)}`,
    `SUMMARY:${escapeText(summary)}`,
    // A week on call must not show as a week of busy time.
    'TRANSP:TRANSPARENT',
    'END:VEVENT',
  ];
}

function dateTime(timestamp: string): string {
  return timestamp.replace(/[-:]|\.\d+/g, '');
}

function escapeText(text: string): string {
  return text
    .replace(/[\\;,]/g, '\\$&')
    .replace(/\r\n?|\n/g, '\\n')
    .replace(/\p{Cc}/gu, ' ');
}

function foldLine(line: string): string {
  let folded = '';
  let lineBytes = 0;
  for (const character of line) {
    const bytes = Buffer.byteLength(character);
    if (lineBytes + bytes > MAX_LINE_BYTES) {
      folded += '\r\n ';
      lineBytes = 1;
    }
    folded += character;
    lineBytes += bytes;
  }
  return `${folded}\r\n`;
}
