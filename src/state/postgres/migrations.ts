import type { Run } from './connection.ts';

/** Advisory lock that serializes migrations. The value is arbitrary, but must be the same in every release. */
const SCHEMA_LOCK = 7_276_240_093;

/** Table that records applied migrations. Shared state and history each have one. */
export type MigrationTable = 'step' | 'history_step';

/**
 * Returns a function that applies pending migrations. Safe when replicas start concurrently, and when a newer release has already
 * applied more.
 */
export function migrator(
  table: MigrationTable,
  steps: readonly string[],
): (run: Run) => Promise<void> {
  return async (run) => {
    if ((await appliedCount(run, table)) >= steps.length) return;
    // One call is one transaction, which holds the lock until it ends.
    await run(
      `SELECT pg_advisory_xact_lock(${SCHEMA_LOCK});${bootstrapSql(table)};${migrationSql(table, steps)}`,
    );
  };
}

async function appliedCount(run: Run, table: MigrationTable): Promise<number> {
  const [row] = await run(`SELECT to_regclass('tocsin.${table}') IS NOT NULL AS has_steps`);
  if (row?.['has_steps'] !== true) return 0;
  const [last] = await run(`SELECT coalesce(max(number), 0)::int AS number FROM tocsin.${table}`);
  return Number(last?.['number']);
}

/** Avoids `IF NOT EXISTS`, which needs the CREATE privilege even if the object exists. */
function bootstrapSql(table: MigrationTable): string {
  return `
DO $$ BEGIN
  IF to_regnamespace('tocsin') IS NULL THEN CREATE SCHEMA tocsin; END IF;
  IF NOT EXISTS (SELECT FROM pg_tables WHERE schemaname = 'tocsin' AND tablename = '${table}') THEN
    CREATE TABLE tocsin.${table}(number int PRIMARY KEY, at timestamptz NOT NULL DEFAULT now());
  END IF;
END $$`;
}

/** Each migration checks again under the lock, because another replica may have applied it meanwhile. */
function migrationSql(table: MigrationTable, steps: readonly string[]): string {
  return steps
    .map(
      (step, index) => `
DO $step$ BEGIN
  IF NOT EXISTS (SELECT FROM tocsin.${table} WHERE number = ${index + 1}) THEN
    ${step}
    INSERT INTO tocsin.${table}(number) VALUES (${index + 1});
  END IF;
END $step$;`,
    )
    .join('');
}
