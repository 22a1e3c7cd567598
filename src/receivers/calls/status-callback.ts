import { hash } from 'node:crypto';
import { statusUrlOf } from '../../notify/calls/call-id.ts';
import type { Notification } from '../../notify/notifier.ts';
import type { CallLinks } from './call-links.ts';
import type { CallData } from './call.ts';

/** The value of `.StatusURL`, and the ID of its call. Undefined without a signing key. */
export function statusCallbackOf(
  { groupKey, nowMs }: Notification,
  { AnswerURL }: CallData,
  line: string,
  links: CallLinks,
): ReturnType<typeof statusUrlOf> | undefined {
  // A call that asks for no key also holds the line. Its URL names no group or alert, so it can acknowledge nothing.
  const recipient = hash('sha256', groupKey).slice(0, 8);
  const url = AnswerURL || links.urlOf({ recipient, groupKeys: [], alerts: [], nowMs });
  return url === undefined ? undefined : statusUrlOf(url, line);
}
