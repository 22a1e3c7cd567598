import type { Clock } from '../../base/clock.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { moduleUrl } from '../../base/node/module-url.ts';
import { WorkerClient } from '../../base/node/worker-client.ts';
import type { Change } from '../change.ts';
import { WRITE_FAILED } from '../directory-access.ts';
import type { StateStore } from '../state-store.ts';
import type { StorageMetrics } from '../storage.metrics.ts';
import { type Call, callsOf } from './statements.ts';
import type { WriteReply, WriteRequest, WriterOptions } from './writer.ts';

const THREAD = moduleUrl({
  from: import.meta.url,
  source: './writer-thread.ts',
  bundle: './state-thread.js',
});

export interface SqliteStoreOptions extends WriterOptions {
  /** The `ProcessRun.id` of this process. */
  readonly life: number;
  /** Whether the file must be salvaged before the first commit. */
  readonly isCorrupt: boolean;
  /** Runs before each commit, which fails if it rejects. */
  readonly prepare: () => Promise<void>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: StorageMetrics;
}

/** Stores the state in a SQLite database, written from a worker thread. */
export class SqliteStore implements StateStore {
  readonly #options: SqliteStoreOptions;
  readonly #worker: WorkerClient<WriteRequest, WriteReply>;
  #isCorrupt: boolean;

  constructor(options: SqliteStoreOptions) {
    this.#options = options;
    this.#isCorrupt = options.isCorrupt;
    this.#worker = new WorkerClient({
      name: 'state',
      url: THREAD,
      workerData: { path: options.path } satisfies WriterOptions,
      maxYoungGenerationSizeMb: 4,
    });
  }

  async commit(pages: Iterable<readonly Change[]>): Promise<void> {
    const { clock, metrics, prepare } = this.#options;
    const begin = clock.monotonic();
    try {
      await prepare();
      if (this.#isCorrupt) await this.#send({ kind: 'salvage' });
      const bytes = await this.#commit(pages);
      metrics.committed((clock.monotonic() - begin) / 1000, bytes);
    } catch (error) {
      metrics.failed();
      throw error;
    }
  }

  close(): Promise<void> {
    return this.#worker.close();
  }

  /** Reads one page ahead, to mark the last one. Returns the size of the store in bytes. */
  async #commit(pages: Iterable<readonly Change[]>): Promise<number> {
    const { life } = this.#options;
    let held: readonly Call[] | undefined;
    let isFirst = true;
    for (const changes of pages) {
      if (held !== undefined) {
        await this.#send({ kind: 'page', calls: held, isFirst, isLast: false });
        isFirst = false;
      }
      held = changes.flatMap((change) => callsOf(change, life));
    }
    const reply = await this.#send({ kind: 'page', calls: held ?? [], isFirst, isLast: true });
    return reply.kind === 'written' ? reply.bytes : 0;
  }

  /** @throws CodedError if the request failed */
  async #send(request: WriteRequest): Promise<WriteReply> {
    const { logger, path } = this.#options;
    const reply = await this.#worker.call(request).catch(async (error: unknown) => {
      // The connection may be inside a transaction; the next commit starts a new thread.
      await this.#worker.terminate();
      return { kind: 'failed', reason: messageOf(error), isCorrupt: false } as const;
    });
    if (reply.kind === 'salvaged') {
      this.#isCorrupt = false;
      logger.warn('corrupt state database moved aside and rebuilt', { kept_as: reply.keptAs });
    }
    if (reply.kind !== 'failed') return reply;
    const message = `cannot write to ${path}: ${reply.reason}`;
    if (!reply.isCorrupt) throw new CodedError(WRITE_FAILED, message);
    this.#isCorrupt = true;
    const fields = { file: path, damage: reply.reason };
    logger.error('state database corrupt; rewriting it from memory', fields);
    throw new CodedError('storage-salvaged', message);
  }
}
