import type { LabelSet } from '../labels/label-set.ts';
import { notifiedFiringPredicate } from './mute-action.ts';
import type { Target } from './pending-notification.ts';
import type { PipelineDependencies } from './dependencies.ts';

/** Which alerts of a group a receiver was notified of as firing, according to the log. */
export interface NotifiedFiring {
  /** Number of integrations in the receiver. */
  readonly integrations: number;
  /** Wall-clock time of the oldest entry that lists firing alerts; undefined if there is none. */
  readonly sinceMs: number | undefined;
  /** Number of integrations that any replica last notified of the alert as firing. */
  count(labels: LabelSet): number;
}

export function notifiedFiring(
  targets: readonly Target[],
  groupKey: string,
  hash: PipelineDependencies['hash'],
): NotifiedFiring {
  const entries = targets.flatMap(({ log }) => {
    const last = log.query(groupKey);
    return last === undefined || last.firing.length === 0 ? [] : [last];
  });
  const tests = entries.map(notifiedFiringPredicate);
  const times = entries.map(({ timestampMs }) => timestampMs);
  return {
    integrations: targets.length,
    sinceMs: times.length === 0 ? undefined : Math.min(...times),
    count: (labels) => {
      if (entries.length === 0) return 0;
      const id = hash(labels);
      return tests.filter((wasNotified) => wasNotified(id)).length;
    },
  };
}
