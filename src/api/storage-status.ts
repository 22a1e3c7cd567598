import { Injectable } from '@nestjs/common';
import { Gauge, Registry } from '@prometheus-io/client';
import { Logger } from '../base/logger.ts';
import { Scheduler } from '../base/scheduler.ts';
import { toTimestamp } from '../base/time/time-format.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import {
  REPLICATION_HEADER,
  type Replication,
  type StorageProblem,
  UNSAVED_HEADER,
  type UnsavedChanges,
} from '../contract/storage.ts';
import { History } from '../history/history.ts';
import { ChangeQueue } from '../state/change-queue.ts';
import type { WriteProblem } from '../state/write-monitor.ts';

const LOG_CHECK_INTERVAL_MS = 5000;

/** Reports changes that are in effect but not saved, and whether other replicas have them. */
@Injectable()
export class StorageStatus {
  #isUnreplicatedLogged = false;

  constructor(
    private readonly queue: ChangeQueue,
    private readonly history: History,
    private readonly connection: ClusterConnection,
    private readonly logger: Logger,
    scheduler: Scheduler,
    registry: Registry,
  ) {
    scheduler.every('storage status', LOG_CHECK_INTERVAL_MS, () => this.#logIfUnreplicated());
    const failing: Gauge<'store'> = new Gauge({
      name: 'tocsin_storage_writes_failing',
      help: 'Whether writes to a store fail or are overdue, so that recent changes are not saved: disk, database or history.',
      labelNames: ['store'],
      registers: [registry],
      collect: () => {
        for (const [store, problem] of this.#stores())
          failing.set({ store }, Number(problem !== undefined));
      },
    });
    const unreplicated: Gauge = new Gauge({
      name: 'tocsin_storage_changes_unreplicated',
      help: 'Whether changes are not saved and do not reach all other replicas either.',
      registers: [registry],
      collect: () => unreplicated.set(Number(this.#isUnreplicated())),
    });
  }

  /** Includes the history. */
  get problems(): readonly StorageProblem[] {
    return this.#stores().flatMap(([store, problem]) =>
      problem === undefined
        ? []
        : [{ store, since: toTimestamp(problem.sinceMs), error: problem.reason }],
    );
  }

  /** Undefined if every change that has been answered is durable. */
  get unsaved(): UnsavedChanges | undefined {
    const [disk, database] = [this.queue.problem, this.connection.database?.state.problem];
    if (disk === undefined && database === undefined) return undefined;
    return {
      stores: [...(disk ? ['disk' as const] : []), ...(database ? ['database' as const] : [])],
      since: toTimestamp(Math.min(disk?.sinceMs ?? Infinity, database?.sinceMs ?? Infinity)),
      replication: this.#replication(),
    };
  }

  /** For the response to a change. */
  get headers(): Readonly<Record<string, string>> | undefined {
    const { unsaved } = this;
    if (unsaved === undefined) return undefined;
    return {
      [UNSAVED_HEADER]: unsaved.stores.join(', '),
      [REPLICATION_HEADER]: unsaved.replication,
    };
  }

  #stores(): readonly (readonly [StorageProblem['store'], WriteProblem | undefined])[] {
    const { database } = this.connection;
    return [
      ['disk', this.queue.problem],
      ...(database === undefined ? [] : [['database', database.state.problem] as const]),
      ['history', this.history.problem],
    ];
  }

  #replication(): Replication {
    const { cluster, database, size } = this.connection;
    // Every replica reads a working database, including those that start later.
    if (database !== undefined && database.state.problem === undefined) return 'complete';
    if (cluster === undefined || size === 1) return 'none';
    const isMissed =
      cluster.peerFailedSinceMs < Infinity || cluster.link.unlinkedMembers.length > 0;
    return isMissed ? 'partial' : 'complete';
  }

  #isUnreplicated(): boolean {
    return (this.unsaved?.replication ?? 'complete') !== 'complete';
  }

  #logIfUnreplicated(): void {
    const isUnreplicated = this.connection.cluster?.hasPeers === true && this.#isUnreplicated();
    if (isUnreplicated && !this.#isUnreplicatedLogged)
      this.logger.error('changes are not saved and do not reach all replicas', {
        replication: this.#replication(),
      });
    this.#isUnreplicatedLogged = isUnreplicated;
  }
}
