import type { Clock } from '../../base/clock.ts';

export type StorageFault =
  /** Writes fail. */
  | { readonly kind: 'full' | 'read-only' }
  /** Reads and writes fail. */
  | { readonly kind: 'unreadable' }
  /** The same for a running process. A starting one finds an empty, read-only mount point. */
  | { readonly kind: 'unmounted' }
  /** Each operation takes `delayMs` longer. */
  | { readonly kind: 'slow'; readonly delayMs: number }
  /** No operation completes until the fault ends. */
  | { readonly kind: 'hung' };

const ERRORS = {
  full: 'no space left on device',
  'read-only': 'read-only file system',
  unreadable: 'i/o error',
  unmounted: 'read-only file system',
} as const;

/** The current fault of an in-memory disk or database. It outlives processes, so it also applies at startup. */
export class StorageFaults {
  #current: StorageFault | undefined;
  #hung: (() => void)[] = [];

  get current(): StorageFault | undefined {
    return this.#current;
  }

  /** Replaces the fault. Hung operations continue under the new one. */
  set(fault: StorageFault | undefined): void {
    this.#current = fault;
    for (const resume of this.#hung.splice(0)) resume();
  }

  /**
   * Runs an operation of the process that owns `clock`. Without a fault it runs synchronously, so that it adds no
   * event to a simulation. A write that fails has no effect.
   */
  run<T>(access: 'read' | 'write', clock: Clock, operation: () => Promise<T>): Promise<T> {
    const fault = this.#current;
    switch (fault?.kind) {
      case undefined:
        return operation();
      case 'full':
      case 'read-only':
        return access === 'read' ? operation() : Promise.reject(new Error(ERRORS[fault.kind]));
      case 'unreadable':
      case 'unmounted':
        return Promise.reject(new Error(ERRORS[fault.kind]));
      case 'slow':
        return new Promise((resolve) => clock.after(fault.delayMs, () => resolve(operation())));
      case 'hung':
        return new Promise((resolve) => {
          this.#hung.push(() => clock.after(0, () => resolve(this.run(access, clock, operation))));
        });
    }
  }
}
