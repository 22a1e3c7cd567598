import type { LogFields, Logger, LogLevel } from '../../../src/base/logger.ts';
import type { Records } from '../../../src/cluster/records/records.ts';
import { SILENCE_KIND } from '../../../src/muting/silences/silence-kind.ts';
import { NOTIFICATION_KIND } from '../../../src/notify/log/notification-kind.ts';
import type {
  LogRecord,
  RecordJournal,
  SilenceRecord,
} from '../../../src/state/records/records.ts';
import { intercept } from './intercept.ts';

/** Receives a replica's internal events. */
export interface ReplicaObserver {
  /** A notification log entry took effect. */
  logged(record: LogRecord): void;
  /** A silence took effect. */
  silenced(record: SilenceRecord): void;
  line(level: LogLevel, message: string, fields: LogFields): void;
}

/** Reports records when they are handed to the journals, which is when they take effect. */
export function observeJournals(records: Records, observer: ReplicaObserver): void {
  observe(records.journal(NOTIFICATION_KIND), (record) => observer.logged(record));
  observe(records.journal(SILENCE_KIND), (record) => observer.silenced(record));
}

function observe<T, Id>(journal: RecordJournal<T, Id>, report: (record: T) => void): void {
  intercept(journal, ['save', 'keep'], ({ save, keep }) => ({
    save: (records) => {
      for (const record of records) report(record);
      return save(records);
    },
    keep: (record) => {
      report(record);
      keep(record);
    },
  }));
}

/** Forwards warnings and errors to the observer; with `verbose`, all levels. */
export class ObservedLogger implements Logger {
  readonly debugEnabled: boolean;
  readonly #observer: ReplicaObserver;
  readonly #fields: LogFields;

  constructor(observer: ReplicaObserver, verbose: boolean, fields: LogFields = {}) {
    this.#observer = observer;
    this.debugEnabled = verbose;
    this.#fields = fields;
  }

  debug(message: string, fields?: LogFields): void {
    if (this.debugEnabled) this.#line('debug', message, fields);
  }

  info(message: string, fields?: LogFields): void {
    if (this.debugEnabled) this.#line('info', message, fields);
  }

  warn(message: string, fields?: LogFields): void {
    this.#line('warn', message, fields);
  }

  error(message: string, fields?: LogFields): void {
    this.#line('error', message, fields);
  }

  with(fields: LogFields): Logger {
    return new ObservedLogger(this.#observer, this.debugEnabled, { ...this.#fields, ...fields });
  }

  #line(level: LogLevel, message: string, fields: LogFields = {}): void {
    this.#observer.line(level, message, { ...this.#fields, ...fields });
  }
}
