import { describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { ClockScheduler } from '../base/scheduler.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { stub } from '../base/testing/stub.ts';
import type { ClusterConnection } from '../cluster/cluster-connection.ts';
import type { History } from '../history/history.ts';
import type { ChangeQueue } from '../state/change-queue.ts';
import type { WriteProblem } from '../state/write-monitor.ts';
import { StorageStatus } from './storage-status.ts';

const FULL: WriteProblem = { kind: 'failed', sinceMs: 0, reason: 'no space left on device' };

interface Situation {
  readonly disk?: WriteProblem;
  readonly database?: WriteProblem | 'healthy';
  readonly size: number;
  readonly hasFailedPeer?: boolean;
}

function open({ disk, database, size, hasFailedPeer = false }: Situation) {
  const [clock, logger, registry] = [new ManualClock(), new MemoryLogger(), new Registry()];
  const scheduler = new ClockScheduler(clock, logger);
  const status = new StorageStatus(
    stub<ChangeQueue>({ problem: disk }),
    stub<History>({ problem: undefined }),
    stub<ClusterConnection>({
      size,
      database: database && { state: { problem: database === 'healthy' ? undefined : database } },
      cluster: {
        hasPeers: size > 1 || hasFailedPeer,
        peerFailedSinceMs: hasFailedPeer ? 0 : Infinity,
        link: { unlinkedMembers: [] },
      },
    }),
    logger,
    scheduler,
    registry,
  );
  scheduler.start();
  return { status, clock, logger, registry };
}

describe('StorageStatus', () => {
  it.each<[Situation, string[]]>([
    [{ size: 2, hasFailedPeer: true }, []],
    [{ disk: FULL, size: 1 }, ['disk', 'none']],
    [{ disk: FULL, size: 3 }, ['disk', 'complete']],
    [{ disk: FULL, size: 2, hasFailedPeer: true }, ['disk', 'partial']],
    [{ disk: FULL, database: 'healthy', size: 1, hasFailedPeer: true }, ['disk', 'complete']],
    [{ database: FULL, size: 1, hasFailedPeer: true }, ['database', 'none']],
    [{ disk: FULL, database: FULL, size: 3 }, ['disk, database', 'complete']],
  ])('reports %j with the headers %j', (situation, values) => {
    expect(Object.values(open(situation).status.headers ?? {})).toEqual(values);
  });

  it('logs once and sets a metric if unsaved changes do not reach a peer', async () => {
    const { clock, logger, registry } = open({ disk: FULL, size: 2, hasFailedPeer: true });
    await clock.advance(60_000);
    expect(logger.lines).toMatchObject([{ level: 'error', fields: { replication: 'partial' } }]);
    expect(await registry.metrics()).toContain('\ntocsin_storage_changes_unreplicated 1\n');
  });
});
