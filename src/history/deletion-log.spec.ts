import { expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { HOUR_MS } from '../base/duration.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { DeletionLog } from './deletion-log.ts';
import { HistoryMetrics } from './history.metrics.ts';

it('counts every deletion, and logs each kind immediately, then hourly and at shutdown', async () => {
  const [registry, clock, logger] = [new Registry(), new ManualClock(), new MemoryLogger()];
  const log = new DeletionLog(new HistoryMetrics(registry), clock, logger);
  const logged = (): unknown[] =>
    logger.lines.splice(0).map(({ fields }) => [fields['kind'], fields['count']]);

  for (const count of [1, 2, 3]) log.add({ kind: 'flush', limit: 'volume', count });
  log.add({ kind: 'audit', limit: 'volume', count: 4 });
  expect(logged()).toEqual([
    ['flush', 1],
    ['audit', 4],
  ]);
  await clock.advance(HOUR_MS);
  expect(logged()).toEqual([['flush', 5]]);
  log.add({ kind: 'flush', limit: 'volume', count: 6 });
  expect(logged()).toEqual([]);
  log.stop();
  expect(logged()).toEqual([['flush', 6]]);
  expect(await registry.metrics()).toContain(
    'tocsin_history_entries_deleted_total{kind="flush",limit="volume"} 12',
  );
});
