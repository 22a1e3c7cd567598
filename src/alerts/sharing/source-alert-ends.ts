import { MINUTE_MS } from '../../base/duration.ts';
import { textBytes } from '../../base/memory/heap-shares.ts';
import type { EndedRule } from '../../cluster/records/ended-records.ts';
import type { SourceAlertRecord } from './source-alert-kind.ts';

/** Measured heap space, without the text of the identity. */
const END_BYTES = 550;
/** A peer stops receiving records some time before it is known to be down. */
const DETECTION_MS = 5 * MINUTE_MS;

/**
 * Which ends of sources' alerts may be deleted early. While a peer is missing, those of the alerts that were firing when it
 * left are kept: it would otherwise return with them, and page.
 */
export class SourceAlertEnds implements EndedRule<SourceAlertRecord> {
  /** The highest number of peers seen. Names are not tracked, because a replica has a new name after a restart. */
  #mostPeers = 0;
  #missingSinceMs: number | undefined;

  notePeers(count: number, nowMs: number): void {
    this.#mostPeers = Math.max(this.#mostPeers, count);
    this.#missingSinceMs = count < this.#mostPeers ? (this.#missingSinceMs ?? nowMs) : undefined;
  }

  isEnded({ body, summary }: SourceAlertRecord): boolean {
    if (body !== undefined) return false;
    const leftAtMs = this.#missingSinceMs;
    if (leftAtMs === undefined) return true;
    return summary.firing.sinceMs > leftAtMs || summary.version < leftAtMs - DETECTION_MS;
  }

  bytesOf({ endedIdentity = '' }: SourceAlertRecord): number {
    return END_BYTES + textBytes(endedIdentity);
  }
}
