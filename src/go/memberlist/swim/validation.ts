import type { Alive } from '../wire/messages.ts';
import type { Endpoint } from '../../../base/endpoint.ts';

/** A longer name would leave too little space in a packet. */
const MAX_NAME_LENGTH = 256;
/** memberlist's limit. */
const MAX_META_LENGTH = 512;

/** Whether the alive message is within the limits and announces a usable protocol version. */
export function isValidAlive({ node, endpoint, meta, versions }: Alive): boolean {
  const [min = 0, max = 0] = versions;
  return (
    versions.length >= 6 &&
    min > 0 &&
    max >= min &&
    node !== '' &&
    node.length <= MAX_NAME_LENGTH &&
    meta.length <= MAX_META_LENGTH &&
    endpoint.host !== ''
  );
}

export function sameEndpoint(a: Endpoint, b: Endpoint): boolean {
  return a.host === b.host && a.port === b.port;
}

export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

export function sameVersions(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && a.every((version, i) => version === b[i]);
}
