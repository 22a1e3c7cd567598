import { summarizeError } from './errors.ts';

/** Fields of a log line. Pass a caught error itself as `err`. A Secret is logged as `<secret>`. */
export type LogFields = Readonly<Record<string, unknown>>;

/** Replaces an error in `err` with its message, and adds `stack` if the error is unexpected. */
export function expandError(fields: LogFields): LogFields {
  if (typeof fields['err'] !== 'object') return fields;
  const { message, ...rest } = summarizeError(fields['err']);
  return { ...fields, err: message, ...rest };
}

/** The levels of `--log.level`. */
export type LogLevel = 'debug' | 'info' | 'warn' | 'error';

/** Structured logger: one line per event, with a constant message and variable data in fields. */
export abstract class Logger {
  abstract debug(message: string, fields?: LogFields): void;
  abstract info(message: string, fields?: LogFields): void;
  abstract warn(message: string, fields?: LogFields): void;
  abstract error(message: string, fields?: LogFields): void;
  /** Lets callers skip computing expensive debug fields. */
  abstract readonly debugEnabled: boolean;
  /** A logger that adds `fields` to each of its lines. */
  abstract with(fields: LogFields): Logger;
}
