import { DAY_MS } from '../../../src/base/duration.ts';
import type { HistoryEvent } from '../../../src/history/history-event.ts';
import type {
  AuditQuery,
  Deletion,
  FiringQuery,
  FlushQuery,
  HistoryLimits,
  HistoryStore,
  Page,
} from '../../../src/history/history-store.ts';
import { sumDeletions } from '../../../src/history/pruning.ts';
import type { Engine, TestStore } from '../../../src/history/testing/engines.ts';
import {
  EVERY_AUDIT,
  EVERY_FIRING,
  EVERY_FLUSH,
  parts,
} from '../../../src/history/testing/events.ts';

/** A recent time, because events older than the retention period are deleted immediately. */
export const t = Date.now() - DAY_MS;

const LIMITS = { retentionMs: 30 * DAY_MS, maxBytes: 2 ** 30, maxFlushes: 10_000 };

export async function allPages<Row, Cursor>(
  fetchPage: (before: Cursor | undefined) => Promise<Page<Row, Cursor>>,
): Promise<readonly Row[]> {
  const rows: Row[] = [];
  let before: Cursor | undefined;
  do {
    const page = await fetchPage(before);
    rows.push(...page.rows);
    before = page.next;
  } while (before !== undefined);
  return rows;
}

/** The store of the current test, with shorthands for writing and querying it. */
export class StoreUnderTest {
  readonly #open: Engine;
  #opened: TestStore | undefined;
  #deleted: Deletion[] = [];

  constructor(open: Engine) {
    this.#open = open;
  }

  get store(): HistoryStore {
    return this.#current.store;
  }

  /** The reported deletions, by kind and limit. */
  get deleted(): Readonly<Record<string, number>> {
    const sums = sumDeletions(this.#deleted);
    return Object.fromEntries(sums.map(({ kind, limit, count }) => [`${kind} ${limit}`, count]));
  }

  get #current(): TestStore {
    if (this.#opened === undefined) throw new Error('the store has not been created');
    return this.#opened;
  }

  async create(limits: Partial<HistoryLimits> = {}): Promise<void> {
    this.#deleted = [];
    this.#opened = await this.#open({ ...LIMITS, ...limits });
  }

  async remove(): Promise<void> {
    await this.store.close();
    await this.#current.remove();
  }

  async recreate(limits: Partial<HistoryLimits>): Promise<void> {
    await this.remove();
    await this.create(limits);
  }

  async reopen(): Promise<void> {
    const current = this.#current;
    current.store = await current.reopen();
  }

  async append(...events: readonly HistoryEvent[]): Promise<void> {
    for (const part of parts(events))
      this.#deleted.push(...((await this.store.append([part])).deleted ?? []));
  }

  async groups(query: Partial<FlushQuery> = {}): Promise<readonly string[]> {
    const rows = await allPages((before?: number) =>
      this.store.flushes({ ...EVERY_FLUSH, ...query, ...(before !== undefined && { before }) }),
    );
    return rows.map(({ groupId }) => groupId);
  }

  async firings(query: Partial<FiringQuery> = {}): Promise<readonly unknown[]> {
    const rows = await allPages((before?: string) =>
      this.store.firings({ ...EVERY_FIRING, ...query, ...(before !== undefined && { before }) }),
    );
    return rows.map(({ labels, startsMs, endsMs }) => [
      (JSON.parse(labels) as { alertname: string }).alertname,
      startsMs - t,
      endsMs === undefined ? undefined : endsMs - t,
    ]);
  }

  async actions(query: Partial<AuditQuery> = {}): Promise<readonly string[]> {
    const rows = await allPages((before?: number) =>
      this.store.audit({ ...EVERY_AUDIT, ...query, ...(before !== undefined && { before }) }),
    );
    return rows.map(({ action }) => action);
  }
}
