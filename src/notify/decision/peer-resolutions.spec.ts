import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { msToNs } from '../../state/records/records.ts';
import type { NotificationLog } from '../log/notification-log.ts';
import type { NotificationPipeline } from '../notification-pipeline.ts';
import type { FlushedAlert, SendResult } from '../notifier.ts';
import { memoryLog } from '../testing/memory-log.ts';
import {
  failing,
  type FakeIntegration,
  instances,
  integration,
  PipelineLab,
  SENT,
} from '../testing/pipeline-lab.ts';
import { alsoUndelivered } from '../obligations.ts';

interface Replica {
  readonly log: NotificationLog;
  readonly pipeline: NotificationPipeline;
}

let lab: PipelineLab;
let webhook: FakeIntegration;
let a: Replica;
let b: Replica;

function start(): Replica {
  const log = memoryLog(lab.clock);
  lab.registry = new Registry();
  return { log, pipeline: lab.pipeline([webhook], {}, lab.position(0), log) };
}

function resolvedNow(instance: string): FlushedAlert {
  const { alert } = lab.firing(instance);
  return { alert: { ...alert, endsAtMs: lab.clock.now() }, status: 'resolved' };
}

async function flush({ pipeline }: Replica, ...alerts: FlushedAlert[]): Promise<void> {
  await lab.handle(pipeline, lab.flush(...alerts), 1000);
}

function exchangeLogs(): void {
  const entries = [...a.log.entries(), ...b.log.entries()];
  for (const { log } of [a, b])
    for (const entry of entries) log.merge(entry, msToNs(lab.clock.now()));
}

const received = (): string[] => webhook.received.map((each) => instances(each).join(' '));

beforeEach(() => {
  lab = new PipelineLab();
  webhook = integration();
  a = start();
  b = start();
});

describe('a resolution that a peer reported before its latest notification', () => {
  let resolved: FlushedAlert;

  beforeEach(async () => {
    await flush(a, lab.firing('1'));
    resolved = resolvedNow('1');
    await flush(a, resolved);
    await flush(a, lab.firing('2'));
    await flush(a, lab.firing('2'), lab.firing('3'));
    exchangeLogs();
    webhook.received.length = 0;
  });

  it('is not reported again', async () => {
    await flush(b, resolved, lab.firing('2'), lab.firing('3'));
    expect(received()).toEqual([]);
  });

  it("is not reported again as the group's resolution if this replica lacks the other alerts", async () => {
    await flush(b, resolved);
    await flush(a, resolvedNow('2'), resolvedNow('3'));
    expect(received()).toEqual(['2:resolved 3:resolved']);
  });

  it('does not hide a later resolution of the same alert', async () => {
    const { alert, status } = resolvedNow('1');
    const later = { alert: { ...alert, startsAtMs: alert.endsAtMs - 1 }, status };
    await flush(b, later, lab.firing('2'), lab.firing('3'));
    expect(received()).toEqual(['1:resolved 2:firing 3:firing']);
  });
});

describe('an alert that only one side of a partition notified', () => {
  it.each(['a', 'b'])('is resolved once by %s, although the later entry omits it', async (name) => {
    await flush(a, lab.firing('1'), lab.firing('2'));
    await flush(b, lab.firing('1'));
    await flush(b, resolvedNow('1'));
    exchangeLogs();
    webhook.received.length = 0;
    const resolved = resolvedNow('2');
    await flush(name === 'a' ? a : b, resolved);
    exchangeLogs();
    await flush(a, resolved);
    await flush(b, resolved);
    expect(received()).toEqual(['2:resolved']);
  });
});

describe('an alert that a starting replica flushes as firing', () => {
  it.each([
    ['is not sent if it had resolved during the downtime', -60_000, []],
    ['is still sent if it resolves while the cluster settles', 5000, ['1:firing']],
  ])('%s', async (_title, endsInMs, expected) => {
    lab.registry = new Registry();
    const pipeline = lab.pipeline([webhook], {}, lab.position(0, 10));
    const firing = lab.firing('1');
    const endsAtMs = lab.clock.now() + endsInMs;
    const alert = { ...firing.alert, endsAtMs, updatedAtMs: endsAtMs };
    const alertsNow = (): FlushedAlert[] => [{ alert, status: 'resolved' }];
    await lab.handle(pipeline, { ...lab.flush(firing), alertsNow }, 20_000);
    expect(received()).toEqual(expected);
  });
});

describe('an undelivered alert that resolves before a shutdown', () => {
  it.each([
    ['is left to a peer', false],
    ['is not reported again if a peer has sent it during the backoff', true],
  ])('%s', async (_title, isSentByPeer) => {
    lab.registry = new Registry();
    const pipeline = lab.pipeline([integration([failing(true)])], {}, lab.position(0), a.log);
    let alerts = [lab.firing('1')];
    const handled = pipeline.handle({ ...lab.flush(...alerts), alertsNow: () => alerts });
    await lab.clock.advance(100);
    alerts = [resolvedNow('1')];
    if (isSentByPeer) {
      const { labels } = lab.firing('1').alert;
      await b.pipeline.handle(alsoUndelivered(lab.flush(...alerts), 'r/webhook[0]', [labels]));
      exchangeLogs();
    }
    pipeline.retire();
    pipeline.beginShutdown();
    await handled;
    exchangeLogs();
    expect(b.pipeline.log.evidence('r', '{}:{}')).toMatchObject([{ isUnconfirmed: false }]);
    await flush(b, ...alerts);
    expect(received()).toEqual(['1:resolved']);
  });
});

describe('a slow request that overlaps the notification of a peer', () => {
  it.each([
    ['does not suppress an alert that the peer reported as resolved', 'resolved', 1],
    ['causes no further notification if both listed the same alerts', 'firing', 0],
  ] as const)('%s', async (_title, status, expected) => {
    await flush(b, lab.firing('2'));
    exchangeLogs();
    const notify = (): Promise<SendResult> =>
      new Promise((resolve) => lab.clock.after(10_000, () => resolve(SENT)));
    lab.registry = new Registry();
    const slow = lab.pipeline(
      [integration([], { notifier: { notify } })],
      {},
      lab.position(0),
      a.log,
    );
    void slow.handle(lab.flush(lab.firing('1'), lab.firing('2')));
    await lab.clock.advance(6000);
    await flush(b, lab[status]('1'), lab.firing('2'));
    exchangeLogs();
    await lab.clock.advance(10_000);
    webhook.received.length = 0;
    await flush(a, lab.firing('1'), lab.firing('2'));
    expect(received()).toHaveLength(expected);
  });
});
