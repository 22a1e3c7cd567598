import { Counter, Gauge, type Registry } from '@prometheus-io/client';
import { RejectedDataError } from '../write-errors.ts';
import type { SharedDatabase } from './shared-database.ts';
import type { SharedState } from './shared-state.ts';

/** Adds metrics for writes and errors. */
export function countedDatabase(database: SharedDatabase, registry: Registry): SharedDatabase {
  const registers = [registry];
  const written = new Counter({
    name: 'tocsin_database_records_written_total',
    help: 'Number of silences, notifications and acknowledgements that this replica has written to the database.',
    registers,
  });
  const errors = new Counter({
    name: 'tocsin_database_errors_total',
    help: 'Number of requests to the database that failed.',
    registers,
  });
  const rejected = new Counter({
    name: 'tocsin_database_records_rejected_total',
    help: 'Number of times a record was not written because the database rejected its contents.',
    registers,
  });
  const counted = async <T>(request: Promise<T>, records = 0): Promise<T> => {
    try {
      const result = await request;
      written.inc(records);
      return result;
    } catch (error) {
      errors.inc();
      // A rejected batch is bisected, so only a single record identifies the cause.
      if (error instanceof RejectedDataError && records === 1) rejected.inc();
      throw error;
    }
  };
  return {
    write: (write) => counted(database.write(write), write.records.length),
    read: (since, after) => counted(database.read(since, after)),
    readFromAnyServer: () => counted(database.readFromAnyServer()),
    replicas: () => counted(database.replicas()),
    key: () => counted(database.key()),
    sweep: () => counted(database.sweep()),
    leave: (name) => counted(database.leave(name)),
    close: () => database.close(),
  };
}

export function registerDatabaseMetrics(
  state: Pick<SharedState, 'status'>,
  registry: Registry,
): void {
  new Gauge({
    name: 'tocsin_database_up',
    help: 'Whether the shared database is reachable and accepts writes.',
    registers: [registry],
    collect() {
      this.set(state.status.kind === 'ready' ? 1 : 0);
    },
  });
}
