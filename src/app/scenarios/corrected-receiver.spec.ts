// Loading a configuration flushes the groups whose last notification failed, and no others.
import { describe, expect, it } from '@jest/globals';
import { Engine, type Files } from '../testing/engine.ts';

const HOOK = "webhook_configs: [{ url: 'http://hooks.test/' }]";

const files = (pager = HOOK): Files => ({
  main: `
route:
  receiver: chat
  routes: [{ receiver: pager, continue: true }, { receiver: chat }]
receivers: [{ name: chat, ${HOOK} }, { name: pager, ${pager} }]`,
  extensions: '',
});

/** The pager rejects A at 02:00:30, and accepts notifications from 02:01. */
async function rejectPage(): Promise<Engine> {
  const engine = await Engine.start(files(), '2026-03-02T02:00:00Z');
  engine.rejectNotifications('pager');
  engine.fire('A');
  await engine.until('02:01:00');
  engine.cut('pager', false);
  return engine;
}

const pages = ({ notified }: Engine): string[] => notified.filter((line) => line.includes('pager'));

describe.each([
  ['reload', (engine: Engine, next: Files) => engine.reload(next).then(() => engine)],
  ['restart', (engine: Engine, next: Files) => engine.restart(next)],
])('a %s', (_event, load) => {
  it('sends a rejected page at once, and keeps the timers of other groups', async () => {
    const before = await rejectPage();
    before.fire('B');
    await before.until('02:02:00');
    const engine = await load(before, files());
    await engine.until('02:10:00');
    expect(engine.notified).toEqual(['02:00:30 chat A', '02:02:00 pager A B', '02:05:30 chat A B']);
  });

  it('keeps the timer once another integration has replaced the failed one', async () => {
    const replaced = files("discord_configs: [{ webhook_url: 'http://discord.test/' }]");
    const before = await load(await rejectPage(), replaced);
    await before.until('02:02:00');
    before.fire('B');
    await before.until('02:03:00');
    const engine = await load(before, replaced);
    await engine.until('02:10:00');
    expect(pages(engine)).toEqual(['02:01:00 pager A', '02:06:00 pager A B']);
  });

  it('keeps the group_wait of an alert that follows a failed resolution', async () => {
    const before = await rejectPage();
    before.cut('pager');
    await before.until('02:06:00');
    before.resolve('A');
    await before.until('02:11:00');
    before.fire('B');
    await before.until('02:11:10');
    before.cut('pager', false);
    const engine = await load(before, files());
    await engine.until('02:20:00');
    expect(pages(engine)).toEqual(['02:11:30 pager -A B']);
  });
});

describe('after the alert of a failed notification has resolved, a reload', () => {
  it('does not end its group before the next flush', async () => {
    const engine = await rejectPage();
    engine.resolve('A');
    await engine.reload({});
    await engine.until('02:02:00');
    const groups = [...engine.router.generation.dispatcher.groups()];
    expect(groups.map(({ route }) => route.options.receiver)).toContain('pager');
  });

  it('sends a rejected resolution at once', async () => {
    const engine = await rejectPage();
    await engine.until('02:06:00');
    engine.rejectNotifications('pager');
    engine.resolve('A');
    await engine.until('02:11:00');
    engine.cut('pager', false);
    await engine.reload({});
    await engine.until('02:20:00');
    expect(pages(engine)).toEqual(['02:05:30 pager A', '02:11:00 pager -A']);
  });
});
