import type { MuteDecision } from '../../alerts/muting.ts';
import { HeapShareLog, TRIMMED_SHARE } from '../../base/memory/heap-shares.ts';
import type { Logger } from '../../base/logger.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import {
  msToNs,
  nsToMs,
  type RecordJournal,
  type SilenceRecord,
} from '../../state/records/records.ts';
import { compareRecords } from '../../state/records/replicated-map.ts';
import { AlertSilencer } from './alert-silencer.ts';
import { PatternTotal, releaseExpiredPrograms } from './pattern-total.ts';
import { belongsToPlan } from './query.ts';
import { SILENCE_KIND } from './silence-kind.ts';
import type { SilenceLimits } from './silence-limits.ts';
import { RESERVED_SHARE, SilenceSpace } from './silence-space.ts';
import { Silence } from './silence.ts';
import type { CompileStage, SilencesMetrics } from './silences.metrics.ts';

/** Versions that are remembered of silences that a user expired, and that were then deleted early. */
const MAX_DELETED_VERSIONS = 1000;

interface SilenceStoreOptions {
  readonly journal: RecordJournal<SilenceRecord>;
  readonly limits: Pick<SilenceLimits, 'shareBytes' | 'maxLoadedBytes'>;
  readonly metrics: SilencesMetrics;
  readonly logger: Logger;
}

/** The latest version of each silence, compiled and indexed in memory, and its journal. */
export class SilenceStore {
  readonly space = new SilenceSpace();
  readonly patterns = new PatternTotal();
  readonly #silences = new Map<string, Silence>();
  readonly #silencer: AlertSilencer;
  readonly #options: SilenceStoreOptions;
  readonly #shareLog: HeapShareLog;
  /** A peer that missed the expiry would otherwise make such a silence active again. */
  readonly #deletedVersions = new Map<string, bigint>();
  /** Silences that ended by this time are deleted early, and are not taken back from peers. */
  #deletedUntilMs = -Infinity;
  /** No silence can be deleted early before this time. */
  #earliestEndMs = Infinity;
  #startedAtMs = -Infinity;
  /** The most space in use after loading a silence from before startup, whether from the disk, a peer or the database. */
  #inheritedBytes = 0;

  constructor(options: SilenceStoreOptions) {
    this.#options = options;
    this.#silencer = new AlertSilencer(options.metrics);
    this.#shareLog = new HeapShareLog('silences', options.logger);
  }

  get size(): number {
    return this.#silences.size;
  }

  /** Increases with every change to any silence. */
  get version(): number {
    return this.#silencer.version;
  }

  get(id: string): Silence | undefined {
    return this.#silences.get(id);
  }

  values(): IterableIterator<Silence> {
    return this.#silences.values();
  }

  *records(): IterableIterator<SilenceRecord> {
    for (const { record } of this.#silences.values()) yield record;
  }

  decide(labels: LabelSet, nowMs: number): MuteDecision {
    return this.#silencer.decide(labels, nowMs);
  }

  clearMatchCache(): void {
    this.#silencer.clearCache();
  }

  /** Reuses the compiled matchers of the stored version if they are unchanged. */
  compile(record: SilenceRecord): Silence {
    return Silence.of(record, this.#silences.get(record.id));
  }

  /** Saves records that are in effect; see `RecordJournal.save`. */
  async save(records: readonly SilenceRecord[]): Promise<void> {
    await this.#options.journal.save(records);
  }

  /** Applies a silence unless a later version exists. Returns whether it was applied. */
  applyIfNewer(silence: Silence): boolean {
    if (!this.#isNewer(silence.record)) return false;
    this.#put(silence, 'index');
    return true;
  }

  /** Applies a record unless it is past retention, is outdated or does not fit, and saves it asynchronously. */
  merge(record: SilenceRecord, nowMs: number): boolean {
    if (record.expiresAtNs < msToNs(nowMs) || !this.#isNewer(record)) return false;
    if (this.#needsRoom(record)) {
      const bytes = this.space.growthBy(record);
      if (nsToMs(record.updatedAtNs) < this.#startedAtMs) this.#inherit(bytes);
      this.makeRoom(bytes, record.createdBy, nowMs);
      if (nsToMs(record.endsAtNs) <= Math.min(this.#deletedUntilMs, nowMs)) return false;
      if (!this.#canLoad(bytes, record.createdBy)) {
        this.#options.metrics.limitedByHeap('skipped');
        const consequence = 'ignoring new silences of peers, which do not mute on this replica';
        this.#shareLog.warn(consequence, nowMs);
        return false;
      }
    }
    this.#put(this.compile(record), 'index');
    this.#options.journal.keep(record);
    return true;
  }

  /** Loads the journal's records one at a time. Those that do not fit, expired ones first, stay in the journal. */
  restore(records: Iterable<SilenceRecord>, nowMs: number): void {
    const { journal, limits, metrics, logger } = this.#options;
    this.#startedAtMs = nowMs;
    const skippedByAuthor = new Map<string, number>();
    const skip = ({ createdBy }: SilenceRecord): void => {
      metrics.limitedByHeap('skipped');
      skippedByAuthor.set(createdBy, (skippedByAuthor.get(createdBy) ?? 0) + 1);
    };
    for (const record of records) {
      if (!this.#isNewer(record)) continue;
      if (record.expiresAtNs <= msToNs(nowMs)) {
        journal.remove([record.id]);
        continue;
      }
      if (this.#needsRoom(record)) {
        const bytes = this.space.growthBy(record);
        const limitBytes = this.space.limitFor(record.createdBy, limits.maxLoadedBytes) - bytes;
        for (const each of this.#unloadExpired(limitBytes, nowMs)) skip(each.record);
        const isTooOld = nsToMs(record.endsAtNs) <= this.#deletedUntilMs;
        if (isTooOld || !this.#canLoad(bytes, record.createdBy)) {
          skip(record);
          continue;
        }
      }
      this.#put(this.compile(record), 'load_snapshot');
      this.#inherit(0);
    }
    const skipped = [...skippedByAuthor].sort(([, a], [, b]) => b - a);
    if (skipped.length === 0) return;
    logger.error('stored silences exceed the heap limit; some are not loaded and mute nothing', {
      skipped: skipped.reduce((sum, [, count]) => sum + count, 0),
      loaded: this.size,
      mostly_created_by: skipped[0]?.[0],
      hint: 'they stay on disk; raise the memory limit to load them',
    });
  }

  /** Removes silences past retention and returns their number. */
  collect(nowMs: number): number {
    const nowNs = msToNs(nowMs);
    const all = [...this.#silences.values()];
    releaseExpiredPrograms(all, nowMs);
    const past = all.filter(({ record }) => record.expiresAtNs <= nowNs);
    for (const silence of past) this.#unload(silence);
    this.#options.journal.remove(past.map(({ id }) => id));
    return past.length;
  }

  /**
   * The heap space up to which silences of this author are accepted. It is the share, or more if the server started with
   * more: one reserve above the inherited silences for all authors, and a second for those who hold few.
   */
  limitFor(author: string): number {
    const { shareBytes, maxLoadedBytes } = this.#options.limits;
    const inherited = Math.min(this.#inheritedBytes / (1 - 2 * RESERVED_SHARE), maxLoadedBytes);
    return this.space.limitFor(author, Math.max(shareBytes, inherited));
  }

  /** If `neededBytes` do not fit, deletes expired silences early. */
  makeRoom(neededBytes: number, author: string, nowMs: number): void {
    for (const { id } of this.#unloadExpired(this.limitFor(author) - neededBytes, nowMs)) {
      this.#options.journal.remove([id]);
      this.#options.metrics.limitedByHeap('deleted');
      this.#shareLog.warn('deleting expired silences early', nowMs);
    }
  }

  #isNewer(record: SilenceRecord): boolean {
    const known = this.#silences.get(record.id)?.record;
    if (known !== undefined) return compareRecords(SILENCE_KIND, record, known) > 0;
    const deletedNs = this.#deletedVersions.get(record.id);
    return deletedNs === undefined || record.updatedAtNs > deletedNs;
  }

  /** A change to a known silence is always loaded, because it may end the silence. */
  #needsRoom(record: SilenceRecord): boolean {
    return !this.#silences.has(record.id) && !belongsToPlan(record);
  }

  #canLoad(bytes: number, author: string): boolean {
    const { maxLoadedBytes } = this.#options.limits;
    return this.space.bytes + bytes <= this.space.limitFor(author, maxLoadedBytes);
  }

  #inherit(addedBytes: number): void {
    this.#inheritedBytes = Math.max(this.#inheritedBytes, this.space.bytes + addedBytes);
  }

  /** Above `limitBytes`, removes expired silences from memory, oldest first, and returns them. */
  #unloadExpired(limitBytes: number, nowMs: number): readonly Silence[] {
    if (this.space.bytes <= limitBytes || nowMs < this.#earliestEndMs) return [];
    const candidates = [...this.#silences.values()].filter(({ record }) => !belongsToPlan(record));
    const expired = candidates.filter(({ endsAtMs }) => endsAtMs <= nowMs);
    const isFull = (): boolean => this.space.bytes > limitBytes * TRIMMED_SHARE;
    const unloaded: Silence[] = [];
    for (const silence of expired.sort((a, b) => a.endsAtMs - b.endsAtMs)) {
      if (!isFull()) break;
      this.#unload(silence);
      this.#keepOut(silence);
      unloaded.push(silence);
    }
    if (isFull()) this.#deletedUntilMs = nowMs;
    this.#earliestEndMs = candidates
      .filter(({ id }) => this.#silences.has(id))
      .reduce((ms, { endsAtMs }) => Math.min(ms, endsAtMs), Infinity);
    return unloaded;
  }

  /** Stops peers from bringing back an expired silence, or its active version. */
  #keepOut({ record: { id, endsAtNs, updatedAtNs }, endsAtMs }: Silence): void {
    this.#deletedUntilMs = Math.max(this.#deletedUntilMs, endsAtMs);
    if (updatedAtNs >= endsAtNs) this.#deletedVersions.set(id, updatedAtNs);
    if (this.#deletedVersions.size > MAX_DELETED_VERSIONS)
      this.#deletedVersions.delete(this.#deletedVersions.keys().next().value ?? id);
  }

  #unload(silence: Silence): void {
    this.#silences.delete(silence.id);
    this.#count(silence, -1);
    this.#silencer.remove([silence.id]);
  }

  #count(silence: Silence, sign: 1 | -1): void {
    this.space.count(silence.record, sign);
    this.patterns.count(silence, sign);
  }

  #put(silence: Silence, stage: CompileStage): void {
    const previous = this.#silences.get(silence.id);
    this.#silences.set(silence.id, silence);
    this.#count(silence, 1);
    if (previous !== undefined) this.#count(previous, -1);
    if (!belongsToPlan(silence.record))
      this.#earliestEndMs = Math.min(this.#earliestEndMs, silence.endsAtMs);
    this.#silencer.put(silence);
    const { problem } = silence;
    if (problem === undefined || problem === previous?.problem) return;
    this.#options.metrics.compileFailed(stage);
    this.#options.logger.error('Failed to compile silence matchers', {
      silence_id: silence.id,
      err: problem,
    });
  }
}
