import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { Records } from '../../cluster/records/records.ts';
import { ESCALATION_CLOCKS_KIND, type GroupClocks, type SharedClock } from './clock-kind.ts';

/** The replicated escalation clocks, one record per aggregation group. Outlives reloads. */
@Injectable()
export class ClockRecords {
  readonly #records: RecordCollection<GroupClocks>;
  readonly #deferred = new Set<string>();

  constructor(
    records: Records,
    private readonly connection: ClusterConnection,
    private readonly clock: Clock,
  ) {
    this.#records = records.collection(ESCALATION_CLOCKS_KIND);
  }

  get isEnabled(): boolean {
    return this.connection.cluster !== undefined;
  }

  /** A write before catch-up would replace clocks that this replica has not received yet. */
  get isWritable(): boolean {
    return this.connection.isCaughtUp;
  }

  /** Returns a mutable copy, by fingerprint. */
  read(group: string): Map<string, SharedClock> {
    return new Map(this.#records.get(group)?.clocks.map((each) => [each.fingerprint, each]));
  }

  write(group: string, clocks: Iterable<SharedClock>): void {
    const nowMs = this.clock.now();
    const previousMs = this.#records.get(group)?.changedAtMs ?? 0;
    const changedAtMs = Math.max(Math.floor(nowMs), previousMs + 1);
    this.#records.put({ group, changedAtMs, clocks: [...clocks] }, nowMs);
  }

  /** Notes a change that could not be written yet. Until it is, peers would estimate the group's clocks. */
  defer(group: string): void {
    this.#deferred.add(group);
  }

  /** Calls `listener` when a peer or the database changes a group's record, or a deferred write becomes possible. */
  onOutOfSync(listener: (group: string) => void): void {
    this.#records.onMerge(({ group }) => listener(group));
    this.connection.cluster?.catchUp.onDone(() => {
      for (const group of this.#deferred) listener(group);
      this.#deferred.clear();
    });
  }
}
