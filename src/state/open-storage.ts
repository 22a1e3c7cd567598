import { createReadStream } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Clock, Timer } from '../base/clock.ts';
import { CodedError } from '../base/errors.ts';
import { ReplacedFile } from '../base/node/replaced-file.ts';
import { touch, WRITE_FAILED } from './directory-access.ts';
import {
  openState,
  type OpenStateOptions,
  READ_FAILED,
  stateFile,
  storeFiles,
  unsavedState,
} from './open-state.ts';
import type { Storage } from './storage.ts';

/** How long startup waits for one disk operation. Generous, because giving up means running without the stored silences. */
export const DISK_TIMEOUT_MS = 15_000;

/**
 * Opens the server's disk. If it hangs or cannot be read, the server runs from memory.
 * @throws CodedError if the directory is in use, belongs to another user, or was written by a later release
 */
export async function openStorage(options: OpenStateOptions): Promise<Storage> {
  const { directory, clock } = options;
  const { isResponsive, finished } = probe(directory, clock);
  if (!(await isResponsive)) {
    const reason = `the data directory ${directory} did not respond for ${DISK_TIMEOUT_MS / 1000}s at startup`;
    return withoutDisk(reason, options, finished);
  }
  try {
    return {
      ...openState(options),
      directory,
      file: (name) => new ReplacedFile(join(directory, 'tocsin', name)),
    };
  } catch (error) {
    if (!(error instanceof CodedError) || error.code !== READ_FAILED) throw error;
    return withoutDisk(error.message, options);
  }
}

/**
 * Never writes, even if the disk recovers: new rows would overwrite stored alerts that this process has not loaded.
 * Closing waits for `blocked`, so that shutdown knows of a thread that would block the exit.
 */
function withoutDisk(
  reason: string,
  { logger, metrics }: OpenStateOptions,
  blocked = Promise.resolve(),
): Storage {
  const message = `${reason}; restart Tocsin when the disk has recovered`;
  logger.error('failed to load the stored state; starting without it', { err: message });
  const { opening, store } = unsavedState(message, metrics);
  return {
    opening,
    store: { commit: (pages) => store.commit(pages), close: () => blocked },
    directory: undefined,
    file: () => ({
      read: () => undefined,
      write: () => Promise.reject(new CodedError(WRITE_FAILED, message)),
    }),
  };
}

/** SQLite's calls block the event loop, so the disk is first used from the thread pool, which also fills the page cache. */
function probe(
  directory: string,
  clock: Clock,
): { isResponsive: Promise<boolean>; finished: Promise<void> } {
  const result = Promise.withResolvers<boolean>();
  let timer: Timer | undefined;
  const restartTimer = (): void => {
    timer?.cancel();
    timer = clock.after(DISK_TIMEOUT_MS, () => result.resolve(false));
  };
  const use = async (): Promise<void> => {
    await touch(dirname(stateFile(directory)));
    for (const file of storeFiles(directory)) await readThrough(file, restartTimer);
    timer?.cancel();
    result.resolve(true);
  };
  restartTimer();
  return { isResponsive: result.promise, finished: use() };
}

/** An error is a response too. */
function readThrough(file: string, onProgress: () => void): Promise<void> {
  return new Promise((resolve) => {
    createReadStream(file)
      .on('data', onProgress)
      .on('error', () => undefined)
      .on('close', resolve);
  });
}
