import { CodedError } from '../../../base/errors.ts';

export type TransportErrorCode =
  /** The connection failed. */
  | 'gossip-unreachable'
  | 'gossip-timeout'
  /** The stream ended without a valid response. */
  | 'gossip-broken-off'
  | 'gossip-closed'
  /** The client certificate is missing or not allowed. */
  | 'gossip-unauthorized'
  /** The listen address is unavailable. */
  | 'gossip-bind'
  /** A connection or buffer limit is reached. */
  | 'gossip-busy';

export function transportError(
  code: TransportErrorCode,
  message: string,
  options?: ErrorOptions,
): CodedError {
  return new CodedError(code, message, options);
}
