import { stackOf } from '../../base/errors.ts';
import type { Clock } from '../../base/clock.ts';
import type { Logger } from '../../base/logger.ts';
import { logWarning, redactedMessage } from '../../config/problem.ts';
import type { SavedUsers } from './saved-users.ts';
import {
  loadWebConfig,
  type LoadedWebConfig,
  usersOfInvalidFile,
  type WebConfig,
} from './web-config.ts';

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

/** A failed write leaves a file empty, for example on a full disk. */
const EMPTY_FILE = 'the file is empty; to disable authentication, write "basic_auth_users: {}"';

/**
 * The active web configuration. Requests and connections trigger a reload when a file has changed. Of an invalid change, only the
 * users apply, so that a mistake does not lock out senders of alerts.
 */
export class WebConfigFile {
  readonly #options: WebConfigFileOptions;
  readonly #wasEmptyAtStartup: boolean;
  #loaded: LoadedWebConfig;
  #error: string | undefined;
  #savedUsers: SavedUsers | undefined;
  #signature: string;
  #checkedAtMs: number;

  /** @throws ConfigError if the file is invalid, Error if it is unreadable */
  constructor(options: WebConfigFileOptions) {
    this.#options = options;
    const text = options.file === '' ? undefined : options.files.read(options.file);
    this.#wasEmptyAtStartup = text?.trim() === '';
    this.#loaded = text === undefined ? UNRESTRICTED : this.#load(text);
    this.#signature = this.#currentSignature();
    this.#checkedAtMs = options.clock.monotonic();
  }

  get current(): LoadedWebConfig {
    this.#check();
    return this.#loaded;
  }

  /** Why the last change was rejected, without secrets. Undefined if the file is in effect. */
  get error(): string | undefined {
    this.#check();
    return this.#error;
  }

  /** Makes a restart treat an empty file as the running server does. Call it before the server listens. */
  useSavedUsers(savedUsers: SavedUsers): void {
    const { file } = this.#options;
    const users = savedUsers.load(file);
    this.#savedUsers = savedUsers;
    if (this.#wasEmptyAtStartup && users.size > 0) {
      this.#setUsers(users);
      this.#reload();
    } else {
      savedUsers.save(file, this.#loaded.config.users);
    }
  }

  #check(): void {
    const nowMs = this.#options.clock.monotonic();
    if (this.#options.file === '' || nowMs - this.#checkedAtMs < CHECK_INTERVAL_MS) return;
    this.#checkedAtMs = nowMs;
    const signature = this.#currentSignature();
    if (signature === this.#signature) return;
    this.#signature = signature;
    this.#reload();
  }

  #reload(): void {
    const { file, files, logger } = this.#options;
    const { users } = this.#loaded.config;
    let text = '';
    try {
      text = files.read(file);
      if (text.trim() === '' && users.size > 0) throw new Error(EMPTY_FILE);
      const next = this.#load(text);
      if ((next.tls === undefined) !== (this.#loaded.tls === undefined))
        throw new Error('enabling or disabling TLS requires a restart');
      if (next.tls !== undefined && next.config.http2 !== this.#loaded.config.http2)
        logger.warn('changing http2 requires a restart', { file });
      if (next.config.users.size === 0 && users.size > 0)
        logger.warn('basic authentication is disabled: basic_auth_users has no users', { file });
      this.#loaded = next;
      this.#error = undefined;
      // The new configuration may refer to other files.
      this.#signature = this.#currentSignature();
      logger.info('Web configuration reloaded', { file });
    } catch (error) {
      this.#setUsers(usersOfInvalidFile(text, users));
      this.#error = redactedMessage(error);
      logger.error(
        'Failed to reload web configuration; keeping the previous one, apart from changed users',
        {
          file,
          err: this.#error,
          stack: stackOf(error),
        },
      );
    }
    this.#savedUsers?.save(file, this.#loaded.config.users);
  }

  #setUsers(users: WebConfig['users']): void {
    this.#loaded = { ...this.#loaded, config: { ...this.#loaded.config, users } };
  }

  #load(text: string): LoadedWebConfig {
    const { file, files, logger } = this.#options;
    return loadWebConfig({
      text,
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
