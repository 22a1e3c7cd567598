import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { Flags } from '../../../base/flags/flags.ts';
import { RecordCollection } from '../../../cluster/records/record-collection.ts';
import { Records } from '../../../cluster/records/records.ts';
import { LOOKBACK_MS } from '../roster.ts';
import { contains, edgeAfter, overlaps, type Period } from '../rotation.ts';
import {
  changesOf,
  counterKey,
  type Duty,
  type DutyChange,
  type PageCount,
  pagesOf,
  type Quarter,
  QUARTER_KIND,
  QUARTER_MS,
  type QuarterContent,
  quarterKey,
  quarterStartMs,
  withContent,
} from './quarter-kind.ts';
import { Uptime } from './uptime.ts';

/** Per schedule and quarter: 55 a day. The rest of the quarter is then unknown. */
const MAX_CHANGES = 5000;
/** Per schedule and quarter. Further pages are not counted. */
const MAX_PAGE_COUNTERS = 10_000;

export interface RecordedDuty extends Period {
  /** Undefined if it is unknown, or the schedule did not exist. */
  readonly duty: Duty | undefined;
  /** There is no duty, although the schedule may have existed. */
  readonly isUnknown: boolean;
  /** No replica was running, so the duty was computed afterwards. */
  readonly isComputed: boolean;
}

/** Who was on call and who was paged, for `--on-call.retention`. See README.md. */
@Injectable()
export class ShiftLog {
  readonly #quarters: RecordCollection<Quarter>;
  #revision = 0;

  constructor(
    records: Records,
    private readonly uptime: Uptime,
    private readonly flags: Flags,
    private readonly clock: Clock,
  ) {
    const quarters = new RecordCollection(QUARTER_KIND, records.journal(QUARTER_KIND), (each) =>
      publish(each),
    );
    const publish: (quarter: Quarter) => void = records.register(QUARTER_KIND, {
      values: () => quarters.values(),
      restore: (stored, nowMs) => quarters.restore(stored, nowMs),
      merge: (quarter, nowMs) => this.#merge(quarter, nowMs),
      collect: (nowMs) => quarters.collect(nowMs),
      isCollectOptional: true,
    });
    this.#quarters = quarters;
  }

  /** Increases with every change. */
  get revision(): number {
    return this.#revision;
  }

  get retainedSinceMs(): number {
    return Math.ceil(this.clock.now() - this.flags.onCallRetentionMs);
  }

  /** The schedules that have a record in the period, including removed ones. */
  schedules(period: Period): ReadonlySet<string> {
    const quarters = [...this.#quarters.values()].filter(({ startsAtMs }) =>
      overlaps({ startsAtMs, endsAtMs: startsAtMs + QUARTER_MS }, period),
    );
    return new Set(quarters.map(({ schedule }) => schedule));
  }

  /** Covers the period, which must have elapsed, without overlap. Consecutive items can have the same duty. */
  *duties(schedule: string, period: Period): Generator<RecordedDuty> {
    const downtime = this.uptime.downtime();
    let atMs = Math.min(period.endsAtMs, Math.max(period.startsAtMs, this.retainedSinceMs));
    if (atMs > period.startsAtMs)
      yield { ...period, endsAtMs: atMs, duty: undefined, isUnknown: true, isComputed: false };
    while (atMs < period.endsAtMs) {
      const quarterEndMs = Math.min(period.endsAtMs, quarterStartMs(atMs) + QUARTER_MS);
      const stored = changesOf(this.#quarterAt(schedule, atMs));
      const changes = validChanges(stored, downtime);
      for (let next = 0; atMs < quarterEndMs;) {
        const startsAtMs = atMs;
        while ((changes[next]?.atMs ?? Infinity) <= startsAtMs) next++;
        const down = downtime.find(({ endsAtMs }) => endsAtMs > startsAtMs);
        atMs = Math.min(
          quarterEndMs,
          changes[next]?.atMs ?? Infinity,
          down ? edgeAfter(down, atMs) : Infinity,
        );
        const isComputed = down !== undefined && contains(down, startsAtMs);
        const duty = changes[next - 1]?.duty;
        // Shorter downtime is computed in full for every schedule that existed.
        const isLongDowntime = isComputed && down.endsAtMs - down.startsAtMs > LOOKBACK_MS;
        const isFull = stored.length >= MAX_CHANGES && next === changes.length;
        const isUnknown = duty === undefined && (isLongDowntime || isFull);
        yield { startsAtMs, endsAtMs: atMs, duty, isUnknown, isComputed };
      }
    }
  }

  /** The counts of the hours that start in the period. */
  *pages(schedule: string, period: Period): Generator<PageCount> {
    const retained = { ...period, startsAtMs: Math.max(period.startsAtMs, this.retainedSinceMs) };
    for (let atMs = quarterStartMs(retained.startsAtMs); atMs < period.endsAtMs; atMs += QUARTER_MS)
      yield* pagesOf(this.#quarterAt(schedule, atMs)).filter((each) =>
        contains(retained, each.atMs),
      );
  }

  /** Skips the changes that the record already reflects, such as those that a peer has added. */
  addChanges(schedule: string, observed: readonly DutyChange[]): void {
    const downtime = this.uptime.downtime();
    for (const [startsAtMs, own] of Map.groupBy(observed, ({ atMs }) => quarterStartMs(atMs))) {
      const stored = changesOf(this.#quarterAt(schedule, startsAtMs));
      const known = [...validChanges(stored, downtime)];
      const changes: DutyChange[] = [];
      for (const change of own) {
        const isFull = stored.length + changes.length >= MAX_CHANGES;
        const index = known.findLastIndex(({ atMs }) => atMs <= change.atMs);
        const previous = known[index];
        // The end of downtime is always recorded, so that no other computed change extends beyond it.
        const endsDowntime = previous?.isComputed === true && change.isComputed !== true;
        if (isSameDuty(previous?.duty, isFull ? undefined : change.duty) && !endsDowntime) continue;
        // Changes with equal times have no order, so this one would not supersede the previous one.
        const atMs = change.atMs + Number(previous?.atMs === change.atMs);
        const added = isFull ? { atMs } : { ...change, atMs };
        known.splice(index + 1, 0, added);
        changes.push(added);
      }
      if (changes.length > 0) this.#add(schedule, startsAtMs, { changes, pages: [] });
    }
  }

  /** Adds to the counters of this replica. */
  addPages(schedule: string, counts: readonly PageCount[]): void {
    for (const [startsAtMs, own] of Map.groupBy(counts, ({ atMs }) => quarterStartMs(atMs))) {
      const stored = pagesOf(this.#quarterAt(schedule, startsAtMs));
      if (stored.length >= MAX_PAGE_COUNTERS) continue;
      const before = new Map(stored.map((each) => [counterKey(each), each.count]));
      const pages = own.map((each) => ({
        ...each,
        count: each.count + (before.get(counterKey(each)) ?? 0),
      }));
      this.#add(schedule, startsAtMs, { changes: [], pages });
    }
  }

  /** Keeps the records that were stored with a shorter retention. */
  retain(): void {
    for (const quarter of [...this.#quarters.values()]) {
      const expiresAtMs = this.#expiryMs(quarter.startsAtMs);
      if (quarter.expiresAtMs < expiresAtMs)
        this.#quarters.put({ ...quarter, expiresAtMs }, this.clock.now());
    }
  }

  #add(schedule: string, startsAtMs: number, content: QuarterContent): void {
    const expiresAtMs = this.#expiryMs(startsAtMs);
    const empty = { schedule, startsAtMs, expiresAtMs, version: 0, changes: '', pages: '' };
    const quarter = this.#quarterAt(schedule, startsAtMs) ?? empty;
    this.#quarters.put(withContent(quarter, content), this.clock.now());
    this.#revision++;
  }

  /** If each version has something that the other lacks, their union supersedes both. */
  #merge(theirs: Quarter, nowMs: number): boolean {
    const ours = this.#quarters.get(quarterKey(theirs));
    const isNew = this.#quarters.merge(theirs, nowMs);
    if (isNew) this.#revision++;
    if (ours === undefined || (ours.changes === theirs.changes && ours.pages === theirs.pages))
      return isNew;
    const union = withContent(ours, { changes: changesOf(theirs), pages: pagesOf(theirs) });
    if (union.version <= Math.max(ours.version, theirs.version)) return isNew;
    this.#quarters.put(union, nowMs);
    this.#revision++;
    return true;
  }

  #quarterAt(schedule: string, atMs: number): Quarter | undefined {
    return this.#quarters.get(quarterKey({ schedule, startsAtMs: quarterStartMs(atMs) }));
  }

  #expiryMs(startsAtMs: number): number {
    return startsAtMs + QUARTER_MS + Math.ceil(this.flags.onCallRetentionMs);
  }
}

export function isSameDuty(a: Duty | undefined, b: Duty | undefined): boolean {
  const fields = [
    'location',
    'member',
    'unreachable',
    'next',
    'pagesBackup',
    'override',
    'replaces',
  ] as const;
  return fields.every((field) => a?.[field] === b?.[field]);
}

/** A replica that starts with an old disk, and without its peers, computes a past that they have recorded. */
function validChanges(
  changes: readonly DutyChange[],
  downtime: readonly Period[],
): readonly DutyChange[] {
  return changes.filter(
    ({ atMs, isComputed }) => isComputed !== true || downtime.some((each) => contains(each, atMs)),
  );
}
