import type { PeerClocks } from '../../cluster/link/peer-clocks.ts';
import { type Acknowledgement, expiryMs, withExpiry } from './acknowledgement.ts';
import { shiftInclusions } from './inclusion.ts';

/** The clock skew that may go uncorrected. */
const SKEW_MS = 10_000;

/** Times are wall-clock milliseconds minus the clock steps up to then. */
interface LocalView {
  readonly firstSeenMs: number;
  readonly withdrawalSeenMs: number | undefined;
  /** The skew of the clock that wrote the record. Undefined until it is measured. */
  readonly skewMs: number | undefined;
  readonly acknowledgement: Acknowledgement;
}

/** The acknowledgements with their times converted to this replica's clock. */
export class LocalViews {
  readonly #clocks: Pick<PeerClocks, 'skewOfClockMs'> | undefined;
  readonly #views = new Map<string, LocalView>();
  /** Sum of all wall-clock steps. Positive is forward. */
  #stepsMs = 0;

  constructor(clocks: Pick<PeerClocks, 'skewOfClockMs'> | undefined) {
    this.#clocks = clocks;
  }

  get all(): Acknowledgement[] {
    return Array.from(this.#views.values(), ({ acknowledgement }) => acknowledgement);
  }

  get(id: string): Acknowledgement | undefined {
    return this.#views.get(id)?.acknowledgement;
  }

  /** When this process learned of the withdrawal, or Infinity. */
  withdrawalSeenMs(id: string): number {
    return (this.#views.get(id)?.withdrawalSeenMs ?? Infinity) + this.#stepsMs;
  }

  /** Call `update` for every record afterwards. */
  step(byMs: number): void {
    this.#stepsMs += byMs;
  }

  update(record: Acknowledgement, nowMs: number): void {
    const seenMs = nowMs - this.#stepsMs;
    const known = this.#views.get(record.id);
    const firstSeenMs = known?.firstSeenMs ?? seenMs;
    const withdrawalSeenMs =
      record.endedAtMs === undefined ? undefined : (known?.withdrawalSeenMs ?? seenMs);
    const skewMs = revisedSkewMs(known?.skewMs, this.#clocks?.skewOfClockMs(record.clockId));
    const shiftMs = shiftOf(record, skewMs ?? 0, firstSeenMs + this.#stepsMs);
    const acknowledgement = shifted(record, shiftMs);
    this.#views.set(record.id, { firstSeenMs, withdrawalSeenMs, skewMs, acknowledgement });
  }

  delete(id: string): void {
    this.#views.delete(id);
  }
}

/**
 * The first measurement stands, because a later jump of that clock does not move the record. The exception is a positive
 * skew that shrinks: it may have been a delayed batch, and too late a time would cover a new firing.
 */
function revisedSkewMs(knownMs: number | undefined, measuredMs = knownMs): number | undefined {
  if (knownMs === undefined || measuredMs === undefined) return measuredMs;
  return Math.min(knownMs, Math.max(measuredMs, 0));
}

/**
 * A record was not made after it was first seen. That limit corrects a clock that is ahead even if its skew is unknown;
 * uncorrected, the record would last too long and cover new firings.
 */
function shiftOf({ atMs }: Acknowledgement, skewMs: number, firstSeenMs: number): number {
  const maxMs = firstSeenMs - atMs;
  return skewMs === 0 && -maxMs <= SKEW_MS ? 0 : Math.min(skewMs, maxMs);
}

function shifted(record: Acknowledgement, byMs: number): Acknowledgement {
  if (byMs === 0) return record;
  const shift = <T extends { readonly untilMs?: number }>(value: T): T =>
    withExpiry(value, expiryMs(value) + byMs);
  const { original, endedAtMs, inclusions } = record;
  const updates = record.updates?.map((update) => ({
    ...update,
    atMs: update.atMs + byMs,
    ...(update.extension && { extension: shift(update.extension) }),
  }));
  return {
    ...shift(record),
    atMs: record.atMs + byMs,
    firedBeforeMs: record.firedBeforeMs + byMs,
    ...(endedAtMs !== undefined && { endedAtMs: endedAtMs + byMs }),
    ...(original && updates && { original: shift(original), updates }),
    ...(inclusions && { inclusions: shiftInclusions(inclusions, byMs) }),
  };
}
