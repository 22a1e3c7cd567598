import type { Clock } from '../../base/clock.ts';
import type { Logger } from '../../base/logger.ts';
import { Connection, isDataError, type Run } from '../../state/postgres/connection.ts';
import type { DatabaseAddress } from '../../state/postgres/database-url.ts';
import { migrator } from '../../state/postgres/migrations.ts';
import { RejectedDataError } from '../../state/write-errors.ts';
import { firstIdOf, floorIdOf, floorSql } from '../entry-id.ts';
import { clampTime } from '../firing-cursor.ts';
import { type HistoryEvent, PRUNED_KEY } from '../history-event.ts';
import type {
  AlertFlush,
  AlertFlushQuery,
  Appended,
  AuditQuery,
  Deletion,
  FiringQuery,
  FlushQuery,
  HistoryLimits,
  HistorySize,
  HistoryStore,
  Marker,
  NotificationQuery,
  NotificationSeries,
  RecordedAudit,
  RecordedFiring,
  RecordedFlush,
  RouteQuery,
  Page,
} from '../history-store.ts';
import { prunedOf, sumDeletions } from '../pruning.ts';
import { findAlertFlushes } from './alert-flushes.ts';
import { findFirings } from './firings.ts';
import { findFlushes } from './flushes.ts';
import { IndexBuilder } from './index-builder.ts';
import { insertEvents, replaceNul } from './insert-events.ts';
import { selectMarkers, selectRoutes } from './markers.ts';
import { findNotifications } from './notifications.ts';
import { prune } from './pruning.ts';
import { MIGRATIONS } from './schema.ts';

/** How long one query may hold the read connection before it returns a partial page. */
const SLICE_MS = 500;

const UNTRANSLATABLE_CHARACTER = '22P05';

/** Serializes writers, so that IDs become visible in order, and advances the sequence to `firstIdOf(now)`. */
const LOCK = `
WITH history AS MATERIALIZED (
  SELECT *, floor(1000 * extract(epoch FROM now()))::bigint AS now FROM tocsin.history FOR UPDATE)
SELECT *, setval('tocsin.history_id', greatest(nextval('tocsin.history_id'), ${firstIdOf(1)} * now)) FROM history`;

/** $4 to $6: filters, null if unused; $8: see `floorIdOf`. */
const AUDIT = `
SELECT id, at, who, action, target, detail FROM tocsin.audit
WHERE id < $1::bigint AND id >= ${floorSql('tocsin.audit', '$8::bigint', 'at >= $2::bigint')}
  AND at >= $2::bigint AND at <= $3::bigint
  AND ($4::text IS NULL OR who = $4) AND ($5::text IS NULL OR target = $5) AND ($6::text[] IS NULL OR action = ANY($6))
ORDER BY id DESC LIMIT $7`;

const SIZE = `
SELECT flushes, bytes, (SELECT at FROM tocsin.flush ORDER BY id LIMIT 1) AS oldest, m.at, m.detail
FROM tocsin.history LEFT JOIN tocsin.marker m ON m.key = '${PRUNED_KEY}'`;

/** Options of {@link PostgresHistory}. */
export interface PostgresHistoryOptions {
  readonly limits: HistoryLimits;
  /** Unique name of this process. */
  readonly process: string;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly logger: Logger;
}

/**
 * History shared by all replicas. Every replica reports every alert, and the SQL merges their reports. It has its own
 * read and write connections, so it never delays notifications.
 */
export class PostgresHistory implements HistoryStore {
  readonly #limits: HistoryLimits;
  readonly #process: string;
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #writing: Connection;
  readonly #reading: Connection;
  readonly #indexes: IndexBuilder;
  /** The database's write counter after this process last wrote. */
  #writes = 0;

  constructor(
    address: DatabaseAddress,
    { limits, process, clock, logger }: PostgresHistoryOptions,
  ) {
    this.#limits = limits;
    this.#process = process;
    this.#clock = clock;
    const migrate = migrator('history_step', MIGRATIONS);
    this.#writing = new Connection(address, migrate);
    this.#reading = new Connection(address, migrate);
    this.#indexes = new IndexBuilder(address, this.#writing, clock, logger);
  }

  /** `isNew` is also set if the database was restored to an earlier state. */
  async append(parts: Iterable<readonly HistoryEvent[]>): Promise<Appended> {
    const { writes, deleted } = await this.#write(parts).catch((error: unknown) => {
      throw isDataError(error) ? new RejectedDataError(error) : error;
    });
    const isNew = writes === 0 || writes < this.#writes;
    this.#writes = writes + 1;
    this.#indexes.startIfDue();
    return { isNew, deleted: sumDeletions(deleted) };
  }

  /** `writes` is the number of earlier writes. */
  #write(
    parts: Iterable<readonly HistoryEvent[]>,
  ): Promise<{ readonly writes: number; readonly deleted: readonly Deletion[] }> {
    return this.#writing.transaction(async (run) => {
      const [row] = await run(LOCK);
      const number = (name: string): number => Number(row?.[name]);
      const usage = { nowMs: number('now'), flushes: number('flushes'), bytes: number('bytes') };
      const grown = { flushes: 0, bytes: 0 };
      let count = 0;
      for (const events of parts) {
        const { flushes, bytes } = await insertEvents(run, events, this.#process);
        grown.flushes += flushes;
        grown.bytes += bytes;
        count += events.length;
      }
      const deleted = await prune(run, this.#limits, usage, { count, grown });
      return { writes: number('writes'), deleted };
    });
  }

  flushes(query: FlushQuery): Promise<Page<RecordedFlush>> {
    return this.#search((run) => {
      const endMs = this.#clock.monotonic() + SLICE_MS;
      return findFlushes(run, query, () => this.#clock.monotonic() > endMs);
    });
  }

  alertFlushes(query: AlertFlushQuery): Promise<readonly AlertFlush[]> {
    return this.#reading.transaction((run) => findAlertFlushes(run, query));
  }

  notifications(query: NotificationQuery): Promise<Page<NotificationSeries>> {
    return this.#reading.transaction((run) => findNotifications(run, query));
  }

  markers(fromMs: number): Promise<readonly Marker[]> {
    return selectMarkers(this.#reading, fromMs);
  }

  routes(query: RouteQuery): Promise<readonly Marker[]> {
    return selectRoutes(this.#reading, query);
  }

  firings(query: FiringQuery): Promise<Page<RecordedFiring, string>> {
    return this.#search((run) => findFirings(run, query));
  }

  audit(query: AuditQuery): Promise<Page<RecordedAudit>> {
    return this.#search((run) => findAudit(run, query));
  }

  async size(): Promise<HistorySize> {
    const [row] = await this.#reading.run(SIZE);
    const { oldest, at, detail } = row ?? {};
    return {
      flushes: Number(row?.['flushes']),
      oldestAtMs: typeof oldest === 'string' ? Number(oldest) : undefined,
      bytes: Number(row?.['bytes']),
      ...(typeof detail === 'string' && { pruned: prunedOf({ atMs: Number(at), detail }) }),
    };
  }

  async close(): Promise<void> {
    this.#indexes.close();
    await Promise.all([this.#writing.close(), this.#reading.close()]);
  }

  /** Search terms get the same NUL replacement as stored text. A term outside the database's encoding matches nothing. */
  async #search<Row, Cursor>(
    find: (run: Run) => Promise<Page<Row, Cursor>>,
  ): Promise<Page<Row, Cursor>> {
    try {
      return await this.#reading.transaction((run) =>
        find((text, values) => run(text, values?.map(withoutNul))),
      );
    } catch (error) {
      if ((error as { code?: unknown }).code !== UNTRANSLATABLE_CHARACTER) throw error;
      return { rows: [], next: undefined };
    }
  }
}

function withoutNul(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNul);
  return typeof value === 'string' ? replaceNul(value) : value;
}

async function findAudit(run: Run, query: AuditQuery): Promise<Page<RecordedAudit>> {
  const { fromMs, toMs, by, actions, target, before, limit } = query;
  const values = [before ?? Number.MAX_SAFE_INTEGER, clampTime(fromMs), clampTime(toMs)];
  const found = await run(AUDIT, [...values, by, target, actions, limit, floorIdOf(fromMs)]);
  const rows = found.map((row) => ({
    id: Number(row['id']),
    atMs: Number(row['at']),
    by: String(row['who']),
    action: String(row['action']),
    target: String(row['target']),
    detail: String(row['detail']),
  }));
  return { rows, next: rows.length === limit ? rows.at(-1)?.id : undefined };
}
