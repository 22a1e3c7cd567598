import { pluralize } from '../../../cli/text.ts';
import { acceptingFlags, type ReportedCaveat } from './acceptance.ts';
import type { Recording } from '../recording/recording.ts';
import type { Counts, Finding, ReplayResult } from '../replayer.ts';

export interface ReportedFinding extends Finding {
  /** Whether `--allow` covers a finding that could otherwise fail the command. */
  readonly isAllowed: boolean;
}

export interface Report extends Omit<ReplayResult, 'untestedChanges' | 'configWarnings'> {
  readonly findings: readonly ReportedFinding[];
  readonly untestedChanges: readonly ReportedCaveat[];
  readonly configWarnings: readonly ReportedCaveat[];
  readonly recordingWarnings: readonly ReportedCaveat[];
  readonly recording: Recording;
  readonly isComparison: boolean;
  /** With the time zone. */
  readonly workingHours: string;
}

/** The phrase that follows "would" for each kind of finding, in the order of the verdict. */
const EFFECTS = {
  lost: 'no longer reach a destination',
  changed: 'reach a changed destination',
  delayed: 'be notified over five minutes later',
  'fewer-repeats': 'be repeated much less often',
  'more-repeats': 'be repeated much more often',
  'more-notifications': 'cause many more notifications',
  gained: 'reach an additional destination',
  'content-changed': 'have different message content',
  deduplicated: 'be deduplicated with an earlier firing',
  timing: 'differ only in flush timing',
  unnotified: 'reach nobody',
} as const satisfies Record<Finding['kind'], string>;

/** A gain can be a false page, unless it is for a new destination other than a pager. */
export function failsStrict({ kind, isNewDestination, isPager, isTooBroad }: Finding): boolean {
  if (kind === 'gained')
    return isNewDestination !== true || isPager === true || isTooBroad === true;
  return [
    'lost',
    'changed',
    'delayed',
    'fewer-repeats',
    'more-repeats',
    'more-notifications',
  ].includes(kind);
}

/** Why the command exits with 1 and how to accept that, or undefined if it passes. */
export function failureOf(report: Report, isStrict: boolean): string | undefined {
  const findings = report.findings.filter((each) => failsStrict(each) && !each.isAllowed);
  const { losses = [], changes = [] } = Object.groupBy(findings, ({ kind }) =>
    kind === 'lost' ? 'losses' : 'changes',
  );
  const withRemedy = (cause: string, flags: string): string =>
    `${cause}\nIf you have reviewed the report and all of it is intended, add: ${flags}`;
  const loss = 'the new configuration loses notifications';
  if (!isStrict)
    return losses.length > 0 ? withRemedy(loss, acceptingFlags(losses, [])) : undefined;

  const open = (caveats: readonly ReportedCaveat[]): readonly ReportedCaveat[] =>
    caveats.filter(({ isAccepted }) => !isAccepted);
  const caveats = {
    'untested changes': open(report.untestedChanges),
    'new configuration warnings': open(report.configWarnings),
    'warnings about the recording': open(report.recordingWarnings),
  };
  const strictCauses = Object.entries({ 'changed notifications': changes, ...caveats }).flatMap(
    ([cause, { length }]) => (length > 0 ? cause : []),
  );
  const causes = [
    ...(losses.length > 0 ? [loss] : []),
    ...(strictCauses.length > 0 ? [`--strict fails on ${strictCauses.join(', ')}`] : []),
  ];
  if (causes.length === 0) return undefined;
  return withRemedy(causes.join('; '), acceptingFlags(findings, Object.values(caveats).flat()));
}

/** One sentence per line. "No difference" stands alone, because a reader may stop there. */
export function verdictOf(report: Report): readonly string[] {
  const { untestedChanges, configWarnings, recording, unnotifiedFirings, isComparison } = report;
  const caveats = [
    [
      untestedChanges,
      `The recording does not test ${pluralize(untestedChanges.length, 'change')}.`,
    ],
    [configWarnings, `The new configuration adds ${pluralize(configWarnings.length, 'warning')}.`],
    [recording.warnings, `The recording has ${pluralize(recording.warnings.length, 'warning')}.`],
  ] as const;
  const warnings = caveats.flatMap(([{ length }, text]) => (length > 0 ? text : []));
  const effects = effectsOf(report.findings);
  return [
    ...(effects.length > 0 ? effects : [withoutFindings(report, warnings.length > 0)]),
    ...warnings,
    ...(isComparison && unnotifiedFirings > 0
      ? [
          `${pluralize(unnotifiedFirings, 'firing')} would reach nobody in either configuration; omit --old to see why.`,
        ]
      : []),
  ];
}

function effectsOf(findings: readonly ReportedFinding[]): readonly string[] {
  const groups = Map.groupBy(findings, ({ kind, isAllowed }): string =>
    isAllowed ? 'allowed' : kind,
  );
  return Object.entries({ ...EFFECTS, allowed: 'have differences that --allow accepts' }).flatMap(
    ([kind, effect]) => {
      const { size } = new Set(groups.get(kind)?.map(({ firing }) => firing));
      return size === 0 ? [] : `${pluralize(size, 'firing')} would ${effect}.`;
    },
  );
}

function withoutFindings(report: Report, hasWarnings: boolean): string {
  const { isComparison, receivers, shiftedFirings } = report;
  if (!isComparison) return '0 firings would reach nobody.';
  if (receivers.length === 0)
    return 'Neither configuration notifies anyone in this period. Check the recorded labels, and that the receivers have integrations.';
  const sizeOf = (counts?: Counts): number =>
    (counts?.notifications ?? 0) + (counts?.escalations ?? 0);
  const added = receivers.reduce((sum, load) => sum + sizeOf(load.new) - sizeOf(load.old), 0);
  if (shiftedFirings > 0 || added !== 0)
    return 'These firings would reach the same destinations, but the time or number of notifications differs.';
  return hasWarnings
    ? 'These firings would reach the same destinations.'
    : 'No difference in who is notified of these firings.';
}
