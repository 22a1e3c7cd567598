import { expect, it } from '@jest/globals';
import { SourceIntake } from '../alerts/sources/source-intake.ts';
import { zabbix } from '../alerts/sources/testing/messages.ts';
import { Audit } from '../api/audit/audit.ts';
import { TimelineService } from '../explain/timeline/timeline.service.ts';
import { memoryHistory } from '../history/memory-history.ts';
import { TestCluster } from './testing/test-cluster.ts';

it.each([0, 5000])(
  'shows who resolved an alert on a replica whose clock is %d ms ahead of the resolving one',
  async (skewMs) => {
    const cluster = new TestCluster('gossip');
    const { clock } = cluster.network;
    const settle = async <T>(work: Promise<T>): Promise<T> =>
      (await Promise.all([work, cluster.advance(3000)]))[0];
    const a = await cluster.start('a', { history: memoryHistory(clock) });
    const b = await cluster.start('b', { history: memoryHistory(clock), skewMs });
    await cluster.advance(15_000);
    await settle(a.postToSource('zabbix', zabbix({ event_id: '9', event_name: 'Disk' })));
    await cluster.advance(20_000);
    const [alert] = a.firing;
    const [copy] = b.firing;
    if (alert === undefined || copy === undefined) throw new Error('the alert is not firing');

    const entry = { action: 'alert resolved', target: alert.labels.fingerprint } as const;
    const resolution = a.parts.app.get(SourceIntake).resolve(alert);
    await settle(resolution.then(() => a.parts.app.get(Audit).recordSystem('ann', entry)));
    const timeline = await settle(b.parts.app.get(TimelineService).timeline(copy.labels));
    expect(timeline?.events.find(({ kind }) => kind === 'resolved')).toMatchObject({ by: 'ann' });
    await Promise.all([a.kill(), b.kill()]);
  },
);
