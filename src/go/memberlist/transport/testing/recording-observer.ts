import type { CodedError } from '../../../../base/errors.ts';
import type { Direction, TransportObserver } from '../observer.ts';

/** Records transport events, for specs to inspect and await. */
export class RecordingObserver implements TransportObserver {
  readonly bytes: Record<Direction, number> = { inbound: 0, outbound: 0 };
  readonly streams: Record<Direction, number> = { inbound: 0, outbound: 0 };
  readonly failures: string[] = [];
  readonly #waiting = new Set<() => void>();

  packet(direction: Direction, bytes: number): void {
    this.bytes[direction] += bytes;
    this.changed();
  }

  stream(direction: Direction): void {
    this.streams[direction]++;
    this.changed();
  }

  failed(direction: Direction, what: 'packet' | 'stream', _peer: string, error: CodedError): void {
    this.failures.push(`${direction} ${what}: ${error.code}`);
    this.changed();
  }

  /** Resolves as soon as the condition is true. */
  until(condition: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        if (!condition()) return;
        this.#waiting.delete(check);
        resolve();
      };
      this.#waiting.add(check);
      check();
    });
  }

  /** Re-evaluates the pending conditions after an external change. */
  changed(): void {
    for (const check of [...this.#waiting]) check();
  }
}
