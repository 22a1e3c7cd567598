import { describe, expect, it } from '@jest/globals';
import { MINUTE_MS } from '../../base/duration.ts';
import { Engine } from '../../app/testing/engine.ts';

const HOOK = `webhook_configs: [{ url: 'http://hook/' }]`;
const FILES = {
  main: `
route: { receiver: chat, group_wait: 0s, group_interval: 1m }
receivers: [{ name: chat, ${HOOK} }, { name: phone, ${HOOK} }, { name: lead, ${HOOK} }]`,
  extensions: `
receivers:
  - { name: chat, follow_ups: [{ unless: acknowledged, after: 1m, receiver: phone, repeat_interval: 5m }] }
  - { name: phone, follow_ups: [{ unless: acknowledged, after: 3m, receiver: lead }] }`,
};
const START = '2026-03-02T02:00:00Z';

/** Like Prometheus, with a lifetime of four minutes. */
function send(engine: Engine): void {
  engine.post('A', { startsAtMs: Date.parse(START), endsAtMs: engine.clock.now() + 4 * MINUTE_MS });
}

/** Starts a server on the state of 02:02:30, when `phone` had been notified and `lead` had not. */
async function restoredAfter(minutes: number): Promise<Engine> {
  const engine = await Engine.start(FILES, START);
  for (const time of ['02:01', '02:02', '02:02:30']) {
    send(engine);
    await engine.until(time);
  }
  return engine.crash(minutes * MINUTE_MS);
}

const pages = ({ notified }: Engine): readonly string[] =>
  notified.slice(2).filter((line) => line.endsWith(' A'));

describe('a restored alert whose lifetime has passed since the state was saved', () => {
  it('pages no later step if its sender never resends it', async () => {
    const engine = await restoredAfter(30);
    await engine.until('02:45');
    expect(pages(engine)).toEqual([]);
  });

  it('reaches the overdue step as soon as it is resent', async () => {
    const engine = await restoredAfter(30);
    await engine.until('02:33:10');
    send(engine);
    await engine.until('02:34');
    expect(pages(engine)).toEqual(['02:33:10 lead A', '02:33:30 phone A']);
  });
});

it('does not wait for a resend after a shorter downtime', async () => {
  const engine = await restoredAfter(2);
  await engine.until('02:05');
  expect(pages(engine)).toEqual(['02:04:40 lead A']);
});
