// The content of a report. `report-formats.ts` renders it.
import { toTimestamp } from '../../../base/time/time-format.ts';
import { truncateRunes } from '../../../receivers/payload/truncate.ts';
import { labelPairs, pluralize } from '../../../cli/text.ts';
import { localTime } from '../../../cli/times.ts';
import type { ReportedCaveat } from './acceptance.ts';
import type { Counts, Finding, Load } from '../replayer.ts';
import { roundedDuration } from '../rounded-duration.ts';
import { type Report, type ReportedFinding, verdictOf } from './verdict.ts';

/** Titles and paragraphs are trusted text. Items and cells are not. */
export type Block =
  | { readonly kind: 'paragraph'; readonly text: string }
  /** An item is a heading, followed by lines of detail. */
  | { readonly kind: 'list'; readonly title: string; readonly items: readonly Item[] }
  | {
      readonly kind: 'table';
      readonly columns: readonly string[];
      readonly items: readonly Item[];
    };

export type Item = readonly string[];

/** In characters, so that one long label does not displace the others from an example. */
const MAX_LABEL_LENGTH = 200;

/** In the order of the report. */
const TITLES = {
  nobody: 'No longer notified, and now reaching nobody',
  lost: 'No longer notified',
  lostEscalation: 'No longer escalated (if nobody acknowledges)',
  unnotified: 'Reaching nobody',
  changed: 'Changed destinations (directly, or through global, templates or people)',
  delayed: 'Notified over five minutes later',
  delayedEscalation: 'Escalated over five minutes later (if nobody acknowledges)',
  'fewer-repeats': 'Repeated much less often',
  'more-repeats': 'Repeated much more often',
  'more-notifications': 'Notified many more times',
  tooBroad: 'Newly notified, probably of too many alerts',
  paged: 'Newly paged',
  gained: 'Newly notified',
  gainedEscalation: 'Newly escalated (if nobody acknowledges)',
  allowed: 'Allowed by --allow',
  'content-changed': 'Changed message content',
  deduplicated: 'No longer repeated for a flapping alert',
  timing: 'Differences in flush timing (these do not fail)',
} as const;

const TIMING_EFFECTS = {
  lost: 'missed',
  gained: 'newly caught',
  delayed: 'delayed',
  'fewer-repeats': 'repeated less often',
} as const;

export function notTested({ recording, sharesTemplateFiles }: Report): readonly string[] {
  return [
    'delivery (URLs, credentials, templates, rate limits)',
    'manual silences',
    'acknowledgements',
    'on-call overrides',
    'heartbeat monitoring',
    'shift notices',
    ...(sharesTemplateFiles ? ['template files (both configurations read the same path)'] : []),
    ...(recording.ignoresRelabeling ? ['alert relabeling in Prometheus'] : []),
    'alerts that did not fire in this period',
  ];
}

export function blocksOf(report: Report): readonly Block[] {
  const { recording, findings, untestedChanges, configWarnings, recordingWarnings } = report;
  const sections = Map.groupBy(findings, (finding) => TITLES[sectionOf(finding)]);
  const paragraph = (text: string): Block => ({ kind: 'paragraph', text });
  const list = (title: string, items: readonly Item[]): Block => ({ kind: 'list', title, items });
  const period = `from ${timeOf(recording.fromMs)} to ${timeOf(recording.toMs)}`;
  return [
    paragraph(
      [
        `Replayed ${pluralize(recording.firings.length, 'firing')} ${period}.`,
        ...verdictOf(report),
      ].join('\n'),
    ),
    ...Object.values(TITLES).map((title) => list(title, itemsOf(sections.get(title) ?? []))),
    list('Warning: changes that this recording does not test', untestedChanges.map(caveatItem)),
    list('Warning: new check-config warnings', configWarnings.map(caveatItem)),
    list(
      'Warning: problems with the recording',
      recording.warnings.map((text) => {
        const caveat = recordingWarnings.find(({ message }) => message === text);
        return caveat === undefined ? [text] : caveatItem(caveat);
      }),
    ),
    loadTable('Receiver', report.receivers),
    loadTable('Person', report.people),
    paragraph(
      `Off-hours are outside ${report.workingHours}.\nNot tested: ${notTested(report).join(', ')}.`,
    ),
  ].filter((block) => block.kind === 'paragraph' || block.items.length > 0);
}

function caveatItem({ id, message, isAccepted }: ReportedCaveat): Item {
  return [message, `${isAccepted ? 'Accepted by' : 'After a review, add'} --accept=${id}`];
}

function sectionOf({
  kind,
  isAllowed,
  isPager,
  isTooBroad,
  isEscalation,
  reachesNobody,
}: ReportedFinding): keyof typeof TITLES {
  if (isAllowed) return 'allowed';
  if (isTooBroad === true) return 'tooBroad';
  if (kind !== 'lost' && kind !== 'gained' && kind !== 'delayed') return kind;
  if (isEscalation) return `${kind}Escalation`;
  if (isPager === true) return 'paged';
  return reachesNobody ? 'nobody' : kind;
}

/** One item per recipient, alert name and cause, most firings first. */
function itemsOf(findings: readonly Finding[]): readonly Item[] {
  return [...Map.groupBy(findings, itemKeyOf).values()]
    .sort((a, b) => b.length - a.length)
    .map((group) => {
      const example = group.reduce((a, b) => ((b.delayMs ?? 0) > (a.delayMs ?? 0) ? b : a));
      const { firing, delayMs, reason, effect, destinations, isInReceiver } = example;
      const labels = labelPairs(firing.labels)
        .filter((pair) => isAboutAllAlerts(example) || !pair.startsWith('alertname='))
        .map((pair) => truncateRunes(pair, MAX_LABEL_LENGTH))
        .sort();
      const count = pluralize(new Set(group.map((each) => each.firing)).size, 'firing');
      const delay = delayMs === undefined ? '' : `, up to ${roundedDuration(delayMs)} later`;
      const listsDestinations = isInReceiver !== true && destinations.length > 0;
      return [
        `${headingOf(example)} ${count}${effect ? ` ${TIMING_EFFECTS[effect]}` : ''}${delay}`,
        `Example: ${timeOf(firing.startsAtMs)} {${labels.join(', ')}}`,
        `Reason: ${reason.message}`,
        ...(listsDestinations ? [`Destinations: ${destinations.join(', ')}`] : []),
      ];
    });
}

function itemKeyOf(finding: Finding): string {
  const { kind, effect, reason, destinations, isInReceiver } = finding;
  const cause = isInReceiver === true ? reason.message : (effect ?? reason.location);
  return JSON.stringify([headingOf(finding), kind, cause, destinations]);
}

/** An item per alert name would repeat the same cause many times. */
function isAboutAllAlerts({ kind, isInReceiver, isTooBroad }: Finding): boolean {
  return isInReceiver === true || isTooBroad === true || kind === 'timing';
}

function headingOf(finding: Finding): string {
  const { receiver, person, method, firing } = finding;
  const contact = [person, method].filter((each) => each !== undefined).join(' by ');
  const name = firing.labels['alertname'] ?? '(no alertname)';
  return `${receiver}${contact && ` (${contact})`}:${isAboutAllAlerts(finding) ? '' : ` ${name},`}`;
}

/** The largest changes come first, because a long table is truncated. */
function loadTable(noun: string, loads: readonly Load[]): Block {
  const columns = new Map<string, keyof Counts>([
    ['Notifications', 'notifications'],
    ['Off-hours', 'offHours'],
  ]);
  if (loads.some((load) => load.new.escalations + (load.old?.escalations ?? 0) > 0))
    columns
      .set('Escalations (at most)', 'escalations')
      .set('Off-hours (at most)', 'offHoursEscalations');
  const keys = [...columns.values()];
  const changeOf = (load: Load): number =>
    keys.reduce((sum, key) => sum + Math.abs(load.new[key] - (load.old?.[key] ?? 0)), 0);
  const cellOf = ({ old, new: now }: Load, key: keyof Counts): string =>
    old === undefined || old[key] === now[key] ? `${now[key]}` : `${old[key]} -> ${now[key]}`;
  const items = loads
    .toSorted((a, b) => changeOf(b) - changeOf(a))
    .map((load) => [load.name, ...keys.map((key) => cellOf(load, key))]);
  return { kind: 'table', columns: [noun, ...columns.keys()], items };
}

function timeOf(ms: number): string {
  return localTime(toTimestamp(ms));
}
