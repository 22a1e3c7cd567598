import { formatPromDuration } from '../../base/duration.ts';
import { contactName } from '../../on-call/people/contacts.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import type { UnlocatedWarning } from '../problem-locator.ts';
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
      if (minIntervalMs <= afterMs) return [];
      return {
        code: 'min_interval_delays_page',
        message: `min_interval is ${formatPromDuration(minIntervalMs)}, but an undelivered notification escalates after ${formatPromDuration(afterMs)}, so the next step can be paged first; lower min_interval`,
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
