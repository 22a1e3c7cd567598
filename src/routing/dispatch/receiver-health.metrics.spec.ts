import { expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { NodeClock } from '../../base/node/node-clock.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { LabelSet } from '../../labels/label-set.ts';
import type { IntegrationHealth } from './receiver-health.ts';
import { receiverHealthMetrics } from './receiver-health.metrics.ts';

it('reports only failing integrations at scrape time, counting critical alerts separately', async () => {
  const registry = new Registry();
  const failing: IntegrationHealth = {
    integration: { receiver: 'ops', name: 'slack' } as IntegrationHealth['integration'],
    failingSinceMs: 5000,
    lastSuccessAtMs: undefined,
    lastError: 'no',
    pausedUntilMs: undefined,
    undelivered: new Set([
      LabelSet.of({ alertname: 'A', severity: 'critical' }),
      LabelSet.of({ alertname: 'B' }),
      LabelSet.of({ alertname: 'C' }),
    ]),
  };
  let all: readonly IntegrationHealth[] = [failing];
  let calls = 0;
  const health = {
    // oxlint-disable-next-line require-yield -- a short answer has no steps
    *receiverHealth() {
      calls++;
      return all;
    },
  };
  receiverHealthMetrics(registry, health, new TimeSlices(new NodeClock()));
  const lines = async (): Promise<readonly string[]> =>
    (await registry.metrics()).split('\n').filter((line) => /^tocsin/.test(line));
  expect(await lines()).toEqual([
    'tocsin_integration_failing_since_timestamp_seconds{receiver="ops",integration="slack"} 5',
    'tocsin_integration_undelivered_alerts{receiver="ops",integration="slack",critical="true"} 1',
    'tocsin_integration_undelivered_alerts{receiver="ops",integration="slack",critical="false"} 2',
  ]);
  expect(calls).toBe(1);
  all = [{ ...failing, undelivered: new Set() }];
  expect(await lines()).toEqual([expect.stringContaining('failing_since')]);
  all = [{ ...failing, failingSinceMs: undefined }];
  expect(await lines()).toEqual([]);
});
