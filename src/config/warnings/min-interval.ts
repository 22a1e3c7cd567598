import { formatPromDuration } from '../../base/duration.ts';
import { MAX_QUEUED_MS } from '../../on-call/escalation/due-time.ts';
import { contactName } from '../../on-call/people/contacts.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import type { UnlocatedWarning } from '../problem-locator.ts';
import type { ReceiverAt } from './service-shutdowns.ts';

/** Warns if a notification can still be waiting for `min_interval` when it escalates as undelivered. `all` is expanded. */
export function minIntervalWarnings(
  given: readonly ReceiverAt[],
  all: readonly ReceiverConfig[],
): readonly UnlocatedWarning[] {
  const fallbackDelayMs = fallbackDelays(all);
  return given.flatMap(({ receiver, path }) =>
    receiver.integrations.flatMap((integration) => {
      if (integration.kind !== 'http' || integration.config.minIntervalMs === 0) return [];
      const { minIntervalMs, isCall } = integration.config;
      const afterMs = fallbackDelayMs(receiver);
      const maxWaitMs = isCall ? afterMs : afterMs + MAX_QUEUED_MS;
      if (minIntervalMs <= maxWaitMs) return [];
      return {
        code: 'min_interval_delays_page',
        message: `min_interval is ${formatPromDuration(minIntervalMs)}, but a fallback waits for at most ${formatPromDuration(maxWaitMs)}, so the next step can be paged first; lower min_interval`,
        path: [...path, 'http_configs', integration.index, 'min_interval'],
      };
    }),
  );
}

/** Warns if a backlog can outlast `carryOverMsOf`: without digests, each waiting group adds an interval. */
export function droppedAlertWarnings(given: readonly ReceiverAt[]): readonly UnlocatedWarning[] {
  return given.flatMap(({ receiver, path }) =>
    receiver.integrations.flatMap((integration) => {
      if (receiver.digest !== false || integration.kind !== 'http' || integration.sendResolved)
        return [];
      // A call is dropped on purpose when its alerts resolve.
      if (integration.config.minIntervalMs === 0 || integration.config.isCall) return [];
      return {
        code: 'min_interval_drops_alert',
        message:
          'with digest: false, one group is sent per min_interval, so an alert that resolves in a backlog may never be sent; remove digest: false, or set send_resolved: true',
        path: [...path, 'http_configs', integration.index, 'min_interval'],
      };
    }),
  );
}

/**
 * Returns a function for the shortest `unless: delivered` delay among the receivers that page through the integrations of `owner`.
 * The own integrations of a team with steps are its fallback.
 */
function fallbackDelays(all: readonly ReceiverConfig[]): (owner: ReceiverConfig) => number {
  const byOwner = new Map<string | undefined, number>();
  const bySuffix = new Map<string | undefined, number>();
  for (const { name, step, onCall, followUps = [] } of all)
    for (const { unless, afterMs } of followUps) {
      if (unless !== 'delivered') continue;
      const owner = step === undefined ? name : step.integrationsFrom;
      byOwner.set(owner, Math.min(afterMs, byOwner.get(owner) ?? Infinity));
      bySuffix.set(onCall?.suffix, Math.min(afterMs, bySuffix.get(onCall?.suffix) ?? Infinity));
    }
  return ({ name, contact }) =>
    Math.min(
      byOwner.get(name) ?? Infinity,
      (contact && bySuffix.get(contactName('', contact.method))) ?? Infinity,
    );
}
