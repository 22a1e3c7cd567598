import { stackOf } from '../../base/errors.ts';
import type { Clock } from '../../base/clock.ts';
import type { Logger } from '../../base/logger.ts';
import { logWarning, redactedMessage } from '../../config/problem.ts';
import { loadWebConfig, type LoadedWebConfig } from './web-config.ts';

/** Minimum time between checks for changed files. */
const CHECK_INTERVAL_MS = 250;

/** Synchronous, because the files are small and checked at most a few times per second. */
export interface WebFiles {
  /** @throws the file system error */
  read(path: string): string;
  /** Changes when the file does. Empty if the file does not exist. */
  signature(path: string): string;
}

export interface WebConfigFileOptions {
  /** Empty disables TLS and authentication. */
  readonly file: string;
  readonly files: WebFiles;
  readonly clock: Pick<Clock, 'monotonic'>;
  readonly logger: Logger;
}

const UNRESTRICTED: LoadedWebConfig = {
  config: {
    tls: undefined,
    http2: false,
    headers: new Map(),
    rateLimit: undefined,
    users: new Map(),
  },
  tls: undefined,
  files: [],
};

/**
 * The active web configuration. Requests and connections trigger a reload when a file has changed. An invalid change
 * is logged and ignored, so that a mistake does not lock out senders of alerts.
 */
export class WebConfigFile {
  readonly #options: WebConfigFileOptions;
  #loaded: LoadedWebConfig;
  #signature: string;
  #checkedAtMs: number;

  /** @throws ConfigError if the file is invalid, Error if it is unreadable */
  constructor(options: WebConfigFileOptions) {
    this.#options = options;
    this.#loaded = options.file === '' ? UNRESTRICTED : this.#load();
    this.#signature = this.#currentSignature();
    this.#checkedAtMs = options.clock.monotonic();
  }

  get current(): LoadedWebConfig {
    if (this.#options.file === '') return UNRESTRICTED;
    const nowMs = this.#options.clock.monotonic();
    if (nowMs - this.#checkedAtMs < CHECK_INTERVAL_MS) return this.#loaded;
    this.#checkedAtMs = nowMs;
    const signature = this.#currentSignature();
    if (signature !== this.#signature) {
      this.#signature = signature;
      this.#reload();
    }
    return this.#loaded;
  }

  #reload(): void {
    const { file, logger } = this.#options;
    try {
      const next = this.#load();
      if ((next.tls === undefined) !== (this.#loaded.tls === undefined))
        throw new Error('enabling or disabling TLS requires a restart');
      if (next.tls !== undefined && next.config.http2 !== this.#loaded.config.http2)
        logger.warn('changing http2 requires a restart', { file });
      if (next.config.users.size === 0 && this.#loaded.config.users.size > 0)
        logger.warn('basic authentication is disabled: basic_auth_users has no users', { file });
      this.#loaded = next;
      // The new configuration may refer to other files.
      this.#signature = this.#currentSignature();
      logger.info('Web configuration reloaded', { file });
    } catch (error) {
      logger.error('Failed to reload web configuration; keeping the previous one', {
        file,
        err: redactedMessage(error),
        stack: stackOf(error),
      });
    }
  }

  #load(): LoadedWebConfig {
    const { file, files, logger } = this.#options;
    return loadWebConfig({
      text: files.read(file),
      file,
      read: (path) => files.read(path),
      onWarning: (warning) => logWarning(logger, warning),
    });
  }

  #currentSignature(): string {
    const { file, files } = this.#options;
    if (file === '') return '';
    return [file, ...this.#loaded.files].map((path) => files.signature(path)).join('\n');
  }
}
