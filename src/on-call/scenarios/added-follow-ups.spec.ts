import { expect, it } from '@jest/globals';
import { Engine, type Files } from '../../app/testing/engine.ts';

const HOOK = "webhook_configs: [{ url: 'http://hooks.test/' }]";
const main = `
route: { receiver: db, group_wait: 30s, group_interval: 1m }
receivers: [{ name: db, ${HOOK} }, { name: lead, ${HOOK} }, { name: director, ${HOOK} }]`;
const extensions = `
receivers:
  - name: db
    follow_ups:
      - { receiver: lead, after: 5m, unless: acknowledged }
      - { receiver: director, after: 10m, unless: acknowledged }`;

it.each([
  ['reload', (engine: Engine, next: Files) => engine.reload(next).then(() => engine)],
  ['restart', (engine: Engine, next: Files) => engine.restart(next)],
])('follow-ups that a %s adds count from the next flush of a firing alert', async (_by, load) => {
  const before = await Engine.start({ main, extensions: '' }, '2026-03-02T02:00:00Z');
  before.fire('A');
  await before.until('02:20:00');
  const engine = await load(before, { main, extensions });
  await engine.until('02:35:00');
  expect(engine.notified).toEqual(['02:00:30 db A', '02:25:30 lead A', '02:30:30 director A']);
});
