import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { type Call, STATEMENTS } from './statements.ts';

/** Carries out calls on a database; transactions are the caller's. */
export class Calls {
  readonly #db: DatabaseSync;
  readonly #prepared = new Map<Call[0], StatementSync>();

  constructor(db: DatabaseSync) {
    this.#db = db;
    // What undoes a single statement would go to a temporary file, for which a container may have no place.
    db.exec('PRAGMA temp_store = MEMORY');
  }

  run([name, ...values]: Call): void {
    // Before it replaces a row of a table with triggers SQLite copies its page, whether or not there is such a row.
    if (name === 'alert' && this.#statement('alertIfNew').run(...values).changes > 0) return;
    this.#statement(name).run(...values);
  }

  #statement(name: Call[0]): StatementSync {
    let statement = this.#prepared.get(name);
    if (statement === undefined) {
      statement = this.#db.prepare(STATEMENTS[name]);
      this.#prepared.set(name, statement);
    }
    return statement;
  }
}
