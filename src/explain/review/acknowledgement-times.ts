import type { AuditDetail } from '../../contract/audit.ts';
import type { RecordedAudit, Span } from '../../history/history-store.ts';
import type { Acknowledgement } from '../../on-call/acknowledgements/acknowledgement.ts';
import { includedFirings } from '../../on-call/acknowledgements/inclusion.ts';
import type { Steps } from '../../base/time-slices.ts';

export interface AcknowledgementTimes {
  /** By fingerprint, in any order. */
  readonly timesMs: ReadonlyMap<string, readonly number[]>;
  /** By fingerprint, from an acknowledgement to the start of the last firing that it included. */
  readonly included: ReadonlyMap<string, readonly Span[]>;
  readonly isIncomplete: boolean;
}

/**
 * When each alert was acknowledged. Records name every alert but expire with `--data.retention`; the audit log lasts as
 * long as the history, but names only 20 alerts per entry, and no included ones.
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
  const included = new Map<string, readonly Span[]>();
  for (const record of records) {
    const { id, alerts, atMs } = record;
    ids.add(id);
    add(alerts, atMs);
    for (const [fingerprint, toMs] of includedFirings(record))
      included.set(fingerprint, [...(included.get(fingerprint) ?? []), { fromMs: atMs, toMs }]);
    yield;
  }
  let isIncomplete = false;
  for (const { target, atMs, detail } of audit) {
    const {
      alerts = 0,
      fingerprints = [],
      includeNew,
    } = (JSON.parse(detail) as AuditDetail).after ?? {};
    add(fingerprints, atMs);
    isIncomplete ||= (alerts > fingerprints.length || includeNew === true) && !ids.has(target);
    yield;
  }
  return { timesMs, included, isIncomplete };
}
