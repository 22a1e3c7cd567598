// The notes of release 0.3.0. They are read and deleted, but never written.
import type { LogRecord } from '../../../state/records/records.ts';
import { decodeHashes, encodeHashes } from '../hash-list.ts';
import { stamped, text, timestampOf } from '../note-types.ts';

export const LEGACY_NOTES = {
  /** The alerts that an attempt with an unknown outcome listed as firing. */
  legacyFiring: stamped<readonly bigint[], LogRecord>('tocsin_possibly_firing', timestampOf, {
    encode: encodeHashes,
    decode: decodeHashes,
  }),
  /** A comma-separated list of `timestampMs:hashes` with the resolutions of earlier notifications. */
  legacyResolved: text('tocsin_resolved'),
  legacyPredecessor: text('tocsin_predecessor'),
};
