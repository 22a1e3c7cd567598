import type { Marker } from './history-store.ts';

/** A stored flush, by column name. Times are Unix milliseconds. */
export interface FlushRow {
  readonly id: number;
  /** ID of the body row. It equals the original `id`, which changes each time the flush repeats. */
  readonly body: number;
  readonly at: number;
  readonly ended: number;
  readonly last: number;
  readonly repeats: number;
  readonly group_id: string;
  readonly receiver: string;
  readonly outcomes: string;
  readonly alike: string | null;
  readonly firing: number;
  readonly detail: string;
  readonly alerts: Uint8Array;
}

/**
 * One firing period of an alert. An open period is copied as ending at the source's last flush; a resend reopens it.
 */
export interface FiringRow {
  readonly id: number;
  readonly fingerprint: string;
  readonly starts: number;
  readonly ends: number;
  readonly labels: string;
  readonly annotations: string;
  readonly url: string;
}

/** A stored audit log entry. */
export interface AuditRow {
  readonly id: number;
  readonly at: number;
  readonly who: string;
  readonly action: string;
  readonly target: string;
  readonly detail: string;
}

/** Row types by table name. */
export interface HistoryRows {
  readonly firing: FiringRow;
  readonly flush: FlushRow;
  readonly audit: AuditRow;
}

/** Result of adding rows. */
export interface Added<Row> {
  /** Number of new rows. */
  readonly count: number;
  /** Rows whose ID belongs to a different row. */
  readonly rejected: readonly Row[];
}

/** Row-level access to a history for copying. Running replicas may write to it concurrently. */
export interface HistoryTables {
  /** Reads the next page, ordered by ID (firings: by start time). An empty page is the end. */
  read<Table extends keyof HistoryRows>(
    table: Table,
    after: HistoryRows[Table] | undefined,
  ): Promise<readonly HistoryRows[Table][]>;
  /** Inserts missing rows, and updates existing ones that have since ended or repeated. */
  add<Table extends keyof HistoryRows>(
    table: Table,
    rows: readonly HistoryRows[Table][],
  ): Promise<Added<HistoryRows[Table]>>;
  readMarkers(): Promise<readonly Marker[]>;
  /** An existing marker keeps the later of the two times. */
  addMarkers(markers: readonly Marker[]): Promise<void>;
  close(): Promise<void>;
}

/** Number of rows read, and of those that the target lacked. */
export interface Copied {
  readonly found: number;
  readonly copied: number;
}

/** Copies missing rows page by page. `onProgress` receives the type of row and the time reached. */
export async function copyHistory(
  from: HistoryTables,
  to: HistoryTables,
  onProgress: (what: 'audit' | 'alerts' | 'notifications', atMs: number) => void,
): Promise<Copied> {
  const all = { found: 0, copied: 0 };
  const copy = async <Table extends keyof HistoryRows>(
    table: Table,
    what: Parameters<typeof onProgress>[0],
    timeOf: (row: HistoryRows[Table]) => number,
  ): Promise<void> => {
    let rows = await from.read(table, undefined);
    for (let last = rows.at(-1); last !== undefined; last = rows.at(-1)) {
      all.found += rows.length;
      all.copied += await addAll(to, table, rows);
      onProgress(what, timeOf(last));
      rows = await from.read(table, last);
    }
  };
  // First, so that an interrupted copy does not show flushes without their gaps. Markers are not counted as entries.
  const markers = await from.readMarkers();
  if (markers.length > 0) await to.addMarkers(markers);
  await copy('audit', 'audit', ({ at }) => at);
  // Before flushes, which look up their alerts' labels in this table.
  await copy('firing', 'alerts', ({ starts }) => starts);
  await copy('flush', 'notifications', ({ last }) => last);
  return all;
}

/**
 * IDs define order and identity, but two replicas may have used one ID for different rows. A conflicting row moves to a
 * free ID by a deterministic probe, so that a repeated copy finds it again.
 */
async function addAll<Table extends keyof HistoryRows>(
  to: HistoryTables,
  table: Table,
  rows: readonly HistoryRows[Table][],
): Promise<number> {
  let { count, rejected } = await to.add(table, rows);
  for (let step = 1; rejected.length > 0; step *= 2) {
    const added = await to.add(
      table,
      rejected.map((row) => movedBy(row, step)),
    );
    count += added.count;
    rejected = added.rejected;
  }
  return count;
}

function movedBy<Row extends HistoryRows[keyof HistoryRows]>(row: Row, step: number): Row {
  const id = row.id + step;
  return 'body' in row ? { ...row, id, body: row.body + step } : { ...row, id };
}
