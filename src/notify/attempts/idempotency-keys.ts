// Replaces the idempotency keys that could block a delivery: a receiver that implements the header answers a known key
// with its stored response, even if that is an error.
import type { Random } from '../../base/random.ts';
import { contentDigest, identifyAttempt, replacementKey } from './idempotency.ts';
import type { AttemptIdentity } from '../log/notes.ts';
import type { Notification, SendFailure } from '../notifier.ts';
import type { Subject } from '../pending-notification.ts';
import type { SendStates } from './send-states.ts';

/**
 * A receiver can replay a 502 or 504, or block a key whose first request hangs, so a key is replaced after this many unknown
 * outcomes. Spec: idempotency.spec.ts.
 */
const MAX_REQUESTS_PER_KEY = 3;

export function nextIdentity(
  subject: Subject,
  alerts: Notification['alerts'],
  states: SendStates,
): AttemptIdentity {
  const identity = identifyAttempt(subject, contentDigest(alerts));
  const { keyUse } = states.get(subject);
  return keyUse?.replaces === identity.key ? { ...identity, key: keyUse.key } : identity;
}

/**
 * Replaces the key, unless the outcome is unknown and the key is below `MAX_REQUESTS_PER_KEY`. Call it for a failure that
 * may be replayed, after an unknown outcome has been noted in the log.
 */
export function recordKeyFailure(
  subject: Subject,
  { key, content }: AttemptIdentity,
  { isOutcomeUnknown }: SendFailure,
  { states, random }: { readonly states: SendStates; readonly random: Random },
): void {
  const known = states.get(subject).keyUse;
  const use = known?.key === key ? known : { key, requests: 0, replaces: undefined };
  const requests = use.requests + 1;
  if (isOutcomeUnknown === true && requests < MAX_REQUESTS_PER_KEY) {
    states.update(subject, { keyUse: { ...use, requests } });
    return;
  }
  const replaces = identifyAttempt(subject, content).key;
  states.update(subject, { keyUse: { key: replacementKey(key, random), requests: 0, replaces } });
}
