import type { AuditDetail } from '../../contract/audit.ts';
import type { RecordedAudit } from '../../history/history-store.ts';
import type { Acknowledgement } from '../../on-call/acknowledgements/acknowledgement.ts';
import type { Steps } from '../../base/time-slices.ts';

export interface AcknowledgementTimes {
  /** By fingerprint, in any order. */
  readonly timesMs: ReadonlyMap<string, readonly number[]>;
  readonly isIncomplete: boolean;
}

/**
 * When each alert was acknowledged. Records name every alert but expire with `--data.retention`; the audit log lasts as
 * long as the history, but names only 20 alerts per entry.
 */
export function* acknowledgementTimes(
  records: Iterable<Acknowledgement>,
  audit: readonly RecordedAudit[],
): Steps<AcknowledgementTimes> {
  const timesMs = new Map<string, number[]>();
  const add = (fingerprints: readonly string[], atMs: number): void => {
    for (const fingerprint of fingerprints) {
      const known = timesMs.get(fingerprint);
      if (known === undefined) timesMs.set(fingerprint, [atMs]);
      else known.push(atMs);
    }
  };
  const ids = new Set<string>();
  for (const { id, alerts, atMs } of records) {
    ids.add(id);
    add(alerts, atMs);
    yield;
  }
  let isIncomplete = false;
  for (const { target, atMs, detail } of audit) {
    const { alerts = 0, fingerprints = [] } = (JSON.parse(detail) as AuditDetail).after ?? {};
    add(fingerprints, atMs);
    isIncomplete ||= alerts > fingerprints.length && !ids.has(target);
    yield;
  }
  return { timesMs, isIncomplete };
}
