import { randomUUID } from 'node:crypto';
import type { Registry } from '@prometheus-io/client';
import type { Clock } from '../base/clock.ts';
import type { Logger } from '../base/logger.ts';
import { History } from '../history/history.ts';
import type { HistoryLimits, HistoryStore } from '../history/history-store.ts';
import { HistoryMetrics } from '../history/history.metrics.ts';
import { SqliteHistory, historyFile } from '../history/sqlite/sqlite-history.ts';
import type { Options } from './options.ts';

const MIB = 1024 * 1024;

interface Parts {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly registry: Registry;
}

/**
 * History and audit, in the database that replicas share or beside the other state. Nothing is opened before there is something to
 * note, or a question.
 */
export async function createHistory(
  options: Options,
  { clock, logger, registry }: Parts,
): Promise<History> {
  const limits = {
    retentionMs: options.historyRetentionMs,
    maxBytes: options.historyMaxSizeMib * MIB,
    maxFlushes: options.historyMaxFlushes,
  };
  const own = logger.with({ component: 'history' });
  const store = await openStore(options, limits, { clock, logger: own });
  return new History({ store, limits, clock, logger: own, metrics: new HistoryMetrics(registry) });
}

async function openStore(
  { database, storagePath }: Options,
  limits: HistoryLimits,
  { clock, logger }: Pick<Parts, 'clock' | 'logger'>,
): Promise<HistoryStore> {
  if (database === undefined)
    return new SqliteHistory({ path: historyFile(storagePath), limits }, logger);
  // Its client is loaded by those who need it.
  const { PostgresHistory } = await import('../history/postgres/postgres-history.ts');
  return new PostgresHistory(database.address, { limits, clock, process: randomUUID() });
}
