// As in Alertmanager, a group keeps its resolved alerts until a flush succeeds at every integration. The others must not list
// them again: they would change the common labels, from which templates choose a page's title, severity and channel.
import { resolvedSinceOf } from '../../alerts/alert.ts';
import { type Flush, isStillQueued } from '../flush.ts';
import type { Integration } from '../notifier.ts';
import { undeliveredTo } from '../obligations.ts';
import type { Classified } from './classify.ts';
import type { DecisionInput } from './decision-input.ts';

/** See `DecisionInput.finishedAtMs`. */
export function finishedAtMsOf(
  { unfinished, obligations }: Flush,
  { name, integration }: { readonly name: string; readonly integration: Integration },
): number | undefined {
  if (unfinished === undefined || undeliveredTo(name, obligations) !== undefined) return undefined;
  const isOwn = unfinished.integrations.some(
    (each) =>
      each.integration === integration.name &&
      each.index === integration.index &&
      (each.kind === 'failed' || each.reason === 'held' || isStillQueued(each)),
  );
  return isOwn ? undefined : unfinished.nowMs;
}

/**
 * Omits the resolved alerts that the group would have dropped if it had only this integration.
 * Plan: alert-that-only-email-lacks-joins-a-page.
 */
export function withoutLeftovers(
  alerts: readonly Classified[],
  { finishedAtMs, sendResolved }: DecisionInput,
): readonly Classified[] {
  if (finishedAtMs === undefined || !sendResolved) return alerts;
  const isLeftover = ({ flushed, isFiring, kind }: Classified): boolean =>
    !isFiring &&
    (kind === 'unchanged' || kind === 'unseen') &&
    resolvedSinceOf(flushed.alert) <= finishedAtMs;
  return alerts.filter((each) => !isLeftover(each));
}
