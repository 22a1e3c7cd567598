import { isDeepStrictEqual } from 'node:util';
import type { LogRecord } from '../../state/records/records.ts';
import { encodeMeshEntry } from '../../state/records/wire/mesh-entry.ts';

/** The encoded fields besides the key, the times and the receiver data. */
const CONTENT = ['firing', 'resolved', 'muted', 'unknown'] as const;

/**
 * Breaks the tie between two records with the same key and timestamp exactly as PostgreSQL does: the
 * later expiry wins, then the greater encoding.
 */
export function compareLogContent(a: LogRecord, b: LogRecord): number {
  if (a === b) return 0;
  if (a.expiresAtNs !== b.expiresAtNs) return a.expiresAtNs < b.expiresAtNs ? -1 : 1;
  // Alertmanager encodes receiver data in any order, which must not make an entry look new.
  const hasSameData = isDeepStrictEqual(a.receiverData, b.receiverData);
  // Each entry arrives several times, and encoding is slow.
  if (hasSameData && CONTENT.every((field) => isDeepStrictEqual(a[field], b[field]))) return 0;
  const { receiverData } = hasSameData ? a : b;
  return Buffer.compare(encodeMeshEntry(a), encodeMeshEntry({ ...b, receiverData }));
}
