import { MESSAGE_TYPE } from './message-types.ts';
import { Truncated, wireError } from './wire-error.ts';

const utf8 = new TextEncoder();
const MAX_BYTES = 255;

/** Header that precedes every packet and every request on a stream. Empty without a label. */
export function labelHeader(label: string): Uint8Array {
  if (label === '') return new Uint8Array(0);
  const bytes = utf8.encode(label);
  if (bytes.length > MAX_BYTES)
    throw wireError('gossip-limit', `invalid cluster label: expected at most ${MAX_BYTES} bytes`);
  return Uint8Array.from([MESSAGE_TYPE.hasLabel, bytes.length, ...bytes]);
}

/**
 * Length of the label header at the start of `bytes`. Throws a CodedError unless it matches `label`, which keeps
 * other clusters out.
 */
export function labelLength(bytes: Uint8Array, label: string): number {
  const header = labelHeader(label);
  if (header.length === 0) {
    if (bytes[0] === MESSAGE_TYPE.hasLabel)
      throw wireError('gossip-label', 'invalid cluster label: expected none');
    return 0;
  }
  for (const [i, byte] of header.entries()) {
    if (i >= bytes.length) throw new Truncated(header.length);
    if (bytes[i] !== byte)
      throw wireError('gossip-label', 'invalid cluster label: missing or different');
  }
  return header.length;
}
