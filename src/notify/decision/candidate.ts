import type { LabelSet } from '../../labels/label-set.ts';
import { type AlertDelivery, deliveryOf } from '../log/alert-delivery.ts';
import type { LogEntry } from '../log/log-entry.ts';
import type { FlushedAlert } from '../notifier.ts';

/** An alert that a notification would list. */
export interface Candidate {
  readonly flushed: FlushedAlert;
  readonly hash: bigint;
  readonly isFiring: boolean;
  readonly delivery: AlertDelivery;
}

export function candidateOf(
  flushed: FlushedAlert,
  input: { readonly entry: LogEntry | undefined; readonly hash: (labels: LabelSet) => bigint },
): Candidate {
  const hash = input.hash(flushed.alert.labels);
  const isFiring = flushed.status === 'firing';
  return { flushed, hash, isFiring, delivery: deliveryOf(input.entry, hash) };
}
