import { beforeEach, describe, expect, it } from '@jest/globals';
import type { FlushedAlert } from '../notifier.ts';
import type { FlushReport } from '../flush.ts';
import type { NotificationLog } from '../log/notification-log.ts';
import { memoryLog } from '../testing/memory-log.ts';
import type { NotificationPipeline } from '../notification-pipeline.ts';
import { failing, instances, integration, PipelineLab, SENT } from '../testing/pipeline-lab.ts';
import type { FakeIntegration } from '../testing/pipeline-lab.ts';

const MINUTE = 60_000;
const REPEAT = 60 * MINUTE;

let lab: PipelineLab;
let target: FakeIntegration;
let subject: NotificationPipeline;
beforeEach(() => {
  lab = new PipelineLab();
  target = integration();
  subject = lab.pipeline([target]);
});

const flush = (...alerts: FlushedAlert[]): Promise<FlushReport> =>
  lab.handle(subject, lab.flush(...alerts));
const reasons = (): string[] => target.received.map(({ reason }) => reason);

describe('a group whose firing alerts are all acknowledged', () => {
  it('is not repeated, and reports the reason', async () => {
    await flush(lab.firing('1'));
    lab.acknowledged.add('1');
    for (let hour = 0; hour < 20; hour++) {
      await lab.clock.advance(REPEAT + 1);
      const { integrations } = await flush(lab.firing('1'));
      expect(integrations).toMatchObject([{ kind: 'skipped', reason: 'acknowledged' }]);
    }
    expect(target.received).toHaveLength(1);
  });

  it('renews its log entry, so that Alertmanager peers do not repeat it', async () => {
    await flush(lab.firing('1'), lab.resolved('2'));
    const [first] = lab.memory.entries();
    lab.acknowledged.add('1');
    for (let flushes = 0; flushes < 300; flushes++) {
      await lab.clock.advance(MINUTE);
      const [entry] = lab.memory.entries();
      expect(lab.clock.now() - (entry?.timestampMs ?? 0)).toBeLessThanOrEqual(REPEAT);
      expect(entry).toMatchObject({ firing: first?.firing, resolved: first?.resolved });
      await flush(lab.firing('1'), lab.resolved('2'));
    }
    expect(target.received).toHaveLength(1);
  });

  it('still notifies new and resolved alerts', async () => {
    await flush(lab.firing('1'));
    lab.acknowledged.add('1');
    await flush(lab.firing('1'), lab.firing('2'));
    lab.acknowledged.add('2');
    await flush(lab.firing('1'), lab.resolved('2'));
    await flush(lab.resolved('1'), lab.resolved('2'));
    expect(reasons().slice(1)).toEqual([
      'new alerts added',
      'some alerts resolved',
      'all alerts resolved',
    ]);
  });

  it('repeats at the first flush after the acknowledgement ends, then on schedule', async () => {
    await flush(lab.firing('1'));
    lab.acknowledged.add('1');
    await lab.clock.advance(REPEAT + 1);
    await flush(lab.firing('1'));
    lab.acknowledged.clear();
    await lab.clock.advance(MINUTE);
    await flush(lab.firing('1'));
    await flush(lab.firing('1'));
    expect(reasons()).toEqual(['first notification', 'repeat interval elapsed']);
  });
});

it('repeats if any firing alert is unacknowledged', async () => {
  await flush(lab.firing('1'), lab.firing('2'));
  lab.acknowledged.add('1');
  await lab.clock.advance(REPEAT + 1);
  await flush(lab.firing('1'), lab.firing('2'));
  expect(instances(target.received[1])).toEqual(['1:firing', '2:firing']);
});

it('stops retrying a repeat once it is acknowledged', async () => {
  target = integration([SENT, failing(true)]);
  lab.registry.clear();
  subject = lab.pipeline([target]);
  await flush(lab.firing('1'));
  await lab.clock.advance(REPEAT + 1);
  const repeated = subject.handle(lab.flush(lab.firing('1')));
  await lab.clock.advance(100);
  lab.acknowledged.add('1');
  await lab.clock.advance(30_000);
  expect(await repeated).toMatchObject({ success: true, integrations: [{ kind: 'skipped' }] });
  expect(target.received.length).toBeLessThan(4);
});

it('repeats when the acknowledgement ends, also on a replica that joined recently', async () => {
  await flush(lab.firing('1'));
  lab.acknowledged.add('1');
  await lab.clock.advance(REPEAT + 1);
  await flush(lab.firing('1'));
  lab.acknowledged.clear();
  lab.registry.clear();
  const newcomer = lab.pipeline([target], {}, lab.position(0, 0, false));
  await lab.handle(newcomer, lab.flush(lab.firing('1')));
  expect(target.received).toHaveLength(2);
});

describe('an escalation that is acknowledged while it is being flushed', () => {
  const escalate = (...alerts: FlushedAlert[]): Promise<FlushReport> =>
    lab.handle(subject, {
      ...lab.flush(...alerts),
      claimKey: '> phone {}:{}',
      paging: {
        restartedAtMs: () => -Infinity,
        step: {
          cause: { from: 'chat', unless: 'acknowledged', afterMs: 1 },
          awaitsTurn: () => false,
        },
      },
    });

  let log: NotificationLog;

  beforeEach(async () => {
    log = memoryLog(lab.clock);
    lab.registry.clear();
    subject = lab.pipeline([target], {}, undefined, log);
    await escalate(lab.firing('1'));
    lab.acknowledged.add('1').add('2');
  });

  it('is canceled', async () => {
    await escalate(lab.firing('1'), lab.firing('2'));
    expect(target.received.map(instances)).toEqual([['1:firing']]);
  });

  it('is resolved hours later if its first attempt had an unknown outcome', async () => {
    const firing = [BigInt(`0x${lab.firing('2').alert.labels.fingerprint}`)];
    const attempt = {
      key: 'ab',
      content: '',
      firing,
      resolved: [],
      mayResolveGroup: false,
      expiryMs: REPEAT,
    };
    const key = { groupName: target.receiver, integration: target.name, index: 0 };
    await escalate(lab.resolved('1'));
    await log.of(key).markUnconfirmed(lab.flush().groupKey, attempt, lab.clock.now());
    for (let hour = 0; hour < 5; hour++) {
      await lab.clock.advance(REPEAT);
      log.collect(lab.clock.now());
      await escalate(lab.firing('2'));
    }
    await escalate(lab.resolved('2'));
    expect(target.received.map(instances)).toEqual([['1:firing'], ['1:resolved'], ['2:resolved']]);
  });

  it('is omitted from the resolution of an alert that the receiver has', async () => {
    await escalate(lab.resolved('1'), lab.firing('2'));
    expect(target.received.map(instances)).toEqual([['1:firing'], ['1:resolved']]);
  });

  it('is omitted from the escalation of another alert', async () => {
    await escalate(lab.firing('1'), lab.firing('2'), lab.firing('3'));
    expect(target.received.map(instances)).toEqual([['1:firing'], ['1:firing', '3:firing']]);
  });
});
