import { beforeEach, expect, it } from '@jest/globals';
import { sleep } from '../../base/clock.ts';
import { FlushTrace } from '../flush-trace.ts';
import type { Flush } from '../flush.ts';
import type { Notification, SendResult } from '../notifier.ts';
import {
  failing,
  type FakeIntegration,
  instances,
  integration,
  PipelineLab,
  SENT,
} from '../testing/pipeline-lab.ts';

const SECOND = 1000;

let lab: PipelineLab;
beforeEach(() => {
  lab = new PipelineLab();
});

/** Responds to each request after the given number of seconds. */
function slowEmail(...responses: readonly (readonly [number, SendResult])[]): FakeIntegration {
  const received: Notification[] = [];
  const notify = async (notification: Notification, signal: AbortSignal): Promise<SendResult> => {
    const [seconds, result] = responses[received.push(notification) - 1] ?? [0, SENT];
    await sleep(lab.clock, seconds * SECOND, signal);
    return signal.aborted ? failing(true, 'aborted') : result;
  };
  const email = { name: 'email', type: 'email', outlivesFlush: true, notifier: { notify } };
  return { ...integration([], email), received };
}

const flushOf = (...names: readonly string[]): Flush => ({
  ...lab.flush(...names.map((name) => lab.firing(name))),
  timeoutMs: 10 * SECOND,
  trace: new FlushTrace(),
});

it('an attempt that hangs holds up no other integration', async () => {
  const [email, webhook] = [slowEmail([300, SENT]), integration()];
  const pipeline = lab.pipeline([email, webhook]);
  await lab.handle(pipeline, flushOf('1'), 10 * SECOND);
  const report = await lab.handle(pipeline, flushOf('1', '2'), 10 * SECOND);
  expect(webhook.received.map(instances)).toEqual([['1:firing'], ['1:firing', '2:firing']]);
  expect(email.received).toHaveLength(1);
  expect(report.success).toBe(false);
});

it('a late failure is counted, traced and retried by the flush that waits for it', async () => {
  const email = slowEmail([15, failing(true)]);
  const pipeline = lab.pipeline([email]);
  await lab.handle(pipeline, flushOf('1'), 10 * SECOND);
  const next = flushOf('1');
  const report = await lab.handle(pipeline, next, 5 * SECOND);
  expect(report).toMatchObject({ success: true, integrations: [{ kind: 'sent' }] });
  expect(next.trace?.attempts.map(({ outcome }) => outcome)).toEqual(['failed', 'sent']);
  expect(await lab.counter('notifications_failed_total', { integration: 'email' })).toBe(1);
});

it('a late failure is reported although its retry outlives the flush too', async () => {
  const pipeline = lab.pipeline([slowEmail([15, failing(true, '451 try later')], [15, SENT])]);
  await lab.handle(pipeline, flushOf('1'), 10 * SECOND);
  const { integrations } = await lab.handle(pipeline, flushOf('1'), 10 * SECOND);
  expect(integrations).toMatchObject([{ message: expect.stringContaining('451 try later') }]);
});

it('a success between two flushes is reported and traced once', async () => {
  const pipeline = lab.pipeline([slowEmail([15, SENT])]);
  await lab.handle(pipeline, flushOf('1'), 20 * SECOND);
  const flushes = [flushOf('1'), flushOf('1')];
  const kinds: unknown[] = [];
  for (const each of flushes) kinds.push((await lab.handle(pipeline, each)).integrations[0]?.kind);
  expect(kinds).toEqual(['sent', 'skipped']);
  expect(flushes.map(({ trace }) => trace?.attempts.length)).toEqual([1, 0]);
});

it('a flush whose alerts are all muted keeps them until the attempt has ended', async () => {
  let isSilenced = false;
  const muted = { kind: 'muted', by: 'silence', ids: ['s'] } as const;
  const silences = { decide: () => (isSilenced ? muted : ({ kind: 'active' } as const)) };
  const pipeline = lab.pipeline([slowEmail([25, SENT])], { silences });
  await lab.handle(pipeline, flushOf('1'), 10 * SECOND);
  isSilenced = true;
  expect((await lab.handle(pipeline, flushOf('1'), 10 * SECOND)).success).toBe(false);
  const report = await lab.handle(pipeline, flushOf('1'), 10 * SECOND);
  expect(report).toMatchObject({ success: true, integrations: [{ kind: 'sent' }] });
});
