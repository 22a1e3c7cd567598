import type { MuteDecision } from '../../alerts/muting.ts';
import type { Logger } from '../../base/logger.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { msToNs, type RecordJournal, type SilenceRecord } from '../../state/records/records.ts';
import { ReplicatedMap } from '../../state/records/replicated-map.ts';
import { AlertSilencer } from './alert-silencer.ts';
import { SILENCE_KIND } from './silence-kind.ts';
import { Silence } from './silence.ts';
import type { CompileStage, SilencesMetrics } from './silences.metrics.ts';

/** The latest version of each silence, compiled and indexed in memory, and its journal. */
export class SilenceStore {
  readonly #records = new ReplicatedMap(SILENCE_KIND);
  readonly #silences = new Map<string, Silence>();
  readonly #silencer: AlertSilencer;
  readonly #journal: RecordJournal<SilenceRecord>;
  readonly #metrics: SilencesMetrics;
  readonly #logger: Logger;

  constructor(journal: RecordJournal<SilenceRecord>, metrics: SilencesMetrics, logger: Logger) {
    this.#journal = journal;
    this.#metrics = metrics;
    this.#logger = logger;
    this.#silencer = new AlertSilencer(metrics);
  }

  get size(): number {
    return this.#records.size;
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

  records(): IterableIterator<SilenceRecord> {
    return this.#records.values();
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
    await this.#journal.save(records);
  }

  /** Applies a silence unless a later version exists. Returns whether it was applied. */
  applyIfNewer(silence: Silence, stage: CompileStage = 'index'): boolean {
    const { id, record } = silence;
    const existing = this.#records.get(id);
    if (existing !== undefined && this.#records.compare(existing, record) >= 0) return false;
    this.#records.set(record);
    this.#updateIndex(silence, stage);
    return true;
  }

  /** Applies a record unless it is past retention or outdated, and saves it asynchronously. */
  merge(record: SilenceRecord, nowMs: number): boolean {
    if (!this.#records.merge(record, msToNs(nowMs))) return false;
    this.#updateIndex(this.compile(record), 'index');
    this.#journal.keep(record);
    return true;
  }

  /** Removes silences past retention and returns their number. */
  collect(nowMs: number): number {
    const ids = this.#records.collect(msToNs(nowMs));
    if (ids.length === 0) return 0;
    for (const id of ids) this.#silences.delete(id);
    this.#silencer.remove(ids);
    this.#journal.remove(ids);
    return ids.length;
  }

  #updateIndex(silence: Silence, stage: CompileStage): void {
    const previous = this.#silences.get(silence.id);
    this.#silences.set(silence.id, silence);
    this.#silencer.put(silence);
    const { problem } = silence;
    if (problem === undefined || problem === previous?.problem) return;
    this.#metrics.compileFailed(stage);
    this.#logger.error('Failed to compile silence matchers', {
      silence_id: silence.id,
      err: problem,
    });
  }
}
