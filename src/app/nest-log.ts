import type { LoggerService } from '@nestjs/common';
import { CodedError, stackOf } from '../base/errors.ts';
import type { Logger } from '../base/logger.ts';

/** Forwards Nest's own log to ours, with routine messages at debug level. */
export class NestLog implements LoggerService {
  readonly #logger: Logger;

  constructor(logger: Logger) {
    this.#logger = logger.with({ component: 'nest' });
  }

  log(message: unknown): void {
    this.#logger.debug(String(message));
  }

  debug(message: unknown): void {
    this.#logger.debug(String(message));
  }

  verbose(message: unknown): void {
    this.#logger.debug(String(message));
  }

  warn(message: unknown): void {
    this.#logger.warn(String(message));
  }

  /** A `CodedError` is also thrown to `serve`, which logs it; this avoids logging it twice. */
  error(message: unknown): void {
    if (message instanceof CodedError) this.debug(message);
    else this.#logger.error(String(message), { stack: stackOf(message) });
  }

  fatal(message: unknown): void {
    this.#logger.error(String(message), { stack: stackOf(message) });
  }
}
