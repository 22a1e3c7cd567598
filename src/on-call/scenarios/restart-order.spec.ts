import { expect, it } from '@jest/globals';
import { Engine } from '../../app/testing/engine.ts';

const HOOK = `webhook_configs: [{ url: 'http://hook/' }]`;
const CALL = `http_configs: [{ url: 'http://phone/', form: { Text: '{{ .Speech }}' } }]`;

/** Both alerts reach all steps and are acknowledged. A resolves, and the acknowledgement ends before the next flush. */
async function restarted(phone: string): Promise<readonly string[]> {
  const main = `
route: { receiver: team, group_wait: 30s, group_interval: 5m }
receivers: [{ name: team, ${HOOK} }, { name: phone }, { name: lead, ${HOOK} }]`;
  const extensions = `
receivers:
  - { name: team, follow_ups: [{ unless: acknowledged, after: 1m, receiver: phone }] }
  - { name: phone, ${phone}, follow_ups: [{ unless: acknowledged, after: 1m, receiver: lead }] }`;
  const engine = await Engine.start({ main, extensions }, '2026-03-02T02:00:00Z');
  engine.fire('A B');
  await engine.until('02:02:40');
  const withdraw = await engine.acknowledge('A B');
  await engine.until('02:02:50');
  engine.resolve('A');
  await engine.until('02:03');
  await withdraw();
  await engine.until('02:20');
  return engine.notified.slice(3).toSorted();
}

it('pages each step at its turn after a restart, although a resolution has listed the alert', async () => {
  expect(await restarted(HOOK)).toEqual([
    '02:03:00 lead -A B',
    '02:03:00 phone -A B',
    '02:03:00 team -A B',
    '02:04:00 phone B',
    '02:05:00 lead B',
  ]);
});

it('places no call for that resolution', async () => {
  const calls = (await restarted(CALL)).filter((line) => line.includes('phone'));
  expect(calls).toEqual([expect.stringMatching(/^02:04:00 phone .*B$/)]);
});
