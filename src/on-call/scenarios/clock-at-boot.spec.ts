// The host reboots during an incident, and its clock is eight hours behind.
import { expect, it } from '@jest/globals';
import { Engine } from '../../app/testing/engine.ts';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';

const HOOK = "webhook_configs: [{ url: 'http://hook/' }]";
const FILES = {
  main: `
route: { receiver: chat, group_wait: 0s, group_interval: 1h }
receivers: [{ name: chat, ${HOOK} }, { name: phone, ${HOOK} }]`,
  extensions:
    'receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: 10m, receiver: phone }] }]',
};

/** The alert fires at 10:00, and the host reboots at 10:04. */
async function rebooted(): Promise<Engine> {
  const first = await Engine.start(FILES, '2026-03-02T10:00:00Z');
  first.fire('A');
  await first.until('10:04');
  first.clock.step(-8 * HOUR_MS);
  return first.crash();
}

const escalations = ({ notified }: Engine): string[] =>
  notified.filter((line) => line.includes('phone'));

it('escalates on time once the clock is corrected', async () => {
  const engine = await rebooted();
  await engine.clock.advance(MINUTE_MS);
  engine.clock.step(8 * HOUR_MS);
  engine.app.get(WatchedClock).checkForStep();
  await engine.until('10:20');
  expect(escalations(engine)).toEqual(['10:10:00 phone A']);
});

it('counts from the restart while the clock stays behind', async () => {
  const engine = await rebooted();
  await engine.until('02:20');
  expect(escalations(engine)).toEqual(['02:14:00 phone A']);
});
