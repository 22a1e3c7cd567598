/** Fields of a log line. An Error is logged as its message, with a stack trace if it is a bug; a Secret as `<secret>`. */
export type LogFields = Readonly<Record<string, unknown>>;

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
