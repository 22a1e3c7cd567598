import type { Clock } from './clock.ts';
import { messageOf } from './errors.ts';

/** A long computation that can be paused at each `yield`. */
export type Steps<T> = Generator<undefined, T, undefined>;

/** How long jobs run before yielding to the event loop. */
const SLICE_MS = 5;

/**
 * Runs long computations in time slices, so that requests, timers and notifications are handled in
 * between. All jobs share each slice: ten jobs block the event loop no longer than one.
 */
export class TimeSlices {
  readonly #clock: Clock;
  readonly #waiting: (() => void)[] = [];
  #deadlineMs = 0;
  #isRunning = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Starts synchronously if no other job is running. Rejects if the job throws. */
  run<T>(steps: Steps<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const resume = (): void => {
        try {
          do {
            const step = steps.next();
            if (step.done === true) {
              resolve(step.value);
              return;
            }
          } while (this.#clock.monotonic() < this.#deadlineMs);
        } catch (error) {
          reject(error instanceof Error ? error : new Error(messageOf(error)));
          return;
        }
        this.#waiting.push(resume);
      };
      this.#waiting.push(resume);
      if (!this.#isRunning) this.#slice();
    });
  }

  #slice(): void {
    this.#isRunning = true;
    this.#clock.after(0, () => {
      if (this.#waiting.length === 0) this.#isRunning = false;
      else this.#slice();
    });
    this.#deadlineMs = this.#clock.monotonic() + SLICE_MS;
    do this.#waiting.shift()?.();
    while (this.#waiting.length > 0 && this.#clock.monotonic() < this.#deadlineMs);
  }
}

/** Runs all steps without pausing. */
export function finish<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** Abandons a computation before its next step once `isCanceled` is true, and then returns undefined. */
export function* cancelable<T>(steps: Steps<T>, isCanceled: () => boolean): Steps<T | undefined> {
  while (!isCanceled()) {
    const step = steps.next();
    if (step.done === true) return step.value;
    yield;
  }
  return undefined;
}

/** Lets several jobs wait for one computation. Each advances it while it waits, so none is idle. */
export function sharedSteps<T>(steps: Steps<T>): () => Steps<T> {
  let outcome: { readonly value: T } | { readonly error: unknown } | undefined;
  return function* () {
    while (outcome === undefined) {
      try {
        const step = steps.next();
        if (step.done === true) outcome = { value: step.value };
      } catch (error) {
        outcome = { error };
      }
      if (outcome === undefined) yield;
    }
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  };
}

/** Items processed between yields; each may take a few microseconds. */
const ITEMS_PER_STEP = 16;

/** An interruptible `forEach`. Changes made to `items` during a pause are visible. */
export function* forEachInSteps<T>(
  items: Iterable<T>,
  each: (item: T, index: number) => void,
): Steps<void> {
  let index = 0;
  for (const item of items) {
    each(item, index++);
    if (index % ITEMS_PER_STEP === 0) yield;
  }
  // Otherwise a loop over many short lists would never pause.
  if (index % ITEMS_PER_STEP > 0) yield;
}

/** An interruptible `map`. */
export function* mapInSteps<T, U>(items: Iterable<T>, map: (item: T) => U): Steps<U[]> {
  const mapped: U[] = [];
  yield* forEachInSteps(items, (item) => mapped.push(map(item)));
  return mapped;
}
