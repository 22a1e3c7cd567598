// Reads the notes of release 0.3.0 as marks.
import type { LogRecord } from '../../../state/records/records.ts';
import { type DeliveryState, withMarks, withUnknown } from '../delivery-state.ts';
import { decodeHashes } from '../hash-list.ts';
import type { Mark } from '../mark.ts';
import { NOTES } from '../notes.ts';

const RESOLVED_BATCH = /(\d{1,15}):([0-9a-f]+)/g;

export function withLegacyNotes(plain: DeliveryState, record: LogRecord): DeliveryState {
  const resolutions = new Map<bigint, Partial<Mark>>();
  for (const [, atMs, hashes] of (NOTES.legacyResolved.read(record) ?? '').matchAll(
    RESOLVED_BATCH,
  )) {
    const mark = { resolvedFrom: Number(atMs), resolvedUntil: Number(atMs) };
    for (const hash of decodeHashes(hashes)) resolutions.set(hash, mark);
  }
  const request = {
    firing: NOTES.legacyFiring.read(record) ?? [],
    resolved: [],
    // The note does not say which alerts the attempt listed as resolved.
    mayResolveGroup: NOTES.unconfirmed.read(record) !== undefined,
  };
  return withUnknown(withMarks(plain, resolutions), request, plain.from + 1);
}
