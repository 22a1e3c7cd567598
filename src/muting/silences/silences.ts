import { Injectable } from '@nestjs/common';
import type { MuteDecision } from '../../alerts/muting.ts';
import { CodedError } from '../../base/errors.ts';
import { Flags } from '../../base/flags/flags.ts';
import { Logger } from '../../base/logger.ts';
import { UuidGenerator } from '../../base/uuid-generator.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { Records } from '../../cluster/records/records.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { MatcherParser } from '../../labels/matchers/matcher-parser.ts';
import { msToNs, type SilenceRecord } from '../../state/records/records.ts';
import { silenceLogFields } from './log-fields.ts';
import { querySilences, type SilenceQuery, type SilenceView } from './query.ts';
import { type Admitted, SilenceAdmission } from './silence-admission.ts';
import { SILENCE_KIND } from './silence-kind.ts';
import { SilenceLimits } from './silence-limits.ts';
import { SilenceStore } from './silence-store.ts';
import { type Silence, type SilenceState, stateAt } from './silence.ts';
import { SilencesMetrics } from './silences.metrics.ts';
import { canUpdate, expiredRecord, replacedRecord, updatedRecord } from './update-rules.ts';
import { GO_ZERO_TIME_NS, silenceProblem, type SilenceInput } from './validate.ts';

/** The type of a change. The values are the `--log.silences` messages. */
export type SilenceChange = 'create silence' | 'update silence' | 'expire silence';

/** Receives a changed record and the record that it replaced. */
export type SilenceListener = (
  record: SilenceRecord,
  change: SilenceChange,
  previous: SilenceRecord | undefined,
) => void;

interface Write extends Admitted {
  readonly change: SilenceChange;
  /** The expired version of the silence that it replaces. */
  readonly ended?: SilenceRecord | undefined;
}

const NO_LISTENER: SilenceListener = () => undefined;

/** Queries and changes of silences. A user's change takes effect at once, and resolves like `RecordJournal.save`. */
@Injectable()
export class Silences {
  readonly #retentionNs: bigint;
  readonly #store: SilenceStore;
  readonly #admission: SilenceAdmission;
  readonly #listeners: SilenceListener[] = [];
  readonly #mergeListeners: ((record: SilenceRecord, nowMs: number) => void)[] = [];
  readonly #logger: Logger;

  constructor(
    records: Records,
    limits: SilenceLimits,
    private readonly matchers: MatcherParser,
    private readonly ids: UuidGenerator,
    private readonly metrics: SilencesMetrics,
    private readonly flags: Flags,
    private readonly clock: WatchedClock,
    logger: Logger,
  ) {
    this.#logger = logger.with({ component: 'silences' });
    this.#retentionNs = msToNs(flags.dataRetentionMs);
    const journal = records.journal(SILENCE_KIND);
    this.#store = new SilenceStore({ journal, limits, metrics, logger: this.#logger });
    this.#admission = new SilenceAdmission(this.#store, limits, metrics);
    metrics.watch(this);
    clock.onStep(() => this.onClockStep());
    const publish = records.register(SILENCE_KIND, {
      values: () => this.records(),
      restore: (stored, nowMs) => this.restore(stored, nowMs),
      merge: (record, nowMs) => this.merge(record, nowMs),
      collect: (nowMs) => {
        const startMs = clock.monotonic();
        this.collect(nowMs);
        metrics.maintained((clock.monotonic() - startMs) / 1000);
      },
      mayGossip: (record) => this.mayGossip(record),
      onRelayed: (count) => metrics.propagated(count),
    });
    this.onChange(publish);
  }

  get size(): number {
    return this.#store.size;
  }

  /** Increases with every change to any silence. */
  get version(): number {
    return this.#store.version;
  }

  /** Calls `listener` with every record changed on this replica, once it is in effect. */
  onChange(listener: SilenceListener): void {
    this.#listeners.push(listener);
  }

  /** Calls `listener` with every record that `merge` has accepted, once it is in effect. */
  onMerge(listener: (record: SilenceRecord, nowMs: number) => void): void {
    this.#mergeListeners.push(listener);
  }

  /** The decision's `ids` are the sorted IDs of the active silences that match. */
  decide(labels: LabelSet, nowMs: number): MuteDecision {
    // A flush may carry a time from before the clock was set back. Silences expired at that time
    // would be dropped from the cache for good.
    return this.#store.decide(labels, Math.min(nowMs, this.clock.now()));
  }

  get(id: string, nowMs: number): SilenceView | undefined {
    const silence = this.#store.get(id);
    this.metrics.queried(silence === undefined ? 0 : 1, 0);
    return silence && { record: silence.record, state: silence.stateAt(nowMs) };
  }

  /** The matching silences, in the order of `GET /api/v2/silences`. */
  query(query: SilenceQuery, nowMs: number): SilenceView[] {
    const startedAt = this.clock.monotonic();
    const found = querySilences(this.#store.values(), query, nowMs);
    this.metrics.queried(this.#store.size, 0);
    this.metrics.queryTook((this.clock.monotonic() - startedAt) / 1000);
    return found;
  }

  /** For gossip and export. Unordered, and includes expired silences. */
  records(): IterableIterator<SilenceRecord> {
    return this.#store.records();
  }

  /**
   * Whether a silence is safe to gossip. In older Alertmanagers, a pattern that is not RE2 breaks
   * all silences, and a silence without matchers mutes every alert.
   */
  mayGossip({ id }: SilenceRecord): boolean {
    const silence = this.#store.get(id);
    return silence !== undefined && silence.matcherSets.length > 0;
  }

  countByState(nowMs: number): Record<SilenceState, number> {
    const counts: Record<SilenceState, number> = { active: 0, pending: 0, expired: 0 };
    for (const silence of this.#store.values()) counts[silence.stateAt(nowMs)]++;
    return counts;
  }

  /**
   * Creates or updates a silence and resolves with its ID. An update that would rewrite history
   * expires the silence and creates a new one. `listener` receives each change first. Rejects with
   * a CodedError `invalid` or `not_found`.
   */
  async set(input: SilenceInput, nowMs: number, listener = NO_LISTENER): Promise<string> {
    const [id = ''] = await this.setAll([input], nowMs, listener);
    return id;
  }

  /** Like `set` for each input. If one is rejected, or they exceed a limit together, nothing changes. */
  async setAll(
    inputs: readonly SilenceInput[],
    nowMs: number,
    listener = NO_LISTENER,
  ): Promise<readonly string[]> {
    const writes = inputs.map((input) => this.#writeOf(input, msToNs(nowMs)));
    this.#admission.checkCount(writes.filter(({ change }) => change === 'create silence').length);
    this.#admission.checkSpace(writes);
    for (const { change, silence, ended } of writes) {
      if (ended !== undefined) this.#apply('expire silence', this.#store.compile(ended), listener);
      this.#apply(change, silence, listener);
    }
    await this.#store.save(
      writes.flatMap(({ silence: { record }, ended }) => (ended ? [ended, record] : [record])),
    );
    return writes.map(({ silence }) => silence.id);
  }

  /** Does nothing if the silence has expired. Rejects with a CodedError `not_found`. */
  async expire(id: string, nowMs: number, listener = NO_LISTENER): Promise<void> {
    const ended = expiredRecord(this.#getOrThrow(id), msToNs(nowMs), this.#retentionNs);
    if (ended === undefined) return;
    this.#apply('expire silence', this.#store.compile(ended), listener);
    await this.#store.save([ended]);
  }

  /**
   * Merges a record from a peer or an import, unless it is past retention, is outdated or does not fit, and returns
   * whether it was accepted. It takes effect immediately and is saved asynchronously. There is no
   * validation, but matchers that do not compile disable the silence.
   */
  merge(record: SilenceRecord, nowMs: number): boolean {
    if (!this.#store.merge(record, nowMs)) return false;
    for (const listener of this.#mergeListeners) listener(record, nowMs);
    return true;
  }

  /** Like `merge`, for a record generated locally. A new silence is sent to peers immediately. */
  make(record: SilenceRecord, nowMs: number, listener = NO_LISTENER): void {
    const isNew = this.#store.get(record.id) === undefined;
    if (this.merge(record, nowMs) && isNew)
      this.#emitChange('create silence', record, undefined, listener);
  }

  /** Like `make`, for a new version of a known silence: peers are notified immediately. */
  amend(record: SilenceRecord, nowMs: number, listener = NO_LISTENER): void {
    const previous = this.#store.get(record.id)?.record;
    if (!this.merge(record, nowMs)) return;
    const isExpired = stateAt(record, msToNs(nowMs)) === 'expired';
    this.#emitChange(isExpired ? 'expire silence' : 'update silence', record, previous, listener);
  }

  /** Stores a silence of zero duration, unless a later version exists. Rejects with a CodedError `invalid`. */
  async keepEnded(record: SilenceRecord): Promise<void> {
    if (this.#store.get(record.id) === undefined) this.#admission.checkCount();
    const silence = this.#admission.compile(record);
    this.#admission.checkSpace([{ silence, replacedId: silence.id }]);
    if (this.#apply('expire silence', silence, NO_LISTENER)) await this.#store.save([record]);
  }

  /** Loads the journal's records and deletes those past retention. */
  restore(records: Iterable<SilenceRecord>, nowMs: number): void {
    this.#store.restore(records, nowMs);
  }

  onClockStep(): void {
    this.#store.clearMatchCache();
  }

  /** Removes silences past retention and returns their number. */
  collect(nowMs: number): number {
    return this.#store.collect(nowMs);
  }

  #writeOf(input: SilenceInput, nowNs: bigint): Write {
    const wanted = input.startsAtNs === GO_ZERO_TIME_NS ? { ...input, startsAtNs: nowNs } : input;
    const problem = silenceProblem(wanted, (name) => this.matchers.isValidLabelName(name));
    if (problem !== undefined) throw new CodedError('invalid', `invalid silence: ${problem}`);
    const previous = wanted.id === '' ? undefined : this.#getOrThrow(wanted.id);
    if (previous !== undefined && canUpdate(previous, wanted, nowNs)) {
      const updated = updatedRecord(wanted, previous, nowNs, this.#retentionNs);
      const silence = this.#admission.compile(updated);
      return { change: 'update silence', silence, replacedId: previous.id };
    }
    const startsAtNs = wanted.startsAtNs < nowNs ? nowNs : wanted.startsAtNs;
    const id = wanted.newId ?? this.ids.next();
    const record = updatedRecord(
      { ...wanted, id, startsAtNs },
      undefined,
      nowNs,
      this.#retentionNs,
    );
    const silence = this.#admission.compile(record);
    const ended = previous && expiredRecord(replacedRecord(previous, id), nowNs, this.#retentionNs);
    return { change: 'create silence', silence, ended, replacedId: ended?.id ?? id };
  }

  /** Returns false if a later version exists. */
  #apply(change: SilenceChange, silence: Silence, listener: SilenceListener): boolean {
    const previous = this.#store.get(silence.id)?.record;
    if (!this.#store.applyIfNewer(silence)) return false;
    this.#emitChange(change, silence.record, previous, listener);
    return true;
  }

  #getOrThrow(id: string): SilenceRecord {
    const existing = this.#store.get(id)?.record;
    if (existing === undefined) throw new CodedError('not_found', 'silence not found');
    return existing;
  }

  #emitChange(
    change: SilenceChange,
    record: SilenceRecord,
    previous: SilenceRecord | undefined,
    listener: SilenceListener,
  ): void {
    if (this.flags.logSilences) this.#logger.info(change, silenceLogFields(record));
    for (const each of [...this.#listeners, listener]) each(record, change, previous);
  }
}
