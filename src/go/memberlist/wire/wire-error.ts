import { CodedError } from '../../../base/errors.ts';

export type WireErrorCode =
  | 'gossip-malformed'
  | 'gossip-truncated'
  /** A size or count exceeds its limit. */
  | 'gossip-limit'
  /** The cluster label is missing or different. */
  | 'gossip-label'
  | 'gossip-checksum'
  /** The message type is unknown, or not allowed on this transport. */
  | 'gossip-unknown-kind'
  /** An address is not an IP literal. */
  | 'gossip-address';

export function wireError(code: WireErrorCode, message: string): CodedError {
  return new CodedError(code, message);
}

/** The input is incomplete. The reader can make progress with `needed` bytes in total. */
export class Truncated extends CodedError {
  readonly needed: number;

  constructor(needed: number) {
    super('gossip-truncated', `truncated message: expected at least ${needed} bytes`);
    this.needed = needed;
  }
}
