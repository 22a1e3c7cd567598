import { NEVER_NS } from '../../state/records/encoded-record.ts';
import { recordKind } from '../../state/records/record-kind.ts';
import { msToNs } from '../../state/records/records.ts';
import {
  type Acknowledgement,
  decodeAcknowledgement,
  encodeAcknowledgement,
} from './acknowledgement.ts';

/** Replicas remove an ended acknowledgement after `--data.retention`. This covers rows that no replica removes. */
const STORED_AFTER_END_MS = 30 * 86_400_000;

export const ACKNOWLEDGEMENT_KIND = recordKind<Acknowledgement>({
  name: 'acknowledgement',
  key: ({ id }) => id,
  versionNs: ({ changedAtMs }) => msToNs(changedAtMs),
  expiresAtNs: ({ endedAtMs, untilMs }) => {
    const endMs = endedAtMs ?? untilMs;
    return endMs === undefined ? NEVER_NS : msToNs(endMs + STORED_AFTER_END_MS);
  },
  encode: encodeAcknowledgement,
  decode: decodeAcknowledgement,
  // On-call engineers must be able to acknowledge during a database outage.
  durability: 'disk',
});

/** Positive if `a` is the later version. */
export function compareAcknowledgements(a: Acknowledgement, b: Acknowledgement): number {
  return a.changedAtMs - b.changedAtMs || ACKNOWLEDGEMENT_KIND.compareContent(a, b);
}
