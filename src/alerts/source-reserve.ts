import { Injectable } from '@nestjs/common';
import { HeapLimit } from './heap-limit.ts';
import { SourceAlertIndex } from './source-alert-index.ts';
import { sourceOfIdentity } from './source-identity.ts';

/** Keeps a source that floods the server from using up the reserve of the others. */
const MAX_ALERTS_PER_SOURCE = 100;

/**
 * Admits a few alerts of each source, including manual pages, after the heap limit is reached. Prometheus resends a rejected
 * alert, but a source or a person may not.
 */
@Injectable()
export class SourceReserve {
  /** Identities by source. Alerts from before the storm do not count, because a quiet source can have many. */
  readonly #admitted = new Map<string, Set<string>>();

  constructor(
    private readonly heapLimit: HeapLimit,
    private readonly index: SourceAlertIndex,
  ) {}

  /** Store an admitted alert before the next call, or it gives up its place. `identity` is empty if it has no source. */
  admit(identity: string): boolean {
    if (identity === '' || !this.heapLimit.hasReserve()) return false;
    const source = sourceOfIdentity(identity);
    const admitted = this.#admitted.get(source) ?? new Set<string>();
    for (const each of admitted) if (!this.index.has(each)) admitted.delete(each);
    if (admitted.size >= MAX_ALERTS_PER_SOURCE) return false;
    this.#admitted.set(source, admitted.add(identity));
    return true;
  }
}
