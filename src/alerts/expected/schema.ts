import { promDuration } from '../../base/schema/formats.ts';
import { list, map, object, optional, text, transform } from '../../base/schema/schema.ts';
import type { Schema } from '../../base/schema/schema.ts';
import { checkUniqueNames, itemList, type ListSection } from '../../config/extension-section.ts';
import type { MatcherParser } from '../../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../../labels/matchers/matcher.ts';
import { matcherList } from '../../labels/schema.ts';

export type Labels = Readonly<Record<string, string>>;

/** An item of `expected_alerts` in the extensions file. */
export interface Expectation {
  readonly name: string;
  readonly matchers: readonly Matcher[];
  /** Each combination of these labels is a separate sender. */
  readonly groupBy: readonly string[];
  /** Senders expected from startup. Others are discovered when their first alert arrives. */
  readonly known: readonly Labels[];
  readonly forMs: number;
  /** Extra labels for the `ExpectedAlertMissing` alert. */
  readonly labels: Labels;
}

/** Per expectation: a `group_by` label whose values never repeat must not exhaust memory. */
export const MAX_SENDERS = 10_000;

const DEFAULT_FOR_MS = 300_000;
/** By default, Prometheus resends an alert at most once a minute. */
const MIN_FOR_MS = 60_000;

export const expectedAlertsSection: ListSection<Expectation> = {
  key: 'expected_alerts',
  schema: (parser) => itemList(expectationSchema(parser)),
  check: (expectations, { report }) => checkUniqueNames('expected_alerts', expectations, report),
  resolve: (expectations = []) => expectations,
};

export function expectationSchema(parser: MatcherParser): Schema<Expectation | undefined> {
  const shape = {
    name: text(),
    matchers: matcherList(parser),
    group_by: list(text()),
    known: list(map(text())),
    for: optional(promDuration()),
    labels: map(text()),
  };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { name = '', matchers = [], group_by: groupBy = [], known = [], labels = {} } = given;
    if (name === '') report('missing name in expected alert');
    if (matchers.length === 0) report('missing matchers in expected alert', { path: ['matchers'] });
    if (known.length > MAX_SENDERS)
      report(`too many known sources: ${known.length} (limit: ${MAX_SENDERS})`, {
        path: ['known'],
      });
    known.forEach((sender = {}, i) => {
      const names = Object.keys(sender).sort().join(', ');
      const wanted = [...groupBy].sort().join(', ');
      if (names !== wanted)
        report(`invalid known source: expected exactly the group_by labels: ${wanted}`, {
          path: ['known', i],
        });
    });
    const forMs = given.for ?? DEFAULT_FOR_MS;
    if (forMs < MIN_FOR_MS)
      report('invalid "for" duration: expected at least 1m', { path: ['for'] });
    return { name, matchers, groupBy, known: known.map((sender = {}) => sender), forMs, labels };
  });
}
