import { describe, expect, it } from '@jest/globals';
import { MINUTE_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import type { Integration } from '../notifier.ts';
import { carryOverMsOf } from './undelivered.ts';

const every = (minutes: number): Integration['minInterval'] => ({
  everyMs: minutes * MINUTE_MS,
  destinationKey: 'sms',
});

describe('the carry-over', () => {
  it.each([
    ['lasts for two intervals', { minInterval: every(10) }, 20],
    ['lasts for at least five minutes', { minInterval: every(1) }, 5],
    ['does not apply without min_interval', { minInterval: undefined }, 0],
    ['does not apply with send_resolved', { minInterval: every(1), sendResolved: true }, 0],
    ['does not apply to a call', { minInterval: every(1), isCall: true }, 0],
  ])('%s', (_title, settings, minutes) => {
    const integration = stub<Integration>({ sendResolved: false, isCall: false, ...settings });
    expect(carryOverMsOf(integration)).toBe(minutes * MINUTE_MS);
  });
});
