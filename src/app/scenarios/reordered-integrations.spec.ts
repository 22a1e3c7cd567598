// An integration keeps its notification log entries when its list is edited.
import { describe, expect, it } from '@jest/globals';
import { Engine, type Files } from '../testing/engine.ts';

/** The digests of these two webhooks are equal. */
const COLLIDING = ['h77', 'h160'] as const;

const ENTRY = {
  webhook: (name: string) => `{ url: 'http://hooks.test/${name}' }`,
  email: (name: string) => `{ to: ${name}@example.com }`,
};

/** One receiver with a list of integrations, which are separated by spaces. `a#1` and `a#2` have the same address. */
class Team {
  engine!: Engine;
  #names: readonly string[] = [];
  readonly #type: keyof typeof ENTRY;
  readonly #extensions: string;
  #reported = 0;

  constructor(type: keyof typeof ENTRY = 'webhook', extensions = '') {
    this.#type = type;
    this.#extensions = extensions;
  }

  /** Alert X fires at 02:00, and is flushed at 02:00:30 and every five minutes after that. */
  async start(list: string, down?: string): Promise<this> {
    this.engine = await Engine.start(this.#files(list), '2026-03-02T02:00:00Z', {
      nameOf: ({ receiver, index }) => (receiver === 'team' ? this.#names[index] : receiver) ?? '',
    });
    if (down !== undefined) this.engine.cut(down);
    this.engine.fire('X');
    await this.until('02:01:00');
    return this;
  }

  async edit(list: string, by: 'reload' | 'restart' = 'reload'): Promise<void> {
    if (by === 'reload') await this.engine.reload(this.#files(list));
    else this.engine = await this.engine.restart(this.#files(list));
  }

  /** The notifications since the previous call, without their times. */
  async until(time: string): Promise<string[]> {
    await this.engine.until(time);
    const lines = this.engine.notified.slice(this.#reported);
    this.#reported += lines.length;
    return lines.map((line) => line.slice('02:00:00 '.length)).sort();
  }

  #files(list: string): Files {
    this.#names = list.split(' ');
    const entries = this.#names.map((name) => ENTRY[this.#type](name.replace(/#.*/, '')));
    const main = `
global: { smtp_smarthost: 'mail.test:25', smtp_from: tocsin@example.com }
route: { receiver: team }
receivers:
  - { name: team, ${this.#type}_configs: [${entries.join()}] }
  - { name: backup, webhook_configs: [${ENTRY.webhook('backup')}] }`;
    return { main, extensions: this.#extensions };
  }
}

it.each([
  ['down a', 'a down'],
  ['down', 'new down'],
])('reports an alert that ended during an outage after "%s" became "%s"', async (before, after) => {
  const team = await new Team('email').start(before, 'down');
  team.engine.resolve('X');
  await team.until('02:12:00');
  await team.edit(after);
  team.engine.cut('down', false);
  expect(await team.until('02:30:00')).toEqual(['down -X']);
});

describe.each(['reload', 'restart'] as const)('after a %s', (by) => {
  it.each([
    ['adds one above', 'a', 'new a', ['new X']],
    ['adds two around', 'a', 'new a other', ['new X', 'other X']],
    ['swaps two', 'a b', 'b a', []],
    ['removes the first', 'a b', 'b', []],
    ['removes the first and adds a last one', 'a b', 'b new', ['new X']],
    ['edits an address', 'a b', 'edited b', []],
    ['adds one above two with the same address', 'a#1 b a#2', 'a#1 new a#2 b', ['new X']],
    ['edits one of two with the same address', 'a#1 a#2', 'edited a#2', []],
    ['adds one whose digest collides', COLLIDING[0], COLLIDING.join(' '), [`${COLLIDING[1]} X`]],
  ])('that %s, only added integrations are paged', async (_edit, before, after, pages) => {
    const team = await new Team().start(before);
    await team.edit(after, by);
    expect(await team.until('02:20:00')).toEqual(pages);
    await team.edit(after, 'restart');
    team.engine.resolve('X');
    const all = after.split(' ').sort();
    expect(await team.until('02:30:00')).toEqual(all.map((name) => `${name} -X`));
    team.engine.fire('X');
    expect(await team.until('02:40:00')).toEqual(all.map((name) => `${name} X`));
  });

  it('sends a resolution before the next flush only to the integration that was paged', async () => {
    const team = await new Team().start('a');
    await team.edit('new a', by);
    team.engine.resolve('X');
    expect(await team.until('02:10:00')).toEqual(['a -X']);
  });

  it.each([
    ['down a', 'a down'],
    ['a down', 'down a'],
    ['down a', 'down'],
  ])('pages an integration that was down while "%s" became "%s"', async (before, after) => {
    const team = await new Team().start(before, 'down');
    await team.edit(after, by);
    team.engine.cut('down', false);
    expect(await team.until('02:20:00')).toEqual(['down X']);
  });

  it('pages both mailboxes for the next firing, although email sends no resolution', async () => {
    const team = await new Team('email').start('a');
    await team.edit('new a', by);
    expect(await team.until('02:10:00')).toEqual(['new X']);
    team.engine.resolve('X');
    expect(await team.until('02:20:00')).toEqual([]);
    team.engine.fire('X');
    expect(await team.until('02:30:00')).toEqual(['a X', 'new X']);
  });

  it('closes the entry of a mailbox whose alert resolves before the next flush', async () => {
    const team = await new Team('email').start('a');
    await team.edit('new a', by);
    team.engine.resolve('X');
    expect(await team.until('02:10:00')).toEqual([]);
    team.engine.fire('X');
    expect(await team.until('02:20:00')).toEqual(['a X', 'new X']);
  });
});

describe('an integration that has moved', () => {
  it('uses two integrations whose digests collide in these tests', async () => {
    const { engine } = await new Team().start(COLLIDING.join(' '));
    const [first, second] = engine.router.generation.integrations.get('team') ?? [];
    expect(first?.addressDigest).toBe(second?.addressDigest);
  });

  it('keeps its entry when its address is edited after its next notification', async () => {
    const team = await new Team().start('a');
    await team.edit('new a');
    team.engine.cut('new');
    team.engine.fire('Y');
    expect(await team.until('02:10:00')).toEqual(['a X Y']);
    await team.edit('fixed edited');
    expect(await team.until('02:20:00')).toEqual(['fixed X Y']);
  });

  it('keeps the time of its repeat', async () => {
    const team = await new Team().start('a');
    await team.edit('new a');
    expect(await team.until('06:04:00')).toEqual(['new X']);
    expect(await team.until('06:06:00')).toEqual(['a X']);
  });

  it('is not paged again for a request that was in flight during the reload', async () => {
    const team = await new Team().start('a');
    team.engine.slowDown('a', 60_000);
    team.engine.fire('Y');
    expect(await team.until('02:06:00')).toEqual(['a X Y']);
    await team.edit('new a');
    expect(await team.until('02:20:00')).toEqual(['new X Y']);
  });

  it('does not make a failing integration in its former position look notified', async () => {
    const team = await new Team().start('a');
    await team.edit('new a');
    team.engine.cut('new');
    team.engine.fire('Y');
    await team.until('02:06:00');
    const { integrations, pipeline } = team.engine.router.generation;
    const timesMs = integrations.get('team')?.map((each) => pipeline.log.lastNotifiedAtMs(each));
    const notifiedAtMs = Date.parse('2026-03-02T02:05:30Z');
    expect(timesMs?.map((atMs) => atMs === notifiedAtMs)).toEqual([false, true]);
  });

  it('counts as delivered for a fallback before the next flush', async () => {
    const fallback = `
receivers: [{ name: team, follow_ups: [{ after: 2m, unless: delivered, receiver: backup }] }]`;
    const team = await new Team('webhook', fallback).start('down a', 'down');
    await team.edit('a');
    expect(await team.until('02:20:00')).toEqual([]);
  });
});

it.each([
  ['webhook', 'a'],
  ['webhook', 'a b'],
  ['webhook', 'new b'],
  ['email', 'a b'],
] as const)('a removed %s swallows no page of the later list "%s"', async (type, list) => {
  const team = await new Team(type).start('a b');
  await team.edit('b');
  team.engine.resolve('X');
  await team.until('02:06:00');
  await team.edit(list);
  team.engine.fire('X');
  const pages = list.split(' ').map((name) => `${name} X`);
  expect(await team.until('02:07:00')).toEqual(pages.sort());
});
