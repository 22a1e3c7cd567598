import { Scalar } from '../../base/schema/scalar.ts';
import { nodeAt } from '../../go/yaml/source.ts';
import { isDeclared } from '../../receivers/schema.ts';
import { NoticeRecipients } from '../../on-call/messages/notices/recipients.ts';
import type { Config } from '../config.ts';
import type { MergedDocument } from '../extension-files/merged-document.ts';
import type { UnlocatedWarning } from '../problem-locator.ts';
import type { RouteAt, RoutesByReceiver } from './routes.ts';

/** Names that suggest that the receiver is meant to discard alerts. */
const DISCARDING_NAME =
  /null|black.?hole|(?<![a-z])(?:discard|drop|dummy|empty|ignore|no.?op|no.?receiver|none|void)/i;

export function discardsAlerts({
  integrations,
  followUps = [],
}: Config['receivers'][number]): boolean {
  return integrations.length === 0 && followUps.length === 0;
}

/** Receivers that are unused or empty. Both are often deliberate. */
export function receiverNotes(config: Config, used: RoutesByReceiver): readonly UnlocatedWarning[] {
  const { receivers, extensions } = config;
  const recipients = new NoticeRecipients(config);
  const usedByNotices = new Set(
    extensions?.schedules
      .flatMap((each) => (each.notices ?? []).flatMap((notice) => recipients.all(notice, each)))
      .map(({ name }) => name),
  );
  const usedByEvents = new Set(extensions?.eventWebhooks.map(({ receiver }) => receiver));
  return receivers.filter(isDeclared).flatMap((receiver, index) => {
    const { name, integrations } = receiver;
    const path = ['receivers', index];
    const quoted = JSON.stringify(name);
    const isUsed = used.has(name) || usedByNotices.has(name) || usedByEvents.has(name);
    if (!isUsed && integrations.length > 0) {
      const message = `no route or follow-up uses receiver ${quoted}; add a route, or remove it`;
      return [{ code: 'receiver_unused', message, path }];
    }
    if (!used.has(name) || !discardsAlerts(receiver) || DISCARDING_NAME.test(name)) return [];
    const message = `receiver ${quoted} has no integrations, so alerts routed to it are discarded; add an integration, or name it "null" if that is intended`;
    return [{ code: 'receiver_empty', message, path }];
  });
}

/** Reports an unquoted `receiver: null`, which notifies the parent's receiver instead of discarding the alerts. */
export function nullReceiverNotes(
  { route, path: routePath }: RouteAt,
  { receivers }: Config,
  { tree }: MergedDocument,
): readonly UnlocatedWarning[] {
  const path = [...routePath, 'receiver'];
  const node = nodeAt(tree, path);
  if (!(node instanceof Scalar) || node.value !== null || node.text.toLowerCase() !== 'null')
    return [];
  const inherited = route.options.receiver;
  if (receivers.some((each) => each.name === inherited && discardsAlerts(each))) return [];
  const message = `null without quotes means unset, so the route notifies its parent's receiver; to discard alerts, write "null" and define a receiver with that name, or else remove the key`;
  return [{ code: 'receiver_null', message, path }];
}
