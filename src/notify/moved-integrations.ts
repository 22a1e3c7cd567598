// A group names the integrations that it owes alerts by their positions, which an edit of the receiver's list changes.
import type { Flush } from './flush.ts';
import { type Integration, nameOf } from './notifier.ts';
import type { Obligation } from './obligations.ts';

/** Equal for integrations of one type that notify the same recipient. */
export function addressOf({ name, addressDigest = '' }: Integration): string {
  return `${name}:${addressDigest}`;
}

/** Makes undelivered alerts follow their integration. If its address is gone or ambiguous, they stay with the position. */
export function withCurrentPositions(
  flush: Flush,
  targets: readonly { readonly integration: Integration }[],
): Flush {
  if (flush.obligations === undefined) return flush;
  const follow = (owed: Obligation): Obligation => {
    if (owed.cause !== 'undelivered') return owed;
    const [found, other] = targets.filter((each) => addressOf(each.integration) === owed.address);
    return found && !other ? { ...owed, integration: nameOf(found.integration) } : owed;
  };
  return { ...flush, obligations: flush.obligations.map(follow) };
}
