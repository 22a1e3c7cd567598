import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import type { Clock } from '../base/clock.ts';
import { CodedError, messageOf } from '../base/errors.ts';
import type { Logger } from '../base/logger.ts';
import { ALERTMANAGER_FILES } from './alertmanager-files.ts';
import {
  codeOf,
  expectWritable,
  IN_USE,
  isSetupError,
  OPEN_FAILED,
  prepareDirectory,
} from './directory-access.ts';
import { type DirectoryLock, lockDirectory, lockFile } from './directory-lock.ts';
import { hasFileLocks } from './sqlite/connection.ts';
import { filesOf } from './sqlite/database-files.ts';
import { lmdbStateFile, stateDirectory, stateFile } from './state-files.ts';

/**
 * Access to `--storage.path`. SQLite's calls block the event loop, so the disk is first used from the thread pool, which
 * shows that it responds and fills the page cache.
 */
export class DataDirectory {
  readonly path: string;
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #logger: Logger;
  #lock: DirectoryLock | undefined;
  #lockProblem: string;
  /** The result of the last probe of the file system. */
  #hasFileLocks = true;
  /** The error code of the last `acquire`. */
  #errorCode: string | undefined;
  #respondedAtMs: number;
  #isReadable = false;

  constructor(path: string, clock: Pick<Clock, 'monotonic'>, logger: Logger) {
    this.path = path;
    this.#clock = clock;
    this.#logger = logger;
    this.#respondedAtMs = clock.monotonic();
    this.#lockProblem = `the data directory ${path} is not locked`;
  }

  /** The monotonic time of the last read. */
  get respondedAtMs(): number {
    return this.#respondedAtMs;
  }

  /** Whether the last `acquire` has got a response to every read, even if it was an error. */
  get isReadable(): boolean {
    return this.#isReadable;
  }

  /** Whether the last `acquire` found the lock of another process. */
  get isInUse(): boolean {
    return this.#errorCode === IN_USE;
  }

  /** Whether the last `acquire` found a wrong path, owner or mode. */
  get isDenied(): boolean {
    return this.#errorCode === OPEN_FAILED;
  }

  /** No file in the directory may be written without the lock. @throws CodedError */
  expectLocked(): void {
    if (this.#lock === undefined) throw new CodedError('storage-unlocked', this.#lockProblem);
  }

  /**
   * Reads the state files to their end, and locks the directory that is now at the path.
   * @throws CodedError `IN_USE`, `OPEN_FAILED`, or another error if the disk fails
   */
  async acquire(): Promise<void> {
    try {
      if (this.isInUse) await this.expectFree();
      await this.#readAndLock();
      this.#errorCode = undefined;
    } catch (error) {
      this.#errorCode = codeOf(error);
      throw error;
    }
  }

  /** `problem` is what `expectLocked` reports from now on. */
  release(problem = this.#lockProblem): void {
    this.#lockProblem = problem;
    this.#lock?.release();
    this.#lock = undefined;
  }

  /**
   * Tests only the lock, so that waiting for another process neither reads its files nor writes to its directory.
   * @throws like `acquire`
   */
  async expectFree(): Promise<void> {
    const directory = stateDirectory(this.path);
    await expectWritable([lockFile(directory)]);
    lockDirectory(directory, { hasFileLocks: this.#hasFileLocks }).release();
  }

  async #readAndLock(): Promise<void> {
    const own = [...filesOf(stateFile(this.path)), lmdbStateFile(this.path)];
    const imported = Object.values(ALERTMANAGER_FILES).map((name) => join(this.path, name));
    this.#isReadable = false;
    let readError: CodedError | undefined;
    for (const file of [...own, ...imported]) readError ??= await this.#readThrough(file);
    this.#isReadable = true;
    try {
      await this.#lockDirectory(own);
    } catch (error) {
      this.release(messageOf(error));
      throw error;
    }
    if (readError !== undefined) throw readError;
  }

  /** Returns an I/O error. A wrong owner is reported by the code that uses the file. */
  async #readThrough(file: string): Promise<CodedError | undefined> {
    try {
      await new Promise<void>((resolve, reject) => {
        createReadStream(file, { start: 0 })
          .on('data', () => (this.#respondedAtMs = this.#clock.monotonic()))
          .on('error', reject)
          .on('close', resolve);
      });
      return undefined;
    } catch (error) {
      if (codeOf(error) === 'ENOENT' || isSetupError(error)) return undefined;
      return new CodedError('storage-read', `cannot read ${file}: ${messageOf(error)}`, {
        cause: error,
      });
    }
  }

  async #lockDirectory(files: readonly string[]): Promise<void> {
    const directory = stateDirectory(this.path);
    await prepareDirectory(directory);
    await expectWritable([lockFile(directory), ...files]);
    // A volume may have been mounted over the locked directory.
    this.release();
    const hadFileLocks = this.#hasFileLocks;
    this.#hasFileLocks = hasFileLocks(directory);
    if (hadFileLocks && !this.#hasFileLocks)
      this.#logger.warn(
        'the file system does not support file locks; make sure that no other process uses the data directory',
        { directory },
      );
    this.#lock = lockDirectory(directory, { hasFileLocks: this.#hasFileLocks });
  }
}
