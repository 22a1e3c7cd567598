import { describe, expect, it } from '@jest/globals';
import { MINUTE_MS } from '../../src/base/duration.ts';
import { json, posting } from '../../src/receivers/testing/service.ts';
import { recipeAt } from '../support/recipes.ts';
import { Lab } from './lab.ts';

const GROUPS = Array.from({ length: 500 }, (_, i) => `KubePodCrashLooping-payments-${1000 + i}`);

/** Requests go to an in-memory service, so the port is unused. */
function labOf(heading: string): Lab {
  return new Lab({
    kind: 'http',
    name: heading,
    item: recipeAt(1, heading),
    extensions: { acknowledge: { link_key_file: 'link.key' } },
    service: () =>
      posting(({ url, body }, show) => {
        const text = new URLSearchParams(body).get('Twiml') ?? url.searchParams.get('text') ?? '';
        show({ destination: url.pathname, text });
        return { ...json(202, {}), body: '0: Accepted for delivery' };
      }),
  });
}

describe.each([
  [
    'Voice call',
    30_000,
    'Warning: Kube Pod Crash Looping-payments-1000.',
    '498 more alerts are firing.',
  ],
  ['SMS', 30_000, '[FIRING:1] KubePodCrashLooping-payments-1000', '499 alert groups: 499 warning'],
])('the %s recipe', (heading, intervalMs, first, digest) => {
  it('sends two requests for 500 groups: the first group immediately, and a digest after min_interval', async () => {
    const lab = labOf(heading);
    const texts = (): readonly string[] => lab.service.shown.map(({ text }) => text);
    await lab.notifyOfMany(GROUPS, intervalMs - 1);
    expect(texts()).toEqual([expect.stringContaining(first)]);
    await lab.clock.advance(1);
    expect(texts().slice(1)).toEqual([expect.stringContaining(digest)]);
    // The digest counts as the notification of every group, so their next flush sends nothing.
    await lab.notifyOfMany(GROUPS, 10 * MINUTE_MS);
    expect(texts()).toHaveLength(2);
  });
});
