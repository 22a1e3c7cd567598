// The messages of `LinkReplicator`. Each starts with its type byte; responses have none. A digest is the first 8 bytes
// of the SHA-256 of an encoded record.
import { hash } from 'node:crypto';
import { CodedError } from '../../base/errors.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';

/** Message: one encoded record that changed on the sender. */
export const PUSH = 1;
/** Message: the receiver may have missed changes, and should synchronize with the sender. */
export const RESYNC = 2;
/** Request: the checksum of each bucket. Response: the digests in the buckets that differ. */
export const COMPARE = 3;
/**
 * Request: digests. Response: one length-delimited record per digest, in order, until the page is full. It is empty
 * for a record that has changed since.
 */
export const FETCH = 4;

const BUCKETS = 64;
const DIGEST_BYTES = 8;

export function messageOfType(type: number, payload: Uint8Array = new Uint8Array()): Uint8Array {
  return Buffer.concat([Uint8Array.of(type), payload]);
}

export function digestOf(body: Uint8Array): bigint {
  return hash('sha256', body, 'buffer').readBigUInt64BE();
}

export function bucketOf(digest: bigint): number {
  return Number(digest % BigInt(BUCKETS));
}

/** The XOR of the digests in each bucket, which does not depend on their order. */
export function* checksumsOf(digests: Iterable<bigint>): Steps<bigint[]> {
  const checksums = Array<bigint>(BUCKETS).fill(0n);
  yield* forEachInSteps(digests, (digest) => {
    const bucket = bucketOf(digest);
    checksums[bucket] = (checksums[bucket] ?? 0n) ^ digest;
  });
  return checksums;
}

export function encodeDigests(digests: readonly bigint[]): Uint8Array {
  const bytes = Buffer.alloc(digests.length * DIGEST_BYTES);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  digests.forEach((digest, i) => view.setBigUint64(i * DIGEST_BYTES, digest));
  return bytes;
}

/** @throws CodedError if the input is truncated */
export function* decodeDigests(bytes: Uint8Array): Generator<bigint> {
  if (bytes.length % DIGEST_BYTES !== 0)
    throw malformed(`invalid digest list: expected a multiple of ${DIGEST_BYTES} bytes`);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let at = 0; at < bytes.length; at += DIGEST_BYTES) yield view.getBigUint64(at);
}

export function malformed(message: string): CodedError {
  return new CodedError('records-malformed', message);
}
