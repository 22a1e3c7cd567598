// Receiver data holds only strings and numbers, so a list of alert hashes is stored as concatenated hexadecimal.
const HASH_DIGITS = 16;
const HASH_LIST = /^(?:[0-9a-f]{16})+$/;

export function encodeHashes(hashes: readonly bigint[]): string {
  return hashes.map((hash) => hash.toString(16).padStart(HASH_DIGITS, '0')).join('');
}

/** Parses a list of hashes. Returns an empty list for a malformed value, because records may come from the network. */
export function decodeHashes(value: unknown): bigint[] {
  if (typeof value !== 'string' || !HASH_LIST.test(value)) return [];
  const hashes: bigint[] = [];
  for (let at = 0; at < value.length; at += HASH_DIGITS)
    hashes.push(BigInt(`0x${value.slice(at, at + HASH_DIGITS)}`));
  return hashes;
}

export function hasHash(sorted: BigUint64Array, hash: bigint): boolean {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const at = sorted[middle] ?? 0n;
    if (at === hash) return true;
    if (at < hash) low = middle + 1;
    else high = middle;
  }
  return false;
}
