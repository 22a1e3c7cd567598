import { Injectable } from '@nestjs/common';
import { StateCompleteness } from '../../alerts/completeness/state-completeness.ts';
import { Clock } from '../../base/clock.ts';
import { SECOND_MS } from '../../base/duration.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { type Steps, TimeSlices } from '../../base/time-slices.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { ActiveRoster } from '../readers/active-roster.ts';
import { Overrides } from '../schedules/overrides.ts';
import {
  type Duty,
  type DutyChange,
  QUARTER_MS,
  quarterStartMs,
} from '../schedules/record/quarter-kind.ts';
import { isSameDuty, ShiftLog } from '../schedules/record/shift-log.ts';
import { CHECKPOINT_INTERVAL_MS, MAX_PAUSE_MS, Uptime } from '../schedules/record/uptime.ts';
import type { Coverage, Roster } from '../schedules/roster.ts';
import type { Period } from '../schedules/rotation.ts';
import type { Schedule } from '../schedules/schedule.ts';

const INTERVAL_MS = 5 * SECOND_MS;

/** The duty of a schedule as this replica last saw it. */
interface View {
  readonly duty: Duty | undefined;
  /** It cannot change earlier, unless the overrides or the configuration do. */
  readonly untilMs: number;
}

/**
 * Records who is on call. Every replica writes the changes of its own view, unless the record already has them, so no
 * leader is needed, and replicas that disagree do not keep overwriting each other.
 */
@Injectable()
export class ShiftRecorder {
  readonly #views = new Map<string, View>();
  /** Everything before this time is recorded. Undefined before the first update. */
  #untilMs: number | undefined;
  readonly #startedAtMs: number;
  #nextChangeMs = -Infinity;
  #overridesRevision: number | undefined;
  /** Weak, so that a replaced configuration can be collected. */
  readonly #seenRosters = new WeakSet<Roster>();
  #update: Promise<void> | undefined;

  constructor(
    private readonly log: ShiftLog,
    private readonly uptime: Uptime,
    private readonly roster: ActiveRoster,
    private readonly overrides: Overrides,
    private readonly completeness: StateCompleteness,
    private readonly connection: ClusterConnection,
    private readonly slices: TimeSlices,
    private readonly clock: Clock,
    scheduler: Scheduler,
  ) {
    this.#startedAtMs = Math.floor(clock.now());
    scheduler.every('shift record', INTERVAL_MS, () => this.update(), { isOptional: () => true });
  }

  /** An empty disk must not overwrite the record in a database that has not been read. */
  get hasSharedState(): boolean {
    return this.completeness.hasRecords && this.connection.database?.state.readAtMs !== -Infinity;
  }

  /** Resolves to the time up to which the record is complete. With the shared state, that is now. */
  async update(): Promise<number> {
    while (this.#update !== undefined) await this.#update;
    const nowMs = Math.floor(this.clock.now());
    if (!this.hasSharedState) return this.uptime.lastCheckpointMs(nowMs);
    if (this.#isChanged || this.#isDue(nowMs)) {
      this.#update = this.slices.run(this.#record(nowMs)).finally(() => (this.#update = undefined));
      await this.#update;
    } else this.#untilMs = nowMs;
    return nowMs;
  }

  get #isReloaded(): boolean {
    return !this.#seenRosters.has(this.roster.current);
  }

  get #isChanged(): boolean {
    return this.#isReloaded || this.overrides.revision !== this.#overridesRevision;
  }

  #isDue(nowMs: number): boolean {
    return this.#views.size > 0 && (nowMs >= this.#nextChangeMs || this.#isCheckpointDue(nowMs));
  }

  #isCheckpointDue(nowMs: number): boolean {
    return nowMs - this.uptime.lastCheckpointMs(nowMs) >= CHECKPOINT_INTERVAL_MS;
  }

  *#record(nowMs: number): Steps<void> {
    const roster = this.roster.current;
    const period = { startsAtMs: this.#unrecordedSinceMs(nowMs), endsAtMs: nowMs };
    const [isFirst, isChanged] = [this.#untilMs === undefined, this.#isChanged];
    const isDowntime = nowMs - period.startsAtMs > MAX_PAUSE_MS;
    const isNew = this.uptime.lastCheckpointMs(nowMs) === -Infinity;
    // Downtime is computed only as far back as overrides are stored.
    const knownSinceMs = isDowntime ? Math.ceil(this.overrides.knownSinceMs) : -Infinity;
    const known = { ...period, startsAtMs: Math.max(period.startsAtMs, knownSinceMs) };
    // Compares each view with the record, to repair what a replica with another view has left there.
    const isCheckpoint = isFirst || this.#isCheckpointDue(nowMs);
    this.#seenRosters.add(roster);
    this.#overridesRevision = this.overrides.revision;
    if (isFirst) this.log.retain();
    const recorded = isCheckpoint ? this.log.schedules(period) : [];
    for (const name of new Set([...roster.schedules.keys(), ...this.#views.keys(), ...recorded])) {
      const view = this.#views.get(name);
      if (!isChanged && !isCheckpoint && nowMs < (view?.untilMs ?? 0)) continue;
      const { initial, changes, current } = observe(roster, name, known);
      const observed: DutyChange[] = [];
      if (known.startsAtMs > period.startsAtMs) observed.push({ atMs: period.startsAtMs });
      if (isDowntime || (isFirst ? isNew : !isSameDuty(initial.duty, view?.duty)))
        observed.push(initial);
      observed.push(...changes);
      if (isCheckpoint) observed.push({ atMs: nowMs, duty: current.duty });
      const mark = (change: DutyChange): DutyChange =>
        isDowntime && change.duty && change.atMs < nowMs ? { ...change, isComputed: true } : change;
      this.log.addChanges(name, observed.map(mark));
      if (current.duty === undefined) this.#views.delete(name);
      else this.#views.set(name, current);
      yield;
    }
    this.#nextChangeMs = Math.min(...Array.from(this.#views.values(), ({ untilMs }) => untilMs));
    this.#untilMs = nowMs;
    if (isCheckpoint && this.#views.size > 0)
      this.uptime.checkpoint(isDowntime ? nowMs : period.startsAtMs, nowMs);
  }

  /** A reloaded configuration says nothing about the time before it, and a new record begins when the server started. */
  #unrecordedSinceMs(nowMs: number): number {
    const untilMs = this.#untilMs ?? -Infinity;
    if (nowMs - untilMs <= MAX_PAUSE_MS) return Math.min(nowMs, this.#isReloaded ? nowMs : untilMs);
    const checkpointMs = this.uptime.lastCheckpointMs(nowMs);
    if (checkpointMs > -Infinity) return Math.max(checkpointMs, this.log.retainedSinceMs);
    return Math.min(nowMs, this.#untilMs ?? this.#startedAtMs);
  }
}

/** The duty at the start of the period, and its changes up to and including the end. Each quarter starts with one. */
function observe(
  roster: Roster,
  name: string,
  { startsAtMs, endsAtMs }: Period,
): {
  readonly initial: DutyChange;
  readonly changes: readonly DutyChange[];
  readonly current: View;
} {
  const schedule = roster.schedules.get(name);
  const all: DutyChange[] = [];
  let current: View = { duty: undefined, untilMs: Infinity };
  for (let atMs = startsAtMs; schedule !== undefined && atMs <= endsAtMs;) {
    const part = { startsAtMs: atMs, endsAtMs: quarterStartMs(atMs) + QUARTER_MS };
    const pagesBackup = roster.pagesBackup(schedule);
    for (const segment of roster.coverage(schedule, part)) {
      const duty = dutyOf(schedule, segment, pagesBackup);
      if (atMs === part.startsAtMs || !isSameDuty(duty, current.duty)) all.push({ atMs, duty });
      atMs = segment.endsAtMs;
      current = { duty, untilMs: atMs };
      if (atMs > endsAtMs) break;
    }
  }
  const [initial = { atMs: startsAtMs }, ...changes] = all;
  return { initial, changes, current };
}

function dutyOf({ config }: Schedule, coverage: Coverage, pagesBackup: boolean): Duty {
  const { member, unreachable, next, override } = coverage;
  return {
    location: config.location,
    member,
    unreachable,
    next,
    pagesBackup: pagesBackup || undefined,
    // The elapsed part of an edited override has a suffix.
    override: override?.id.split('~')[0],
    replaces: override?.replaces,
  };
}
