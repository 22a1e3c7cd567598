import { beforeEach, describe, expect, it } from '@jest/globals';
import type { MuteDecision } from '../alerts/muting.ts';
import type { LabelSet } from '../labels/label-set.ts';
import type { SendResult } from './notifier.ts';
import type { Muters } from './flush.ts';
import { failing, instances, integration, PipelineLab, SENT } from './testing/pipeline-lab.ts';

const SECOND = 1000;

let lab: PipelineLab;
beforeEach(() => {
  lab = new PipelineLab();
});

describe('notifying an integration', () => {
  it('sends, records the completion time and reports the outcome', async () => {
    const target = integration();
    const report = await lab.handle(lab.pipeline([target]), lab.flush(lab.firing('1')));
    expect(instances(target.received[0])).toEqual(['1:firing']);
    expect(target.received[0]?.reason).toBe('first notification');
    expect(report).toMatchObject({ success: true, integrations: [{ kind: 'sent', attempts: 1 }] });
    const [entry] = lab.memory.entries();
    expect(entry).toMatchObject({
      timestampMs: lab.clock.now(),
      expiresAtMs: lab.clock.now() + 7200 * SECOND,
    });
  });

  it('reports success only once the log entry is on disk', async () => {
    let save: () => void = () => undefined;
    lab.saved = new Promise((resolve) => (save = resolve));
    let done = false;
    const handled = lab
      .pipeline([integration()])
      .handle(lab.flush(lab.firing('1')))
      .finally(() => (done = true));
    await lab.clock.advance(SECOND);
    expect(done).toBe(false);
    save();
    const finishedAtMs = lab.clock.now() - SECOND;
    expect(await handled).toMatchObject({ integrations: [{ kind: 'sent', finishedAtMs }] });
  });

  it('deduplicates firing and resolved notifications', async () => {
    const target = integration();
    const subject = lab.pipeline([target]);
    await lab.handle(subject, lab.flush(lab.firing('1')));
    expect(await lab.handle(subject, lab.flush(lab.firing('1')))).toMatchObject({
      success: true,
      integrations: [{ kind: 'skipped', reason: 'none' }],
    });
    await lab.handle(subject, lab.flush(lab.resolved('1')));
    await lab.handle(subject, lab.flush(lab.resolved('1')));
    expect(target.received.map(({ reason }) => reason)).toEqual([
      'first notification',
      'all alerts resolved',
    ]);
  });

  it('never notifies of a group that it first saw resolved', async () => {
    const target = integration();
    expect(await lab.handle(lab.pipeline([target]), lab.flush(lab.resolved('1')))).toMatchObject({
      success: true,
    });
    expect(target.received).toEqual([]);
  });

  it('omits resolved alerts without send_resolved', async () => {
    const target = integration([SENT], { sendResolved: false });
    await lab.handle(lab.pipeline([target]), lab.flush(lab.firing('1'), lab.resolved('2')));
    expect(instances(target.received[0])).toEqual(['1:firing']);
  });

  it('records and counts "all alerts resolved" but does not send it without send_resolved', async () => {
    const target = integration([SENT], { sendResolved: false });
    const subject = lab.pipeline([target]);
    await lab.handle(subject, lab.flush(lab.firing('1')));
    expect(await lab.handle(subject, lab.flush(lab.resolved('1')))).toMatchObject({
      integrations: [{ kind: 'unwanted' }],
    });
    expect(target.received).toHaveLength(1);
    expect([...lab.memory.entries()][0]?.firing).toHaveLength(0);
    expect(await lab.counter('notifications_total')).toBe(2);
    expect(await lab.counter('notification_requests_total')).toBe(1);
  });

  it('notifies the other integrations if one fails, and fails the flush', async () => {
    const good = integration();
    const bad = integration([failing(false)], { index: 1 });
    const subject = lab.pipeline([good, bad]);
    const report = await lab.handle(subject, lab.flush(lab.firing('1')));
    expect(report.success).toBe(false);
    expect(report.integrations.map(({ kind }) => kind)).toEqual(['sent', 'failed']);
    await lab.handle(subject, lab.flush(lab.firing('1')));
    expect([good.received.length, bad.received.length]).toEqual([1, 2]);
  });

  it('succeeds with a receiver that has no integrations', async () => {
    expect(await lab.handle(lab.pipeline([]), lab.flush(lab.firing('1')))).toMatchObject({
      success: true,
      integrations: [],
    });
  });
});

describe('receiver data', () => {
  it('is passed to the next notification, and reset at a first notification', async () => {
    const note = (text: string): SendResult => ({
      kind: 'sent',
      receiverData: new Map([['thread', text]]),
    });
    const target = integration([note('a'), SENT, note('b'), SENT]);
    const subject = lab.pipeline([target]);
    await lab.handle(subject, lab.flush(lab.firing('1')));
    await lab.handle(subject, lab.flush(lab.firing('1'), lab.firing('2')));
    await lab.handle(subject, lab.flush(lab.resolved('1'), lab.resolved('2')));
    await lab.handle(subject, lab.flush(lab.firing('1')));
    expect(target.received.map(({ receiverData }) => receiverData?.get('thread'))).toEqual([
      undefined,
      'a',
      'a',
      undefined,
    ]);
    const [entry] = lab.memory.entries();
    expect([...(entry?.receiverData.keys() ?? [])]).toEqual(['tocsin_owner']);
  });
});

describe('muting', () => {
  const muteInstance = (instance: string, by: 'silence' | 'inhibition'): Muters['silences'] => ({
    decide: (labels: LabelSet): MuteDecision =>
      labels.get('instance') === instance
        ? { kind: 'muted', by, ids: [`${by} 1`] }
        : { kind: 'active' },
  });

  it('removes inhibited and silenced alerts and reports why', async () => {
    const target = integration();
    const muters = {
      inhibition: muteInstance('1', 'inhibition'),
      silences: muteInstance('2', 'silence'),
    } as Muters;
    const report = await lab.handle(
      lab.pipeline([target], muters),
      lab.flush(lab.firing('1'), lab.firing('2'), lab.firing('3')),
    );
    expect(instances(target.received[0])).toEqual(['3:firing']);
    expect(report.muted.map(({ by, ids }) => [by, ids])).toEqual([
      ['inhibition', ['inhibition 1']],
      ['silence', ['silence 1']],
    ]);
    expect(await lab.counter('notifications_suppressed_total', { reason: 'silence' })).toBe(1);
  });

  it('succeeds if all alerts are muted, including resolved ones', async () => {
    const target = integration();
    const muters = { silences: muteInstance('1', 'silence') } as Muters;
    expect(
      await lab.handle(lab.pipeline([target], muters), lab.flush(lab.resolved('1'))),
    ).toMatchObject({
      success: true,
      integrations: [],
    });
    expect(target.received).toEqual([]);
  });

  it('applies time intervals to the whole flush', async () => {
    const target = integration();
    const timeIntervals = {
      decide: (): MuteDecision => ({ kind: 'muted', by: 'mute_time_interval', ids: ['night'] }),
    };
    const report = await lab.handle(
      lab.pipeline([target], { timeIntervals }),
      lab.flush(lab.firing('1'), lab.firing('2')),
    );
    expect(report).toMatchObject({ success: true, muted: [{ labels: undefined, ids: ['night'] }] });
    expect(
      await lab.counter('notifications_suppressed_total', { reason: 'mute_time_interval' }),
    ).toBe(2);
  });
});
