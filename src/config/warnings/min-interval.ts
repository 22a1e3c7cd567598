import { formatPromDuration } from '../../base/duration.ts';
import { MAX_QUEUED_MS } from '../../on-call/escalation/due-time.ts';
import { contactName } from '../../on-call/people/contacts.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import type { UnlocatedWarning } from '../problem-locator.ts';
import type { RoutesByReceiver } from './routes.ts';
import type { ReceiverAt } from './service-shutdowns.ts';

/** Warns if a notification can still be waiting for `min_interval` when it escalates as undelivered. `all` is expanded. */
export function minIntervalWarnings(
  given: readonly ReceiverAt[],
  all: readonly ReceiverConfig[],
): readonly UnlocatedWarning[] {
  return given.flatMap(({ receiver, path }) =>
    receiver.integrations.flatMap((integration) => {
      if (integration.kind !== 'http' || integration.config.minIntervalMs === 0) return [];
      const { minIntervalMs } = integration.config;
      const afterMs = Math.min(
        ...all
          .filter((each) => notifies(each, receiver))
          .flatMap(({ followUps = [] }) => followUps)
          .map((rule) => (rule.unless === 'delivered' ? rule.afterMs : Infinity)),
      );
      const maxWaitMs = afterMs + MAX_QUEUED_MS;
      if (minIntervalMs <= maxWaitMs) return [];
      return {
        code: 'min_interval_delays_page',
        message: `min_interval is ${formatPromDuration(minIntervalMs)}, but a fallback waits for at most ${formatPromDuration(maxWaitMs)}, so the next step can be paged first; lower min_interval`,
        path: [...path, 'http_configs', integration.index, 'min_interval'],
      };
    }),
  );
}

/** Warns if a notification can wait beyond its flush: the next flush can report a resolved alert only as resolved. */
export function droppedAlertWarnings(
  given: readonly ReceiverAt[],
  used: RoutesByReceiver,
): readonly UnlocatedWarning[] {
  return given.flatMap(({ receiver, path }) =>
    receiver.integrations.flatMap((integration) => {
      // A call is dropped on purpose when its alerts resolve.
      if (integration.kind !== 'http' || integration.sendResolved || integration.config.isCall)
        return [];
      const { minIntervalMs } = integration.config;
      const route = used
        .get(receiver.name)
        ?.find(({ options }) => options.groupIntervalMs < minIntervalMs);
      if (route === undefined) return [];
      return {
        code: 'min_interval_drops_alert',
        message: `min_interval is ${formatPromDuration(minIntervalMs)}, but a route has group_interval ${formatPromDuration(route.options.groupIntervalMs)}, so an alert that resolves while it waits may never be sent; lower min_interval, or set send_resolved: true`,
        path: [...path, 'http_configs', integration.index, 'min_interval'],
      };
    }),
  );
}

/** Whether `user` pages through the integrations of `owner`. The own integrations of a team with steps are its fallback. */
function notifies(user: ReceiverConfig, { name, contact }: ReceiverConfig): boolean {
  const { onCall, step } = user;
  if (step?.integrationsFrom === name || (step === undefined && user.name === name)) return true;
  return contact !== undefined && onCall?.suffix === contactName('', contact.method);
}
