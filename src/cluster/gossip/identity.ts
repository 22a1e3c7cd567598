import type { Endpoint } from '../../base/endpoint.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import type { Transport } from '../../go/memberlist/transport/transport.ts';

interface IdentityCheck {
  readonly to: Endpoint;
  readonly names: readonly string[];
  readonly timeoutMs: number;
}

/**
 * Resolves if the process at `to` has one of the names; otherwise rejects with a CodedError. It sends one stream ping
 * per name: Alertmanager and every Tocsin release close the stream if the name is not theirs, and learn nothing from it.
 */
export async function verifyIdentity(
  transport: Transport,
  { to, names, timeoutMs }: IdentityCheck,
): Promise<void> {
  const pings = names.map((node) =>
    transport.request(to, { kind: 'ping', seqNo: 1, node, source: undefined }, timeoutMs),
  );
  try {
    await Promise.any(pings);
  } catch (error) {
    const [cause] = (error as AggregateError).errors as unknown[];
    const reason = cause === undefined ? 'the address is no longer configured' : messageOf(cause);
    throw new CodedError('gossip-identity', `expected member not found: ${reason}`, { cause });
  }
}
