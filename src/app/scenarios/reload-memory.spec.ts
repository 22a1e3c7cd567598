import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from '@jest/globals';
import { Engine } from '../testing/engine.ts';

/** No integration, because the engine keeps every notification, and with it the group. */
const FILES = {
  main: `
route: { receiver: team, group_by: [alertname], group_wait: 10s, group_interval: 1m }
receivers: [{ name: team }]
`,
  extensions: '{}',
};
const ROUNDS = 8;

async function collectGarbage(): Promise<void> {
  // A WeakRef keeps its target alive until the current job ends.
  await setImmediate();
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
}

it('frees resolved groups although each was firing during a reload with its successor', async () => {
  const engine = await Engine.start(FILES, '2026-03-02T00:00:00Z');
  const groups: WeakRef<object>[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    engine.fire(`Alert${round}`);
    const firing = [...engine.router.generation.dispatcher.groups()];
    groups.push(...firing.slice(-1).map((group) => new WeakRef(group)));
    await engine.reload({});
    if (round > 0) engine.resolve(`Alert${round - 1}`);
    await engine.until(`00:${5 * (round + 1)}:00`);
  }

  await collectGarbage();

  const isRetained = groups.map((group) => group.deref() !== undefined);
  expect([isRetained[0], isRetained[ROUNDS - 1]]).toEqual([false, true]);
});
