import type { PipelineDependencies } from '../dependencies.ts';
import type { Flush } from '../flush.ts';

/**
 * The alerts that a new replica has seen resolve. The log still lists one as firing if its resolution was muted or not
 * wanted, and the replica must not mistake it for an alert that it has yet to receive. Spec: wait.spec.ts.
 */
export class SeenResolutions {
  readonly #deps: Pick<PipelineDependencies, 'completeness' | 'hash'>;
  /** By alert hash: the time of the last flush that contained the alert as resolved. */
  readonly #flushedAtMs = new Map<bigint, number>();

  constructor(deps: Pick<PipelineDependencies, 'completeness' | 'hash'>) {
    this.#deps = deps;
  }

  /** Notes a flush's resolved alerts. Nothing is kept once the replica is informed, which bounds the memory. */
  add({ alerts, nowMs }: Flush): void {
    const { completeness, hash } = this.#deps;
    if (completeness?.isInformed ?? true) {
      if (this.#flushedAtMs.size > 0) this.#flushedAtMs.clear();
      return;
    }
    for (const { alert, status } of alerts)
      if (status === 'resolved') this.#flushedAtMs.set(hash(alert.labels), nowMs);
  }

  /** Whether a flush after `sinceMs` had the alert as resolved. An earlier resolution may belong to an earlier firing. */
  hasSince(hash: bigint, sinceMs: number): boolean {
    return (this.#flushedAtMs.get(hash) ?? -Infinity) > sinceMs;
  }
}
