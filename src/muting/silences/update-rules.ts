import { compareBytewise } from '../../base/compare.ts';
import type { SilenceRecord } from '../../state/records/records.ts';
import { PLANNED_ANNOTATION, REPLACED_ANNOTATION } from './query.ts';
import { sameMatcherSets, stateAt } from './silence.ts';
import type { SilenceInput } from './validate.ts';

const NS_PER_SECOND = 1_000_000_000n;

/**
 * Whether a silence can be updated in place without changing what it has muted so far. Follows
 * `canUpdate` in Alertmanager's `silence.go`.
 */
export function canUpdate(existing: SilenceRecord, input: SilenceInput, nowNs: bigint): boolean {
  if (!sameMatcherSets(existing.matcherSets, input.matcherSets)) return false;
  switch (stateAt(existing, nowNs)) {
    case 'active':
      return (
        wholeSeconds(existing.startsAtNs) === wholeSeconds(input.startsAtNs) &&
        input.endsAtNs >= nowNs
      );
    case 'pending':
      return input.startsAtNs >= nowNs;
    case 'expired':
      return false;
  }
}

/** Whether an update keeps the silence and changes only its end. Older clients omit annotations. */
export function changesOnlyEnd(
  existing: SilenceRecord,
  input: SilenceInput,
  nowNs: bigint,
): boolean {
  return (
    canUpdate(existing, input, nowNs) &&
    wholeSeconds(existing.startsAtNs) === wholeSeconds(input.startsAtNs) &&
    existing.createdBy === input.createdBy &&
    existing.comment === input.comment &&
    Object.entries(input.annotations).every(([name, value]) => existing.annotations[name] === value)
  );
}

/** Rounded down, also before the epoch. */
function wholeSeconds(ns: bigint): bigint {
  return (ns - (((ns % NS_PER_SECOND) + NS_PER_SECOND) % NS_PER_SECOND)) / NS_PER_SECOND;
}

/**
 * A version later than the existing one, even within one clock tick or after the clock was set
 * back.
 */
export function nextVersionNs(existing: SilenceRecord | undefined, nowNs: bigint): bigint {
  return existing === undefined || existing.updatedAtNs < nowNs ? nowNs : existing.updatedAtNs + 1n;
}

/** The record that stores `input`, as the next version of `existing` if there is one. */
export function updatedRecord(
  { id, matcherSets, startsAtNs, endsAtNs, createdBy, comment, annotations }: SilenceInput,
  existing: SilenceRecord | undefined,
  nowNs: bigint,
  retentionNs: bigint,
): SilenceRecord {
  return {
    id,
    matcherSets,
    startsAtNs,
    endsAtNs,
    updatedAtNs: nextVersionNs(existing, nowNs),
    createdBy,
    comment,
    annotations: Object.fromEntries(
      Object.entries(annotations).sort(([a], [b]) => compareBytewise(a, b)),
    ),
    expiresAtNs: endsAtNs + retentionNs,
    // Last, because properties after a spread take several times the memory.
    ...(existing?.unknown !== undefined && { unknown: existing.unknown }),
  };
}

/** Marks an occurrence of a plan, which would otherwise look skipped. Other silences stay as in Alertmanager. */
export function replacedRecord(record: SilenceRecord, byId: string): SilenceRecord {
  const { annotations } = record;
  if (!(PLANNED_ANNOTATION in annotations)) return record;
  return { ...record, annotations: { ...annotations, [REPLACED_ANNOTATION]: byId } };
}

/** The record expired at `nowNs`; a pending silence never starts. Undefined if already expired. */
export function expiredRecord(
  existing: SilenceRecord,
  nowNs: bigint,
  retentionNs: bigint,
): SilenceRecord | undefined {
  const state = stateAt(existing, nowNs);
  if (state === 'expired') return undefined;
  return {
    ...existing,
    startsAtNs: state === 'pending' ? nowNs : existing.startsAtNs,
    endsAtNs: nowNs,
    updatedAtNs: nextVersionNs(existing, nowNs),
    expiresAtNs: nowNs + retentionNs,
  };
}
