// The content of a report. `report-formats.ts` has its notations.
import { formatPromDuration, SECOND_MS } from '../../base/duration.ts';
import { toTimestamp } from '../../base/time-format.ts';
import { truncateRunes } from '../../receivers/payload/truncate.ts';
import { labelPairs, pluralize } from '../text.ts';
import { localTime } from '../times.ts';
import type { Recording } from './recording.ts';
import type { Counts, Finding, Load, ReplayResult } from './replayer.ts';

export interface ReportedFinding extends Finding {
  /** Whether this is a loss that `--allow` covers. */
  readonly isAllowed: boolean;
}

export interface Report extends ReplayResult {
  readonly findings: readonly ReportedFinding[];
  readonly recording: Recording;
  readonly isComparison: boolean;
  /** With the time zone. */
  readonly workingHours: string;
}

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
  allowed: 'No longer notified, allowed by --allow',
  unnotified: 'Reaching nobody',
  gained: 'Newly notified',
  gainedEscalation: 'Newly escalated (if nobody acknowledges)',
  delayed: 'Notified over five minutes later',
  delayedEscalation: 'Escalated over five minutes later (if nobody acknowledges)',
  deduplicated: 'No longer repeated for a flapping alert',
} as const;

export function isFailure({ kind, isAllowed }: ReportedFinding): boolean {
  return kind === 'lost' && !isAllowed;
}

export function notTested({ ignoresRelabeling }: Recording): readonly string[] {
  return [
    'delivery (URLs, credentials, templates, rate limits)',
    'manual silences',
    'acknowledgements',
    'on-call overrides',
    'heartbeat monitoring',
    'shift notices',
    ...(ignoresRelabeling ? ['alert relabeling in Prometheus'] : []),
    'alerts that did not fire in this period',
  ];
}

export function blocksOf(report: Report): readonly Block[] {
  const { recording, findings, untestedChanges } = report;
  const sections = Map.groupBy(findings, (finding) => TITLES[sectionOf(finding)]);
  const paragraph = (text: string): Block => ({ kind: 'paragraph', text });
  const list = (title: string, items: readonly Item[]): Block => ({ kind: 'list', title, items });
  const period = `from ${timeOf(recording.fromMs)} to ${timeOf(recording.toMs)}`;
  return [
    paragraph(
      [
        `Replayed ${pluralize(recording.firings.length, 'firing')} ${period}.`,
        verdictOf(report),
        ...caveatsOf(report),
      ].join('\n'),
    ),
    ...Object.values(TITLES).map((title) => list(title, itemsOf(sections.get(title) ?? []))),
    loadTable('Receiver', report.receivers),
    loadTable('Person', report.people),
    list(
      'Changes that this recording does not test',
      untestedChanges.map((text) => [text]),
    ),
    list(
      'Incomplete recording',
      recording.warnings.map((text) => [text]),
    ),
    paragraph(
      `Off-hours are outside ${report.workingHours}.\nNot tested: ${notTested(recording).join(', ')}.`,
    ),
  ].filter((block) => block.kind === 'paragraph' || block.items.length > 0);
}

function verdictOf({ findings, isComparison, receivers }: Report): string {
  const count = (selected: readonly Finding[]): string =>
    pluralize(new Set(selected.map(({ firing }) => firing)).size, 'firing');
  if (!isComparison) return `${count(findings)} would reach nobody.`;
  const failures = findings.filter(isFailure);
  if (failures.length > 0) return `${count(failures)} would no longer reach a receiver or person.`;
  if (findings.length > 0) return `Notifications would differ for ${count(findings)}.`;
  if (receivers.length === 0)
    return 'Neither configuration notifies anyone in this period. Check the recorded labels, and that the receivers have integrations.';
  return 'No difference in who is notified of these firings.';
}

/** These follow the verdict, because a reader may stop at "No difference". */
function* caveatsOf(report: Report): Iterable<string> {
  const { recording, untestedChanges, unnotifiedFirings, isComparison } = report;
  if (untestedChanges.length > 0)
    yield `Warning: this recording does not test ${pluralize(untestedChanges.length, 'change')}; see below.`;
  if (recording.warnings.length > 0) yield 'Warning: the recording is incomplete; see below.';
  if (isComparison && unnotifiedFirings > 0)
    yield `${pluralize(unnotifiedFirings, 'firing')} would reach nobody in either configuration; omit --old for the reasons.`;
}

function sectionOf({
  kind,
  isAllowed,
  isEscalation,
  reachesNobody,
}: ReportedFinding): keyof typeof TITLES {
  if (isAllowed) return 'allowed';
  if (kind === 'unnotified' || kind === 'deduplicated') return kind;
  if (isEscalation) return `${kind}Escalation`;
  return reachesNobody ? 'nobody' : kind;
}

/** One item per recipient, alert name and cause, most firings first. */
function itemsOf(findings: readonly Finding[]): readonly Item[] {
  const groups = Map.groupBy(findings, (each) =>
    JSON.stringify([headingOf(each), each.reason.location]),
  );
  return [...groups.values()]
    .sort((a, b) => b.length - a.length)
    .map((group) => {
      const example = group.reduce((a, b) => ((b.delayMs ?? 0) > (a.delayMs ?? 0) ? b : a));
      const { firing, delayMs, reason } = example;
      const labels = labelPairs(firing.labels)
        .filter((pair) => !pair.startsWith('alertname='))
        .map((pair) => truncateRunes(pair, MAX_LABEL_LENGTH))
        .sort();
      const delay = delayMs === undefined ? '' : `, up to ${roundedDuration(delayMs)} later`;
      return [
        `${headingOf(example)}, ${pluralize(group.length, 'firing')}${delay}`,
        `Example: ${timeOf(firing.startsAtMs)} {${labels.join(', ')}}`,
        `Reason: ${reason.message}`,
      ];
    });
}

function headingOf({ receiver, person, method, firing }: Finding): string {
  const contact = [person, method].filter((each) => each !== undefined).join(' by ');
  return `${receiver}${contact && ` (${contact})`}: ${firing.labels['alertname'] ?? '(no alertname)'}`;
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

function roundedDuration(ms: number): string {
  return formatPromDuration(Math.round(ms / SECOND_MS) * SECOND_MS);
}

function timeOf(ms: number): string {
  return localTime(toTimestamp(ms));
}
