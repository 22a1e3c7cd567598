import { hash } from 'node:crypto';
import { recipientKey } from '../../../contract/recipient-names.ts';
import type { Recipient } from '../../../contract/recipients.ts';
import { recipientAt } from '../../../explain/recipient-views.ts';
import type { GroupReader } from '../../../on-call/readers/group-reader.ts';
import type { Route } from '../../../routing/tree/route.ts';

/** Without duplicates. */
export function recipientsOf(
  routes: readonly Route[],
  { recipients }: GroupReader,
  nowMs: number,
): readonly Recipient[] {
  const all = routes.flatMap(({ options: { receiver } }) => {
    const recipient = recipientAt(recipients, receiver, nowMs);
    const isSkipped = recipient.person === undefined && recipient.method !== undefined;
    return isSkipped && recipients.isEveryone(receiver) ? [] : recipient;
  });
  return [...new Map(all.map((each) => [recipientKey(each), each])).values()];
}

/** Ignores the order of the facts, which differs between replicas. */
export function digestOf(facts: readonly unknown[]): string {
  const lines = facts.map((each) => JSON.stringify(each)).sort();
  return hash('sha256', lines.join('\n')).slice(0, 16);
}
