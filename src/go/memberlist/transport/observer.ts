import type { CodedError } from '../../../base/errors.ts';

/** Relative to this member. */
export type Direction = 'inbound' | 'outbound';

/** Transport events, for metrics and logs. Methods must not throw. */
export interface TransportObserver {
  /** A packet was received or sent. */
  packet(direction: Direction, bytes: number): void;
  /** A stream was opened. */
  stream(direction: Direction): void;
  /** A packet or stream failed. `peer` is the remote address. */
  failed(direction: Direction, what: 'packet' | 'stream', peer: string, error: CodedError): void;
}
