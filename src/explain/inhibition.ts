import { MAX_SHOWN } from '../history/flush-event.ts';
import type { ExplainResponse, InhibitionView } from '../contract/explain.ts';
import { alertTitle } from '../labels/alert-subject.ts';
import type { LabelSet } from '../labels/label-set.ts';
import type { Inhibitor } from '../muting/inhibition/inhibitor.ts';

export interface InhibitionSources {
  readonly inhibitor: Pick<Inhibitor, 'ruleBetween'> | undefined;
  /** The labels of the firing or resolved alerts with these fingerprints. Omits unknown ones. */
  readonly labelsOf: (fingerprints: readonly string[]) => Promise<readonly LabelSet[]>;
}

/**
 * The rules and source alerts that inhibit an alert, or else those that kept it from its receivers. The history records
 * only the sources, so the rules are always those of the current configuration.
 */
export async function inhibitionField(
  target: LabelSet,
  { muted, timeline }: Pick<ExplainResponse, 'muted' | 'timeline'>,
  { inhibitor, labelsOf }: InhibitionSources,
): Promise<Pick<ExplainResponse, 'inhibition'>> {
  const recorded = (timeline?.receivers ?? []).flatMap((each) =>
    each.muted?.by === 'inhibition' ? each.muted.ids : [],
  );
  // The current sources do not explain why an alert that has ended was not notified.
  const isPast = timeline?.firing === false && recorded.length > 0;
  const current = isPast ? undefined : muted.find(({ by }) => by === 'inhibition');
  const ids = current?.ids ?? [...new Set(recorded)];
  const matches = (await labelsOf(ids.slice(0, MAX_SHOWN))).flatMap((source) => {
    const match = inhibitor?.ruleBetween(source, target);
    return match === undefined ? [] : { ...match, source };
  });
  if (matches.length === 0) return {};
  const byRule = Map.groupBy(
    matches.toSorted((a, b) => a.index - b.index),
    ({ rule }) => rule,
  );
  const rules = Array.from(byRule, ([rule, sources]): InhibitionView['rules'][number] => ({
    index: sources[0]?.index ?? 0,
    ...(rule.name !== '' && { name: rule.name }),
    sourceMatchers: rule.sourceMatchers.map(String),
    targetMatchers: rule.targetMatchers.map(String),
    equal: rule.equal.map((name) => ({ name, value: target.get(name) })),
    sources: sources
      .map(({ source }) => ({
        fingerprint: source.fingerprint,
        title: alertTitle(source) || source.fingerprint,
      }))
      .sort((a, b) => (a.title < b.title ? -1 : 1)),
  }));
  const otherSources = (current?.count ?? ids.length) - matches.length;
  return { inhibition: { active: current !== undefined, rules, otherSources } };
}
