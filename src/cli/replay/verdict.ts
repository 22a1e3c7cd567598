import { pluralize } from '../text.ts';
import type { Recording } from './recording.ts';
import type { Counts, Finding, ReplayResult } from './replayer.ts';

export interface ReportedFinding extends Finding {
  /** Whether `--allow` covers a finding that could otherwise fail the command. */
  readonly isAllowed: boolean;
}

export interface Report extends ReplayResult {
  readonly findings: readonly ReportedFinding[];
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
  gained: 'reach an additional destination',
  'content-changed': 'have different message content',
  deduplicated: 'be deduplicated with an earlier firing',
  timing: 'differ only in flush timing',
  unnotified: 'reach nobody',
} as const satisfies Record<Finding['kind'], string>;

/** A gain can be a false page, unless the change adds its destination. */
export function failsStrict({ kind, isNewDestination }: Finding): boolean {
  if (kind === 'gained') return isNewDestination !== true;
  return ['lost', 'changed', 'delayed', 'fewer-repeats', 'more-repeats'].includes(kind);
}

/** Why the command exits with 1, or undefined if it passes. */
export function failureOf(report: Report, isStrict: boolean): string | undefined {
  const findings = report.findings.filter(({ isAllowed }) => !isAllowed);
  if (findings.some(({ kind }) => kind === 'lost'))
    return 'the new configuration loses notifications; if that is intended, use --allow or --rename';
  const causes = Object.entries({
    'changed notifications (accept them with --allow)': findings.filter(failsStrict),
    'untested changes (review them manually)': report.untestedChanges,
    'new configuration warnings': report.configWarnings,
    'warnings about the recording (fix them, or record another period with --from and --to)':
      report.recording.warnings,
  }).flatMap(([cause, { length }]) => (length > 0 ? cause : []));
  return isStrict && causes.length > 0 ? `--strict fails on ${causes.join(', ')}` : undefined;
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
