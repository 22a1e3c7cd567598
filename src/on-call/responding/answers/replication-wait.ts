import type { Clock } from '../../../base/clock.ts';

/** Two seconds in total, because a person is waiting. */
const WAITS_MS = [250, 750, 1000];

/** Repeats `read` while this replica lacks a change that another one has made. Returns the last result. */
export async function awaitReplication<T>(
  clock: Clock,
  read: () => T | Promise<T>,
  isCurrent: (result: T) => boolean,
): Promise<T> {
  let result = await read();
  for (const waitMs of WAITS_MS) {
    if (isCurrent(result)) break;
    await new Promise<void>((resolve) => clock.after(waitMs, resolve));
    result = await read();
  }
  return result;
}
