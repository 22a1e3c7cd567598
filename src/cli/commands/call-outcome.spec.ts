import { expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import type { CallOutcome } from '../../contract/call-outcomes.ts';
import { awaitCallOutcome } from './call-outcome.ts';

it.each<[CallOutcome, boolean, string]>([
  ['answered', true, 'answered'],
  ['unanswered', true, 'unanswered'],
  ['busy', false, 'the line was busy'],
  ['queued', false, 'no outcome within 2m: the provider probably cannot reach'],
])('reports a call that is %s after a minute', async (outcome, isSuccess, text) => {
  const clock = new ManualClock();
  const reportedMs = clock.monotonic() + 60_000;
  const read = async (): Promise<CallOutcome> =>
    clock.monotonic() < reportedMs ? 'queued' : outcome;
  const result = awaitCallOutcome(read, 120_000, clock);
  await clock.advance(120_000);
  expect(await result).toEqual({ isSuccess, text: expect.stringContaining(text) });
});
