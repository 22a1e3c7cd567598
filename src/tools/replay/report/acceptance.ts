// `--allow` accepts the differences of recorded firings, and `--accept` what no firing shows.
import { scryptSync } from 'node:crypto';
import { quoteMeta } from '../../../base/encoding/go-quote.ts';
import { messageOf } from '../../../base/errors.ts';
import { createMatcherParser } from '../../../labels/matchers/matcher-parser.ts';
import { formatMatcher, type Matcher, matchesAll } from '../../../labels/matchers/matcher.ts';
import { Pairs } from '../../../labels/pairs.ts';
import { UsageError } from '../../../cli/command.ts';
import { printable } from '../../../cli/text.ts';
import { GAP_SEARCH_FAILED, type Recording } from '../recording/recording.ts';
import type { Caveat, Finding } from '../replayer.ts';
import { shellQuote } from '../../../cli/shell-quote.ts';

/** A suggested `--allow` with more alert names matches only the receiver. */
const MAX_SUGGESTED_NAMES = 5;

export interface ReportedCaveat {
  readonly id: string;
  readonly message: string;
  readonly isAccepted: boolean;
}

/** @throws UsageError */
export function parseAllow(text: string): readonly Matcher[] {
  try {
    const matchers = createMatcherParser('fallback').parseMatchers(text, 'cli');
    // An unset variable in a CI job must not allow every loss.
    if (matchers.length === 0) throw new Error('expected at least one matcher');
    return matchers;
  } catch (error) {
    throw new UsageError(`invalid --allow ${JSON.stringify(text)}: ${messageOf(error)}`);
  }
}

export function covers(
  matchers: readonly Matcher[],
  { firing, receiver, person = '' }: Finding,
): boolean {
  return matchesAll(
    matchers,
    Pairs.of({ ...firing.labels, __receiver__: receiver, __person__: person }),
  );
}

/** @throws UsageError */
export function parseAccept(values: readonly string[]): ReadonlySet<string> {
  const ids = values.flatMap((text) => text.split(/[\s,]+/)).filter((id) => id !== '');
  const invalid = ids.find((id) => !/^[\da-f]{8}$/.test(id));
  if (invalid !== undefined)
    throw new UsageError(
      `invalid --accept ${JSON.stringify(invalid)}: expected an ID from the report, such as 5e1f07ac`,
    );
  return new Set(ids);
}

/** A CI job records again on every run, which shifts the timestamps of a gap, so they are not part of its identity. */
export function recordingCaveats({ warnings }: Recording): readonly Caveat[] {
  return warnings
    .filter((message) => !message.startsWith(GAP_SEARCH_FAILED))
    .map((message) => ({ message, identity: message.replaceAll(/[\d-]{10}T[\d:.]+Z/g, '') }));
}

/** IDs end up in CI logs. A slow hash makes it expensive to test guessed passwords against them. */
export function reportCaveat(
  { message, identity }: Caveat,
  acceptedIds: ReadonlySet<string>,
): ReportedCaveat {
  const id = scryptSync(identity, 'tocsin-replay', 4, { cost: 4096 }).toString('hex');
  return { id, message, isAccepted: acceptedIds.has(id) };
}

/** The flags that accept all of these, quoted for a shell. */
export function acceptingFlags(
  findings: readonly Finding[],
  caveats: readonly ReportedCaveat[],
): string {
  const allows = [...Map.groupBy(findings, ({ receiver }) => receiver)].map(([receiver, group]) => {
    const matchers = [
      formatMatcher({ name: '__receiver__', operator: '=', value: receiver }),
      ...alertNameMatcher(group),
    ];
    return `--allow=${shellQuote(matchers.join(','))}`;
  });
  const ids = [...new Set(caveats.map(({ id }) => id))];
  return [...allows, ...(ids.length > 0 ? [`--accept=${ids.join(',')}`] : [])].join(' ');
}

/** Empty for an edit of the receiver, which also affects the alert names of a later recording. */
function alertNameMatcher(findings: readonly Finding[]): readonly string[] {
  const names = [...new Set(findings.map(({ firing }) => firing.labels['alertname'] ?? ''))].sort();
  if (
    findings.some(({ isInReceiver }) => isInReceiver) ||
    names.length > MAX_SUGGESTED_NAMES ||
    names.some((name) => printable(name) !== name)
  )
    return [];
  return [
    formatMatcher({ name: 'alertname', operator: '=~', value: names.map(quoteMeta).join('|') }),
  ];
}
