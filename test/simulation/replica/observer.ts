import type { LogFields, Logger, LogLevel } from '../../../src/base/logger.ts';
import type { Records } from '../../../src/cluster/records/records.ts';
import { NOTIFICATION_KIND } from '../../../src/notify/log/notification-kind.ts';
import type { LogRecord } from '../../../src/state/records/records.ts';
import { intercept } from './intercept.ts';

/** Adds an event of a replica to the timeline. The oracle never reads it. */
export type Observer = (action: string, details: string) => void;

/** Reports notification log entries when they are handed to the journal, which is when they take effect. */
export function observeLog(records: Records, observer: Observer): void {
  const report = ({ receiver, groupKey, timestampNs, firing, resolved }: LogRecord): void =>
    observer(
      'log',
      `${receiver.groupName}/${receiver.index} ${groupKey} at ${timestampNs}: ${firing.length} firing, ${resolved.length} resolved`,
    );
  intercept(records.journal(NOTIFICATION_KIND), ['save', 'defer'], ({ save, defer }) => ({
    save: (entries) => {
      entries.forEach(report);
      return save(entries);
    },
    defer: (entry) => {
      report(entry);
      defer(entry);
    },
  }));
}

/** Forwards warnings and errors to the observer; with `verbose`, all levels. */
export class ObservedLogger implements Logger {
  readonly debugEnabled: boolean;
  readonly #observer: Observer;
  readonly #fields: LogFields;

  constructor(observer: Observer, verbose: boolean, fields: LogFields = {}) {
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
    this.#observer(level, `${message} ${JSON.stringify({ ...this.#fields, ...fields }, plain)}`);
  }
}

function plain(_key: string, value: unknown): unknown {
  return value instanceof Error ? value.message : value;
}
