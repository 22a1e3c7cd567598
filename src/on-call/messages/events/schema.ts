import { list, nonEmptyText, object, oneOf, text, transform } from '../../../base/schema/schema.ts';
import type { Report, Schema } from '../../../base/schema/schema.ts';
import { itemList, type ListSection } from '../../../config/extension-section.ts';
import type { ReceiverConfig } from '../../../receivers/schema.ts';
import { EVENT_TYPES, type WebhookEvent } from '../../../receivers/webhook-event.ts';

/** An item of `event_webhooks` in the extensions file. */
export interface Subscription {
  readonly receiver: string;
  readonly types: readonly WebhookEvent['type'][];
  /** Limits `on_call_changed`. Empty means all schedules. */
  readonly schedules: readonly string[];
}

interface Definitions {
  readonly eventWebhooks: readonly Subscription[];
  readonly receivers: readonly ReceiverConfig[];
  readonly schedules: readonly { readonly name: string }[];
}

export const eventWebhooksSection: ListSection<Subscription> = {
  key: 'event_webhooks',
  schema: () => itemList(subscriptionSchema()),
  resolve: (subscriptions = []) => subscriptions,
};

function subscriptionSchema(): Schema<Subscription | undefined> {
  const type = oneOf(
    EVENT_TYPES,
    (given) => `invalid type ${JSON.stringify(given)}: expected one of ${EVENT_TYPES.join(', ')}`,
  );
  const shape = { receiver: nonEmptyText(), types: list(type), schedules: list(text()) };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { receiver = '', schedules = [] } = given;
    const types = given.types ?? [];
    if (receiver === '') report('missing required field "receiver"', { code: 'missing' });
    // Without a default, a type that a later release adds reaches no existing webhook.
    if (types.length === 0) report('missing required field "types"', { code: 'missing' });
    else if (schedules.length > 0 && !types.includes('on_call_changed'))
      report('invalid schedules: expected only with the type on_call_changed', {
        path: ['schedules'],
      });
    return { receiver, types, schedules };
  });
}

export function webhookIndexes({ integrations }: ReceiverConfig): readonly number[] {
  return integrations.filter(({ kind }) => kind === 'webhook').map(({ index }) => index);
}

/** `receivers` must include the integrations that the extensions file adds. */
export function checkEventWebhooks(
  { eventWebhooks, receivers, schedules }: Definitions,
  report: Report,
): void {
  if (eventWebhooks.length === 0) return;
  const withWebhooks = new Set(
    receivers.filter((each) => webhookIndexes(each).length > 0).map(({ name }) => name),
  );
  const scheduleNames = new Set(schedules.map(({ name }) => name));
  for (const [i, subscription] of eventWebhooks.entries()) {
    if (!withWebhooks.has(subscription.receiver))
      report(
        `invalid receiver ${JSON.stringify(subscription.receiver)}: expected one with webhook_configs`,
        { code: 'undefined_name', path: ['event_webhooks', i, 'receiver'] },
      );
    for (const [k, name] of subscription.schedules.entries())
      if (!scheduleNames.has(name))
        report(`undefined schedule ${JSON.stringify(name)} used in event_webhooks`, {
          code: 'undefined_name',
          path: ['event_webhooks', i, 'schedules', k],
        });
  }
}
