import { LabelSet } from '../../../labels/label-set.ts';
import { Pairs } from '../../../labels/pairs.ts';
import type { EventNotification } from '../../../receivers/webhook-event.ts';
import type { Person } from '../../people/schema.ts';
import type { PendingDelivery } from './event-queue.ts';

/** The fields of `person` are personal data, so only a template that names one sends it. */
export function notificationOf(
  { receiver, id, atMs, event }: PendingDelivery,
  person: Person | undefined,
  nowMs: number,
): EventNotification {
  const labels = Object.fromEntries(
    Object.entries(event).filter(
      (entry): entry is [string, string] => typeof entry[1] === 'string',
    ),
  );
  const alert = {
    labels: LabelSet.of(labels),
    annotations: Pairs.of(Object.fromEntries(person?.fields ?? [])),
    startsAtMs: atMs,
    startsAtDetail: undefined,
    endsAtMs: atMs,
    endsAtDetail: undefined,
    updatedAtMs: atMs,
    generatorUrl: '',
    timeout: true,
  };
  return {
    kind: 'event',
    event,
    receiver,
    groupKey: `tocsin-event/${id}`,
    groupLabels: Pairs.of({}),
    routeLabels: Pairs.of({}),
    reason: 'first notification',
    alerts: [{ alert, status: 'firing' }],
    nowMs,
    idempotencyKey: id,
  };
}
