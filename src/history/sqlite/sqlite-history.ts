import { join } from 'node:path';
import { CodedError, messageOf, withStack } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { moduleUrl } from '../../base/node/module-url.ts';
import { WorkerClient } from '../../base/node/worker-client.ts';
import type { DiskStorage } from '../../state/open-storage.ts';
import { stateDirectory } from '../../state/state-files.ts';
import { RejectedDataError } from '../../state/write-errors.ts';
import type { HistoryEvent } from '../history-event.ts';
import type {
  AlertFlushQuery,
  AuditQuery,
  FiringQuery,
  FlushQuery,
  HistoryStore,
  NotificationQuery,
  RouteQuery,
} from '../history-store.ts';
import type { HistoryFileOptions, Notice } from './history-file.ts';
import type { Method, Reply, Request, ResultOf } from './requests.ts';

const THREAD = moduleUrl({
  from: import.meta.url,
  source: './history-thread.ts',
  bundle: './history-thread.js',
});

/** Path of the history database under `--storage.path`. */
export function historyFile(storagePath: string): string {
  return join(stateDirectory(storagePath), 'history.db');
}

/** Stores the history in a separate SQLite database, accessed from a worker thread. */
export class SqliteHistory implements HistoryStore {
  readonly #worker: WorkerClient<Request, Reply, Notice>;
  readonly #state: Pick<DiskStorage, 'expectLocked' | 'usedBytes'> | undefined;
  #isClosed = false;

  /** `state` is the store that shares the directory. */
  constructor(
    options: HistoryFileOptions,
    logger: Logger,
    state?: Pick<DiskStorage, 'expectLocked' | 'usedBytes'>,
  ) {
    this.#state = state;
    this.#worker = new WorkerClient({
      name: 'history',
      url: THREAD,
      workerData: options,
      maxYoungGenerationSizeMb: 4,
      onNotice: ({ kind, ...fields }) =>
        kind === 'recreated'
          ? logger.error('history database unusable; moved aside and recreated', fields)
          : logger.warn('failed to build history indexes; queries are slower', fields),
    });
  }

  /** Reads one part ahead, so that a batch of one part, such as an audit entry, needs one request. */
  async append(parts: Iterable<readonly HistoryEvent[]>): Promise<ResultOf<'append'>> {
    let events: readonly HistoryEvent[] | undefined;
    let index = 0;
    for (const next of parts) {
      if (events !== undefined) await this.#call('add', { index: index++, events });
      events = next;
    }
    const stateUsedBytes = this.#state?.usedBytes();
    return this.#call('append', { index, events: events ?? [], stateUsedBytes });
  }

  flushes(query: FlushQuery): Promise<ResultOf<'flushes'>> {
    return this.#call('flushes', query);
  }

  alertFlushes(query: AlertFlushQuery): Promise<ResultOf<'alertFlushes'>> {
    return this.#call('alertFlushes', query);
  }

  notifications(query: NotificationQuery): Promise<ResultOf<'notifications'>> {
    return this.#call('notifications', query);
  }

  markers(fromMs: number): Promise<ResultOf<'markers'>> {
    return this.#call('markers', fromMs);
  }

  routes(query: RouteQuery): Promise<ResultOf<'routes'>> {
    return this.#call('routes', query);
  }

  firings(query: FiringQuery): Promise<ResultOf<'firings'>> {
    return this.#call('firings', query);
  }

  audit(query: AuditQuery): Promise<ResultOf<'audit'>> {
    return this.#call('audit', query);
  }

  size(): Promise<ResultOf<'size'>> {
    return this.#call('size', undefined);
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.#worker.close();
  }

  async #call<M extends Method>(method: M, argument: unknown): Promise<ResultOf<M>> {
    // A call after close would start a thread that nothing stops.
    if (this.#isClosed) throw new CodedError('history', 'the history is closed');
    try {
      this.#state?.expectLocked();
    } catch (error) {
      // An open file would keep a failed file system from being unmounted.
      void this.#worker.close();
      throw error;
    }
    const reply = await this.#worker.call({ method, argument }).catch((error: unknown) => {
      throw new CodedError('history', messageOf(error), { cause: error });
    });
    if (reply.kind === 'rejected')
      throw new RejectedDataError(new Error(reply.reason, withStack(reply.stack)));
    return reply.result as ResultOf<M>;
  }
}
