import { Injectable } from '@nestjs/common';
import type { Alert } from '../../alerts/alert.ts';
import { HOUR_MS } from '../../base/duration.ts';
import { Flags } from '../../base/flags/flags.ts';
import { Logger } from '../../base/logger.ts';
import type { Steps } from '../../base/time-slices.ts';
import { msToNs, nsToMs, type SilenceRecord } from '../../state/records/records.ts';
import { isPlanRecord, REPLACED_ANNOTATION, type SilenceView } from '../silences/query.ts';
import { sameMatcherSets } from '../silences/silence.ts';
import { type SilenceListener, Silences } from '../silences/silences.ts';
import { AHEAD_MS, type Occurrence, occurrenceSearch, type RecurrenceOf } from './occurrences.ts';
import { NamedSilences } from './named-silences.ts';
import { floorHour, hasUserEnd, markRollingEnd, rollingEndMs } from './open-ended.ts';
import { isDerivedUuid, plannedId, plannedRecord } from './planned-record.ts';
import { reinstated, retracted } from './retraction.ts';
import { extendUntilResolved } from './until-resolved.ts';
import type { OpenPlan, PlannedSilence } from './schema.ts';
import {
  MAX_OCCURRENCES,
  type NextOccurrence,
  nextOf,
  openId,
  type Upcoming,
  upcomingSearch,
} from './upcoming.ts';

/** How long peers have to reinstate a silence that they plan and this replica does not. */
const PEER_GRACE_MS = 30_000;

/** The planned silences of one configuration. */
export interface Planned {
  readonly silences: readonly PlannedSilence[];
  readonly recurrence: RecurrenceOf;
  /** Limits how long a silence that lasts until its alerts resolve is extended. */
  readonly maxDurationMs?: number | undefined;
}

/** The plan that a silence belongs to. */
interface Written {
  readonly silence: PlannedSilence;
  /** The end according to the plan, which a user may have changed since. Undefined if open-ended. */
  readonly endsAtMs: number | undefined;
}

/** Creates the silences that are planned and retracts those that no longer are. */
@Injectable()
export class PlannedSilenceReconciler {
  /** The plans defined through the API. */
  readonly named: NamedSilences;
  #planned: Planned | undefined;
  #listener: SilenceListener | undefined;
  /** The plans of the last `write`, by silence id. Undefined before the first one. */
  #written: ReadonlyMap<string, Written> | undefined;
  /** Silences that the last `write` retracted with a grace period, as they were before. */
  #inGrace: SilenceRecord[] = [];
  /** The `planKey` of each plan that a reload added, until the next `write`. */
  #added: ReadonlySet<string> = new Set();
  readonly #retentionMs: number;

  constructor(
    private readonly silences: Silences,
    flags: Flags,
    private readonly logger: Logger,
  ) {
    this.#retentionMs = flags.dataRetentionMs;
    this.named = new NamedSilences(silences);
    silences.onMerge((record, nowMs) => {
      if (this.#isStillPlanned(record.id)) this.#reinstate(record.id, nowMs);
    });
  }

  /** Sets the listener for silences that the configuration creates or expires. */
  onChange(listener: SilenceListener): void {
    this.#listener = listener;
  }

  /** A plan in the extensions file takes precedence over a named silence with the same name. */
  isInFile(name: string): boolean {
    return this.#planned?.silences.some((silence) => silence.name === name) === true;
  }

  /** Applies a configuration. The next `write` retracts the silences of removed plans. */
  replace(planned: Planned): void {
    const previous = this.#planned && new Set(this.#planned.silences.map(planKey));
    const keys = planned.silences.map(planKey);
    this.#added = new Set(previous === undefined ? [] : keys.filter((key) => !previous.has(key)));
    this.#planned = planned;
  }

  /** Writes the silences that start within a day and retracts unplanned ones. Call after `replace` and every minute. */
  *write(nowMs: number): Steps<void> {
    const { recurrence } = this.#planned ?? NO_PLANS;
    const search = occurrenceSearch(recurrence, nowMs, { untilMs: nowMs + AHEAD_MS });
    const wanted = new Map<string, Written>();
    for (const silence of this.#all()) {
      const { plan } = silence;
      if (plan.kind === 'open') {
        if ((plan.startsAtMs ?? 0) < nowMs + AHEAD_MS)
          wanted.set(this.#extendOpenEnded(silence, plan, nowMs), {
            silence,
            endsAtMs: plan.endsAtMs,
          });
        continue;
      }
      const found = plan.kind === 'once' ? [plan] : yield* search(plan.names);
      for (const occurrence of found)
        if (isNear(occurrence, nowMs))
          wanted.set(this.#write(silence, occurrence, nowMs), {
            silence,
            endsAtMs: occurrence.endsAtMs,
          });
    }
    for (const record of Array.from(this.silences.records())) {
      if (wanted.has(record.id) || !isOccurrence(record)) continue;
      const overrun = yield* this.#overrun(record, nowMs);
      if (overrun === undefined) continue;
      this.#reinstate(record.id, nowMs);
      wanted.set(record.id, overrun);
    }
    const previous = this.#written;
    this.#written = wanted;
    this.#added = new Set();
    this.#auditElapsedGrace(nowMs);
    for (const record of Array.from(this.silences.records())) {
      if (wanted.has(record.id) || !isOccurrence(record)) continue;
      // One that arrived since startup may come from a peer with a newer file.
      const isFromPeer = previous !== undefined && !previous.has(record.id);
      this.#retract(record, nowMs, isFromPeer ? PEER_GRACE_MS : 0);
    }
  }

  /** The plans with their next occurrences, those from the extensions file first. `name` selects one plan. */
  *upcoming(nowMs: number, name?: string): Steps<readonly Upcoming[]> {
    const { recurrence } = this.#planned ?? NO_PLANS;
    const search = upcomingSearch(recurrence, nowMs);
    const written = Map.groupBy(this.#written ?? [], ([, { silence }]) => silence.name);
    const all: Upcoming[] = [];
    for (const silence of this.#all()) {
      if (name !== undefined && silence.name !== name) continue;
      const next = yield* nextOf(silence, search, nowMs);
      const overrunning = (written.get(silence.name) ?? [])
        .filter(([id]) => !next.some((each) => each.id === id))
        .flatMap(([id]) => this.silences.get(id, nowMs) ?? [])
        .filter(({ state }) => state === 'active')
        .map(storedOccurrence);
      const occurrences = [...overrunning, ...next.map((each) => this.#asStored(each, nowMs))];
      all.push({ silence, next: occurrences.slice(0, MAX_OCCURRENCES) });
    }
    return all;
  }

  /**
   * Skips an occurrence that has no silence yet, by storing it as expired. Resolves with whether
   * the occurrence exists. Rejects with a CodedError `invalid`.
   */
  async skip(id: string, upcoming: readonly Upcoming[], nowMs: number): Promise<boolean> {
    for (const { silence, next } of upcoming) {
      const found = next.find((each) => each.id === id);
      if (found === undefined) continue;
      const endsAtMs = found.endsAtMs ?? found.startsAtMs + AHEAD_MS;
      const planned = plannedRecord(silence, { ...found, endsAtMs }, { id }, this.#retentionMs);
      const nowNs = msToNs(nowMs);
      await this.silences.keepEnded({
        ...planned,
        startsAtNs: nowNs,
        endsAtNs: nowNs,
        updatedAtNs: nowNs,
      });
      return true;
    }
    return false;
  }

  /** The end that the plan gives a silence. Undefined if it is open-ended or not planned. */
  plannedEndMs(id: string): number | undefined {
    return this.#written?.get(id)?.endsAtMs;
  }

  get isEmpty(): boolean {
    return this.#all().length === 0;
  }

  #all(): readonly PlannedSilence[] {
    const named = this.named.all().filter(({ name }) => !this.isInFile(name));
    return [...(this.#planned ?? NO_PLANS).silences, ...named];
  }

  /** Extends the silences that last until their alerts resolve. Call every minute. */
  extendUntilResolved(alerts: Iterable<Alert>, nowMs: number): Steps<void> {
    const { maxDurationMs } = this.#planned ?? NO_PLANS;
    return extendUntilResolved(this.silences, alerts, {
      nowMs,
      retentionMs: this.#retentionMs,
      maxDurationMs,
    });
  }

  /** The plan of a silence that a user has extended beyond its occurrence, unless the plan has changed since. */
  *#overrun(record: SilenceRecord, nowMs: number): Steps<Written | undefined> {
    const { startsAtNs, endsAtNs } = reinstated(record, this.#retentionMs) ?? record;
    if (nsToMs(startsAtNs) > nowMs || nsToMs(endsAtNs) <= nowMs) return undefined;
    yield;
    const { recurrence } = this.#planned ?? NO_PLANS;
    const search = occurrenceSearch(recurrence, nsToMs(startsAtNs), { untilMs: nowMs, limit: 1 });
    for (const silence of this.#all()) {
      const { plan, matchers } = silence;
      if (plan.kind === 'open' || !sameMatcherSets(record.matcherSets, [matchers])) continue;
      const [occurrence] = plan.kind === 'once' ? [plan] : yield* search(plan.names);
      if (occurrence === undefined || occurrence.endsAtMs > nowMs) continue;
      if (plannedId(silence, occurrence) === record.id)
        return { silence, endsAtMs: occurrence.endsAtMs };
    }
    return undefined;
  }

  /** An occurrence with the state and times of its silence, which a user may have edited. */
  #asStored(occurrence: NextOccurrence, nowMs: number): NextOccurrence {
    const stored = this.silences.get(occurrence.id, nowMs);
    if (stored === undefined || stored.state === 'expired')
      return {
        ...occurrence,
        state: stored?.state,
        replacedBy: this.#replacementOf(stored, nowMs),
      };
    const isOpenEnded = occurrence.endsAtMs === undefined && !hasUserEnd(stored.record);
    return { ...storedOccurrence(stored), ...(isOpenEnded && { endsAtMs: undefined }) };
  }

  /** The ID of the unexpired silence that one or more edits have put in place of an expired one. */
  #replacementOf(expired: SilenceView | undefined, nowMs: number): string | undefined {
    // Clients of API v2 can set the annotation, and so form a cycle.
    const seen = new Set<string>();
    let current = expired;
    while (current?.state === 'expired' && !seen.has(current.record.id)) {
      seen.add(current.record.id);
      current = this.silences.get(current.record.annotations[REPLACED_ANNOTATION] ?? '', nowMs);
    }
    return current?.state === 'expired' ? undefined : current?.record.id;
  }

  #write(silence: PlannedSilence, occurrence: Occurrence, nowMs: number): string {
    const id = plannedId(silence, occurrence);
    this.#reinstate(id, nowMs);
    const existing = this.silences.get(id, nowMs);
    if (existing?.state !== 'expired')
      this.silences.make(
        plannedRecord(silence, occurrence, { id }, this.#retentionMs),
        nowMs,
        this.#listener,
      );
    else if (this.#wasJustAdded(silence)) {
      const versionMs = nsToMs(existing.record.updatedAtNs) + 1;
      this.silences.make(
        plannedRecord(silence, occurrence, { id, versionMs }, this.#retentionMs),
        nowMs,
        this.#listener,
      );
    } else this.#keepExpired(existing, nowMs);
    return id;
  }

  #extendOpenEnded(silence: PlannedSilence, plan: OpenPlan, nowMs: number): string {
    const id = openId(silence, plan);
    if (plan.endsAtMs !== undefined && plan.endsAtMs <= nowMs) return id;
    this.#reinstate(id, nowMs);
    const existing = this.silences.get(id, nowMs);
    const hourMs = floorHour(nowMs);
    const wasExpiredByUser = existing !== undefined && hasUserEnd(existing.record);
    const isReadded = existing?.state === 'expired' && this.#wasJustAdded(silence);
    if (wasExpiredByUser && !isReadded) {
      if (existing.state === 'expired') this.#keepExpired(existing, nowMs);
      return id;
    }
    if (existing !== undefined && plan.endsAtMs !== undefined && !isReadded) return id;
    const startedMs =
      existing === undefined || isReadded ? hourMs : nsToMs(existing.record.startsAtNs);
    const startsAtMs = plan.startsAtMs ?? startedMs;
    // `hasUserEnd` needs a version within this hour.
    const versionMs = Math.max(hourMs, isReadded ? nsToMs(existing.record.updatedAtNs) + 1 : 0);
    const occurrence = { startsAtMs, endsAtMs: plan.endsAtMs ?? rollingEndMs(startsAtMs, nowMs) };
    const record = plannedRecord(silence, occurrence, { id, versionMs }, this.#retentionMs);
    const isRolling = plan.endsAtMs === undefined;
    this.silences.make(isRolling ? markRollingEnd(record) : record, nowMs, this.#listener);
    return id;
  }

  /** Whether a reload just added the plan. Adding a plan again revives its expired silences. */
  #wasJustAdded(silence: PlannedSilence): boolean {
    return this.#added.has(planKey(silence));
  }

  /**
   * Retains a silence that a user expired for as long as it is planned; otherwise it would be
   * garbage collected and created again. The hourly version also wins against replicas that missed
   * the expiry.
   */
  #keepExpired({ record }: SilenceView, nowMs: number): void {
    const updatedAtNs = msToNs(floorHour(nowMs));
    if (record.updatedAtNs >= updatedAtNs) return;
    const expiresAtNs = updatedAtNs + msToNs(this.#retentionMs);
    const isLater = expiresAtNs > record.expiresAtNs;
    const kept = { ...record, updatedAtNs, ...(isLater && { expiresAtNs }) };
    this.silences.merge(kept, nowMs);
  }

  #retract(record: SilenceRecord, nowMs: number, graceMs: number): void {
    const endsAtMs = nowMs + graceMs;
    if (record.endsAtNs <= msToNs(endsAtMs)) return;
    if (graceMs > 0) this.#inGrace.push(record);
    this.silences.amend(
      retracted(record, endsAtMs, this.#retentionMs),
      nowMs,
      graceMs > 0 ? undefined : this.#listener,
    );
  }

  /** A retraction with a grace period is audited only once it has taken effect: a peer may undo it every minute. */
  #auditElapsedGrace(nowMs: number): void {
    this.#inGrace = this.#inGrace.filter((previous) => {
      const existing = this.silences.get(previous.id, nowMs);
      if (existing === undefined || reinstated(existing.record, this.#retentionMs) === undefined)
        return false;
      if (existing.state === 'expired')
        this.#listener?.(existing.record, 'expire silence', previous);
      return existing.state !== 'expired';
    });
  }

  /** Undoes a retraction, by this replica or a peer. A user's expiry is never undone. */
  #reinstate(id: string, nowMs: number): void {
    const existing = this.silences.get(id, nowMs);
    const record = existing && reinstated(existing.record, this.#retentionMs);
    if (record === undefined) return;
    this.logger.debug('reinstating planned silence', { silence_id: id });
    this.silences.amend(record, nowMs, existing?.state === 'expired' ? this.#listener : undefined);
  }

  /** A named silence may have been deleted or replaced at a peer since the last `write`. */
  #isStillPlanned(id: string): boolean {
    const silence = this.#written?.get(id)?.silence;
    if (silence === undefined) return false;
    const { name, putAtMs } = silence;
    return putAtMs === undefined || this.named.get(name)?.putAtMs === putAtMs;
  }
}

const NO_PLANS: Planned = {
  silences: [],
  recurrence: () => ({ isInside: () => false, stepMs: HOUR_MS }),
};

/** A canonical serialization, for comparing plans. */
function planKey(silence: PlannedSilence): string {
  return JSON.stringify({ ...silence, matchers: silence.matchers.map(String) });
}

function isOccurrence(record: SilenceRecord): boolean {
  return isDerivedUuid(record.id) && !isPlanRecord(record);
}

function storedOccurrence({ record, state }: SilenceView): NextOccurrence {
  const { id, startsAtNs, endsAtNs } = record;
  return { id, state, startsAtMs: nsToMs(startsAtNs), endsAtMs: nsToMs(endsAtNs) };
}

function isNear({ startsAtMs, endsAtMs }: Occurrence, nowMs: number): boolean {
  return endsAtMs > nowMs && startsAtMs < nowMs + AHEAD_MS;
}
