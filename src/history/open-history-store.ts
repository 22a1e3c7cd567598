import { randomUUID } from 'node:crypto';
import type { Clock } from '../base/clock.ts';
import type { Flags } from '../base/flags/flags.ts';
import type { Logger } from '../base/logger.ts';
import type { DiskStorage } from '../state/open-storage.ts';
import type { DatabaseAddress } from '../state/postgres/database-url.ts';
import type { HistoryLimits, HistoryStore } from './history-store.ts';
import { historyFile, SqliteHistory } from './sqlite/sqlite-history.ts';

const MIB = 1024 * 1024;

interface Dependencies {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly storage: Pick<DiskStorage, 'expectLocked' | 'usedBytes'>;
}

export function historyLimitsOf(flags: Flags): HistoryLimits {
  return {
    retentionMs: flags.historyRetentionMs,
    maxBytes: flags.historyMaxSizeMib * MIB,
    maxFlushes: flags.historyMaxFlushes,
  };
}

/** The history in the shared database if there is one, else on the local disk. Connects on first use. */
export async function openHistoryStore(
  flags: Flags,
  database: DatabaseAddress | undefined,
  { clock, logger: parentLogger, storage }: Dependencies,
): Promise<HistoryStore> {
  const limits = historyLimitsOf(flags);
  const logger = parentLogger.with({ component: 'history' });
  if (database === undefined)
    return new SqliteHistory({ path: historyFile(flags.storagePath), limits }, logger, storage);
  // Most installations never load the PostgreSQL client.
  const { PostgresHistory } = await import('./postgres/postgres-history.ts');
  return new PostgresHistory(database, { limits, clock, logger, process: randomUUID() });
}
