/** A pending timer. Cancelling it twice, or after it fired, has no effect. */
export interface Timer {
  cancel(): void;
}

/**
 * Time source. `now` is wall time, for storage and for comparison with external timestamps;
 * `monotonic` measures elapsed time and never jumps.
 */
export abstract class Clock {
  /** Whole milliseconds since the Unix epoch. */
  abstract now(): number;
  /** Fractional milliseconds since an arbitrary origin. */
  abstract monotonic(): number;
  /** Calls `run` once after `delayMs`; never synchronously, even if the delay is 0 or less. */
  abstract after(delayMs: number, run: () => void): Timer;
}

/** Converts a monotonic time to wall time, using the current offset between the clocks. */
export function wallTimeOf(monotonicMs: number, clock: Clock): number {
  return Math.round(clock.now() - (clock.monotonic() - monotonicMs));
}

/** Resolves after `delayMs`, or as soon as `signal` aborts. Check the signal to tell which. */
export function sleep(clock: Clock, delayMs: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const finish = (): void => {
      timer.cancel();
      signal.removeEventListener('abort', finish);
      resolve();
    };
    const timer = clock.after(delayMs, finish);
    signal.addEventListener('abort', finish, { once: true });
  });
}

/** Whether `work` resolves or rejects within `timeoutMs`. It continues afterwards, and its outcome is ignored. */
export function settlesWithin(
  clock: Clock,
  timeoutMs: number,
  work: Promise<unknown>,
): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = clock.after(timeoutMs, () => resolve(false));
    const settled = (): void => {
      timer.cancel();
      resolve(true);
    };
    work.then(settled, settled);
  });
}

/** Resolves after the callbacks that are already due. */
export function nextTurn(clock: Clock): Promise<void> {
  return new Promise((resolve) => clock.after(0, resolve));
}
