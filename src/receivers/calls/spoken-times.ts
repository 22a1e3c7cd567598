import type { SpokenLanguage } from './phrases.ts';

/** Such as `09:00 CET` or `09:00 +0545`. */
const TIME_WITH_ZONE = /\b(\d\d:\d\d) (?:[A-Z][A-Za-z]{1,3}T|MSK|[+-]\d{2,4})\b/g;

/** Names the time zone once and in full, because a speech engine reads `CET` as a word. */
export function withSpokenZone(
  text: string,
  timeZone: string | undefined,
  language: SpokenLanguage,
): string {
  const name = timeZone === undefined ? undefined : zoneName(timeZone, language);
  if (name === undefined) return text;
  let count = 0;
  return text.replace(TIME_WITH_ZONE, (_match, time: string) =>
    count++ === 0 ? `${time} ${name}` : time,
  );
}

/** Undefined for a zone that ICU does not know, such as `Local`. */
function zoneName(timeZone: string, language: SpokenLanguage): string | undefined {
  try {
    const format = new Intl.DateTimeFormat(language, { timeZone, timeZoneName: 'longGeneric' });
    return format.formatToParts().find(({ type }) => type === 'timeZoneName')?.value;
  } catch {
    return undefined;
  }
}
