import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { msToNs } from '../../state/records/records.ts';
import { decodeMeshEntry, encodeMeshEntry } from '../../state/records/wire/mesh-entry.ts';
import type { Flush, FlushReport } from '../flush.ts';
import type { NotificationLog } from '../log/notification-log.ts';
import type { FlushedAlert, Notification, SendResult } from '../notifier.ts';
import { memoryLog } from '../testing/memory-log.ts';
import { failing, instances, integration, PipelineLab, SENT } from '../testing/pipeline-lab.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const UNKNOWN: SendResult = {
  kind: 'failed',
  retry: true,
  reason: 'serverError',
  message: 'unexpected status code 504',
  isOutcomeUnknown: true,
};

let lab: PipelineLab;
let log: NotificationLog;
beforeEach(() => {
  lab = new PipelineLab();
  log = memoryLog(lab.clock);
});

/** Runs a flush to its end in a new pipeline, as after a restart. */
async function run(
  flush: Flush,
  results: readonly SendResult[],
): Promise<{ received: Notification[]; report: FlushReport }> {
  const target = integration(results);
  lab.registry = new Registry();
  const report = await lab.handle(lab.pipeline([target], {}, undefined, log), flush, MINUTE);
  return { received: target.received, report };
}

async function send(result: SendResult, ...alerts: FlushedAlert[]): Promise<Notification[]> {
  return (await run(lab.flush(...alerts), [result])).received;
}

async function keyOf(result: SendResult, ...alerts: FlushedAlert[]): Promise<string | undefined> {
  const keys = new Set((await send(result, ...alerts)).map((each) => each.idempotencyKey));
  expect(keys.size).toBe(1);
  return [...keys][0];
}

/** Another replica's log, after it has received the entries in Alertmanager's format. */
function replicate(into = memoryLog(lab.clock)): NotificationLog {
  for (const entry of log.entries())
    into.merge(decodeMeshEntry(encodeMeshEntry(entry)), msToNs(lab.clock.now()));
  return into;
}

describe('after an attempt with an unknown outcome', () => {
  it('any replica sends an alert that fires again, once', async () => {
    await send(SENT, lab.firing('1'));
    const peer = replicate();
    await send(UNKNOWN, lab.resolved('1'));
    log = replicate(peer);
    expect((await send(SENT, lab.firing('1'))).map(instances)).toEqual([['1:firing']]);
    expect(await send(SENT, lab.firing('1'))).toEqual([]);
  });

  it('resolves a first notification that the receiver may have accepted, once', async () => {
    await send(UNKNOWN, lab.firing('1'));
    log = replicate();
    expect((await send(SENT, lab.resolved('1'))).map(instances)).toEqual([['1:resolved']]);
    expect(await send(SENT, lab.resolved('1'))).toEqual([]);
  });

  it('resolves an alert that only that attempt listed, even after a later notification', async () => {
    await send(SENT, lab.firing('1'));
    await send(UNKNOWN, lab.firing('1'), lab.firing('2'));
    await send(SENT, lab.resolved('1'));
    log = replicate();
    expect((await send(SENT, lab.resolved('2'))).map(instances)).toEqual([['2:resolved']]);
    expect(await send(SENT, lab.resolved('2'))).toEqual([]);
  });

  it('sends nothing extra if the failure was a definite rejection', async () => {
    await send(SENT, lab.firing('1'));
    await send(failing(true), lab.resolved('1'));
    expect(await send(SENT, lab.firing('1'))).toEqual([]);
  });

  it('lets an acknowledgement stop an unconfirmed repeat', async () => {
    await send(SENT, lab.firing('1'));
    await lab.clock.advance(HOUR);
    await send(UNKNOWN, lab.firing('1'));
    lab.acknowledged.add('1');
    expect(await send(SENT, lab.firing('1'))).toEqual([]);
  });

  it('retries with an alert that fires again, not with its resolution', async () => {
    await send(SENT, lab.firing('1'));
    const flush = { ...lab.flush(lab.resolved('1')), alertsNow: () => [lab.firing('1')] };
    const { received, report } = await run(flush, [UNKNOWN, SENT]);
    expect(received.map(instances)).toEqual([['1:resolved'], ['1:firing']]);
    expect(report.integrations).toMatchObject([{ kind: 'sent', attempts: 2, unknownAttempts: 1 }]);
  });

  it('does not retry a firing alert whose resolution a peer may have delivered', async () => {
    await send(SENT, lab.firing('2'));
    const target = integration([failing(true), SENT]);
    const current = [lab.resolved('1'), lab.resolved('2')];
    const flush = { ...lab.flush(lab.firing('1'), lab.firing('2')), alertsNow: () => current };
    lab.registry = new Registry();
    const handled = lab.pipeline([target], {}, undefined, log).handle(flush);
    await lab.clock.advance(100);
    await send(UNKNOWN, ...current);
    await handled;
    expect(target.received.map(instances)).toEqual([
      ['1:firing', '2:firing'],
      ['1:resolved', '2:resolved'],
    ]);
  });

  it('keeps the entry of a peer that has notified meanwhile', async () => {
    await send(SENT, lab.firing('1'));
    const peer = log;
    log = memoryLog(lab.clock);
    await send(UNKNOWN, lab.firing('1'));
    log = replicate(peer);
    expect(await send(SENT, lab.firing('1'))).toEqual([]);
  });

  it('ignores a note that another program has copied into its own entry', async () => {
    await send(SENT, lab.firing('1'));
    await send(UNKNOWN, lab.resolved('1'));
    const nowNs = msToNs(lab.clock.now());
    for (const entry of [...log.entries()])
      log.merge({ ...decodeMeshEntry(encodeMeshEntry(entry)), timestampNs: nowNs }, nowNs);
    expect(await send(SENT, lab.firing('1'))).toEqual([]);
  });
});

describe('the idempotency key', () => {
  it('is equal across retries, flushes and replicas', async () => {
    await send(SENT, lab.firing('1'));
    const uninformed = replicate();
    const key = await keyOf(UNKNOWN, lab.resolved('1'));
    expect(key).toMatch(/^[0-9a-f]{32}$/);
    log = replicate();
    expect(await keyOf(SENT, lab.resolved('1'))).toBe(key);
    log = uninformed;
    expect(await keyOf(SENT, lab.resolved('1'))).toBe(key);
  });

  it('changes for each repeat, and after the log entry has expired', async () => {
    const keys = [];
    for (const waitMs of [HOUR, HOUR, 3 * HOUR, 0]) {
      keys.push(await keyOf(SENT, lab.firing('1')));
      await lab.clock.advance(waitMs);
      log.collect(lab.clock.now());
    }
    expect(new Set(keys).size).toBe(4);
  });

  it('changes when earlier content follows other unconfirmed content', async () => {
    const keys = [
      await keyOf(UNKNOWN, lab.firing('1')),
      await keyOf(UNKNOWN, lab.resolved('1')),
      await keyOf(SENT, lab.firing('1')),
    ];
    expect(new Set(keys).size).toBe(3);
  });
});
