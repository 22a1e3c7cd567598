import { Injectable } from '@nestjs/common';
import { Clock, settlesWithin } from '../base/clock.ts';
import { MINUTE_MS } from '../base/duration.ts';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { Scheduler } from '../base/scheduler.ts';
import { TimeSlices } from '../base/time-slices.ts';
import { Silences } from '../muting/silences/silences.ts';
import { NotificationLog } from '../notify/log/notification-log.ts';
import {
  encodeInSteps,
  hasAlertmanagerFiles,
  removeTemporaryFiles,
} from '../state/alertmanager-files.ts';
import { ChangeQueue } from '../state/change-queue.ts';
import { importedChecksum, replaceImportedFile } from '../state/import-alertmanager.ts';
import { encodeMeshEntry } from '../state/records/wire/mesh-entry.ts';
import { encodeMeshSilence } from '../state/records/wire/mesh-silence.ts';
import { stateDirectory } from '../state/state-files.ts';
import { Storage } from '../state/storage.ts';

const CHECK_INTERVAL_MS = 5000;
/** Up to this number of silences, including expired ones, every check exports the changes. */
const MAX_UNTHROTTLED_SILENCES = 1000;
/** For each further silence. An export of 10,000 takes about 0.4 s of CPU and writes 2 MB, so it runs every nine minutes. */
const PAUSE_PER_SILENCE_MS = MINUTE_MS / 1000;
/** Alertmanager's default snapshot interval, so a rollback after a crash loses no more than its own crash would. */
const MAX_PAUSE_MS = 15 * MINUTE_MS;
const SHUTDOWN_TIMEOUT_MS = 5000;
const FAILED = 'failed to export Alertmanager state; run tocsin export before a rollback';

/**
 * Keeps Alertmanager's files current for a rollback: an outdated file has the silences that were expired since. The
 * notification log changes constantly, and an outdated one costs only duplicates, so it is written only at shutdown.
 */
@Injectable()
export class AlertmanagerExporter {
  /** Undefined if exports are disabled. */
  readonly #directory: string | undefined;
  readonly #logger: Logger;
  /** The versions of the silences and of their file at the last attempt. */
  #attempted = '';
  /** Monotonic. */
  #attemptedAtMs = -Infinity;
  #running: Promise<void> | undefined;
  #hasCleanedUp = false;

  constructor(
    private readonly silences: Silences,
    private readonly log: NotificationLog,
    private readonly queue: ChangeQueue,
    private readonly slices: TimeSlices,
    private readonly flags: Flags,
    private readonly clock: Clock,
    storage: Storage,
    scheduler: Scheduler,
    logger: Logger,
  ) {
    const directory = flags.exportOnShutdown === false ? undefined : storage.directory;
    this.#directory = directory;
    this.#logger = logger.with({ directory });
    if (directory === undefined) return;
    scheduler.every('Alertmanager export', CHECK_INTERVAL_MS, () => {
      this.#running ??= this.#exportChanges(directory)
        .catch((error: unknown) => this.#logger.error(FAILED, { err: error }))
        .finally(() => (this.#running = undefined));
    });
  }

  /** Resolves when no periodic export is running. */
  get idle(): Promise<void> {
    return this.#running ?? Promise.resolve();
  }

  /**
   * Call it after the final commit, and before the store releases its lock. Logs the outcome, and resolves with false if
   * a write is still blocked at the timeout.
   */
  async stop(timeoutMs: number): Promise<boolean> {
    if (this.#directory === undefined) return true;
    const written = this.#exportAll(this.#directory).catch((error: unknown) =>
      this.#logger.error(FAILED, { err: error }),
    );
    if (await settlesWithin(this.clock, Math.min(timeoutMs, SHUTDOWN_TIMEOUT_MS), written))
      return true;
    this.#logger.error(FAILED, { err: 'timed out' });
    return false;
  }

  async #exportChanges(directory: string): Promise<void> {
    const versions = `${this.silences.version} ${importedChecksum(this.queue.numbers, 'silences')}`;
    if (versions === this.#attempted || !this.queue.isLoaded) return;
    const nowMs = this.clock.monotonic();
    if (nowMs - this.#attemptedAtMs < exportPauseMs(this.silences.size)) return;
    [this.#attempted, this.#attemptedAtMs] = [versions, nowMs];
    if (await this.#isWanted(directory)) await this.#exportSilences(directory);
  }

  async #exportAll(directory: string): Promise<void> {
    await this.idle;
    if (!(await this.#isWanted(directory))) return;
    // Only a server that has loaded the store has the lock and the whole state.
    if (!this.queue.isLoaded)
      throw new Error('the data directory is locked by another server, or unwritable');
    await this.#exportSilences(directory);
    const bytes = await this.slices.run(encodeInSteps(this.log.entries(), encodeMeshEntry));
    await replaceImportedFile(directory, 'log', bytes, this.queue.numbers);
    this.#logger.info('exported Alertmanager state');
  }

  async #isWanted(directory: string): Promise<boolean> {
    return this.flags.exportOnShutdown ?? hasAlertmanagerFiles(directory);
  }

  async #exportSilences(directory: string): Promise<void> {
    // Only once, because `tocsin export` may write here while the server runs.
    if (!this.#hasCleanedUp)
      for (const each of [directory, stateDirectory(directory)]) await removeTemporaryFiles(each);
    this.#hasCleanedUp = true;
    const bytes = await this.slices.run(encodeInSteps(this.silences.records(), encodeMeshSilence));
    await replaceImportedFile(directory, 'silences', bytes, this.queue.numbers);
  }
}

/** The least time between two exports while the server runs. Each rewrites all silences. */
function exportPauseMs(silences: number): number {
  const pauseMs = Math.max(0, silences - MAX_UNTHROTTLED_SILENCES) * PAUSE_PER_SILENCE_MS;
  return Math.min(pauseMs, MAX_PAUSE_MS);
}
