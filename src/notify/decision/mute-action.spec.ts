import { beforeEach, describe, expect, it } from '@jest/globals';
import type { MuteDecision } from '../../alerts/muting.ts';
import type { FlushedAlert, MuteAction } from '../notifier.ts';
import type { FlushReport } from '../flush.ts';
import type { NotificationPipeline } from '../notification-pipeline.ts';
import { failing, instances, integration, PipelineLab, SENT } from '../testing/pipeline-lab.ts';
import type { FakeIntegration } from '../testing/pipeline-lab.ts';
import { owedFor } from '../obligations.ts';

let lab: PipelineLab;
let silenced: Set<string>;
beforeEach(() => {
  lab = new PipelineLab();
  silenced = new Set();
});

/** An integration and a pipeline that mutes the instances in `silenced`. */
function notifying(
  muteAction: MuteAction,
  rest: Partial<FakeIntegration> = {},
  results = [SENT],
): { readonly target: FakeIntegration; readonly subject: NotificationPipeline } {
  const target = integration(results, { muteAction, ...rest });
  const decide = (labels: { get(name: string): string }): MuteDecision =>
    silenced.has(labels.get('instance'))
      ? { kind: 'muted', by: 'silence', ids: ['s'] }
      : { kind: 'active' };
  return { target, subject: lab.pipeline([target], { silences: { decide } }) };
}

/** The resolved alerts that the group keeps. */
const awaitedBy = ({ obligations }: FlushReport): readonly string[] =>
  Array.from(owedFor('deferred', obligations)[0]?.alerts ?? [], (labels) => labels.get('instance'));

const flush = (subject: NotificationPipeline, ...alerts: FlushedAlert[]): Promise<FlushReport> =>
  lab.handle(subject, lab.flush(...alerts));

describe('an alert that is muted after it was notified', () => {
  it.each<[MuteAction, string[]]>([
    ['ignore', []],
    ['send_resolved_when_muted', ['1:resolved']],
    ['treat_mute_as_resolved', ['1:resolved']],
  ])('and then resolves is, with %s, notified as %j', async (action, end) => {
    const { target, subject } = notifying(action);
    await flush(subject, lab.firing('1'));
    silenced.add('1');
    expect((await flush(subject, lab.resolved('1'))).success).toBe(true);
    expect(instances(target.received[1])).toEqual(end);
    const counted = await lab.registry.getSingleMetricAsString('tocsin_resolved_after_mute_total');
    expect(counted).toMatch(new RegExp(` ${end.length}$`));
  });

  it('resolves immediately with treat_mute_as_resolved, and fires again when unmuted', async () => {
    const { target, subject } = notifying('treat_mute_as_resolved');
    await flush(subject, lab.firing('1'));
    silenced.add('1');
    await flush(subject, lab.firing('1'));
    await flush(subject, lab.firing('1'));
    expect(target.received.map(instances)).toEqual([['1:firing'], ['1:resolved']]);
    expect(target.received[1]?.alerts[0]?.alert.endsAtMs).toBe(lab.clock.now());
    silenced.clear();
    await flush(subject, lab.firing('1'));
    expect(target.received[2]?.reason).toBe('first notification');
  });

  it('delays the resolved notification of its group while it fires', async () => {
    const { target, subject } = notifying('send_resolved_when_muted');
    await flush(subject, lab.firing('1'), lab.firing('2'));
    silenced.add('1');
    const waiting = await flush(subject, lab.firing('1'), lab.resolved('2'));
    expect([target.received.length, awaitedBy(waiting)]).toEqual([1, ['2']]);
    await flush(subject, lab.resolved('1'), lab.resolved('2'));
    expect(instances(target.received[1])).toEqual(['1:resolved', '2:resolved']);
  });

  it('is in the final notification even if intermediate ones omitted it', async () => {
    const { target, subject } = notifying('send_resolved_when_muted');
    await flush(subject, lab.firing('1'));
    silenced.add('1');
    await flush(subject, lab.firing('1'), lab.firing('2'));
    const kept = await flush(subject, lab.resolved('1'), lab.firing('2'), lab.firing('3'));
    expect(awaitedBy(kept)).toEqual(['1']);
    const all = ['1', '2', '3'].map((each) => lab.resolved(each));
    expect(awaitedBy(await flush(subject, ...all))).toEqual([]);
    expect(target.received.map(instances)).toEqual([
      ['1:firing'],
      ['2:firing'],
      ['2:firing', '3:firing'],
      ['1:resolved', '2:resolved', '3:resolved'],
    ]);
    expect([...([...lab.memory.entries()][0]?.receiverData.keys() ?? [])]).toEqual([
      'tocsin_owner',
    ]);
  });

  it('is sent again if the final notification fails', async () => {
    const { target, subject } = notifying('send_resolved_when_muted', {}, [
      SENT,
      failing(false),
      SENT,
    ]);
    await flush(subject, lab.firing('1'));
    silenced.add('1');
    expect((await flush(subject, lab.resolved('1'))).success).toBe(false);
    expect((await flush(subject, lab.resolved('1'))).success).toBe(true);
    expect(target.received.slice(1).map(instances)).toEqual([['1:resolved'], ['1:resolved']]);
  });

  it('is notified as resolved if it was muted during the retries', async () => {
    const results = [SENT, failing(true), SENT];
    const { target, subject } = notifying('send_resolved_when_muted', {}, results);
    await flush(subject, lab.firing('1'));
    const retried = lab.handle(subject, lab.flush(lab.resolved('1')));
    await lab.clock.advance(0);
    silenced.add('1');
    await lab.clock.advance(10_000);
    expect(awaitedBy(await retried)).toEqual([]);
    expect(target.received.map(instances)).toEqual([['1:firing'], ['1:resolved'], ['1:resolved']]);
  });

  it('stays in its group when it was muted while others were retried', async () => {
    const results = [SENT, failing(true), SENT];
    const { target, subject } = notifying('send_resolved_when_muted', {}, results);
    await flush(subject, lab.firing('1'), lab.firing('2'));
    const retried = lab.handle(subject, lab.flush(lab.resolved('1'), lab.firing('2')));
    await lab.clock.advance(0);
    silenced.add('1');
    await lab.clock.advance(10_000);
    expect(awaitedBy(await retried)).toEqual(['1']);
    await flush(subject, lab.resolved('1'), lab.resolved('2'));
    expect(instances(target.received.at(-1))).toEqual(['1:resolved', '2:resolved']);
  });

  it('is not notified as resolved if it is unmuted before the retry', async () => {
    const results = [SENT, failing(true), SENT];
    const { target, subject } = notifying('treat_mute_as_resolved', {}, results);
    await flush(subject, lab.firing('1'));
    silenced.add('1');
    const retried = lab.handle(subject, lab.flush(lab.firing('1')));
    await lab.clock.advance(0);
    silenced.clear();
    await lab.clock.advance(10_000);
    expect((await retried).integrations).toMatchObject([{ kind: 'skipped', reason: 'none' }]);
    expect(target.received).toHaveLength(2);
  });

  it('causes no notification without send_resolved', async () => {
    const { target, subject } = notifying('treat_mute_as_resolved', { sendResolved: false });
    await flush(subject, lab.firing('1'));
    silenced.add('1');
    await flush(subject, lab.resolved('1'));
    expect(target.received).toHaveLength(1);
  });
});

it('sends no resolution for an alert that was always muted', async () => {
  const { target, subject } = notifying('send_resolved_when_muted');
  silenced.add('1');
  await flush(subject, lab.firing('1'));
  expect(awaitedBy(await flush(subject, lab.resolved('1')))).toEqual([]);
  await flush(subject, lab.firing('2'), lab.resolved('1'));
  await flush(subject, lab.resolved('2'), lab.resolved('1'));
  expect(target.received.map(instances)).toEqual([['2:firing'], ['2:resolved']]);
});

it('waits for peers before the final notification, and sends it once', async () => {
  const { target, subject: first } = notifying('send_resolved_when_muted');
  await flush(first, lab.firing('1'));
  silenced.add('1');
  const decide = (): MuteDecision => ({ kind: 'muted', by: 'silence', ids: ['s'] });
  lab.registry.clear();
  const second = lab.pipeline([target], { silences: { decide } }, lab.position(15));
  const waiting = lab.handle(second, lab.flush(lab.resolved('1')), 20_000);
  await flush(first, lab.resolved('1'));
  await waiting;
  expect(target.received.map(instances)).toEqual([['1:firing'], ['1:resolved']]);
});
