import { describe, expect, it } from '@jest/globals';
import { Engine } from '../testing/engine.ts';

const SECOND = 1000;
const EMAIL = 'email_configs: [{ to: ops@example.org }]';
const PAGERDUTY = 'pagerduty_configs: [{ routing_key: key }]';

function start(integration: string): Promise<Engine> {
  const main = `
global: { smtp_smarthost: 'mail:25', smtp_from: alerts@example.org }
route: { receiver: team, group_by: [alertname], group_wait: 5s, group_interval: 1m }
receivers: [{ name: team, ${integration} }]
`;
  return Engine.start({ main, extensions: '' }, '2026-03-02T02:00:00Z');
}

const names = (prefix: string, count: number): string =>
  Array.from({ length: count }, (_, i) => `${prefix}${i}`).join(' ');

/** The times of the messages whose alerts match. */
const timesOf = ({ notified }: Engine, alerts: RegExp): string[] =>
  notified
    .filter((line) => alerts.test(line.slice('02:00:00 team '.length)))
    .map((line) => line.slice(0, '02:00:00'.length));

describe('a backlog of alerts that began and ended during an outage', () => {
  it.each(['02:05:02', '02:12:02'])('gives way to pages that fire at %s', async (time) => {
    const engine = await start(EMAIL);
    engine.cut('team');
    engine.fire(names('Missed', 100));
    await engine.until('02:00:30');
    engine.resolve(names('Missed', 100));
    await engine.until('02:03:00');
    engine.limitRate('team', 10 * SECOND);
    engine.cut('team', false);
    await engine.until(time);
    engine.fire(names('Page', 3));
    await engine.clock.advance(5 * SECOND);
    const { length } = engine.notified;
    await engine.clock.advance(30 * SECOND);
    const next = engine.notified.slice(length).map((line) => line.split(' ').at(-1));
    expect(next).toEqual(['Page0', 'Page1', 'Page2']);
    await engine.until('02:25:00');
    expect(timesOf(engine, /^-Missed/)).toHaveLength(100);
  });
});

describe('a resolution behind pages that use up the rate limit', () => {
  /** A's resolution is due at 02:01:05. A new group fires every 10 seconds, and pages are always waiting. */
  async function resolveBehindPages(firesAgainAt?: number): Promise<Engine> {
    const engine = await start(PAGERDUTY);
    engine.limitRate('team', 10 * SECOND);
    engine.fire('A');
    await engine.until('02:00:30');
    engine.resolve('A');
    engine.fire(names('Backlog', 3));
    for (let second = 30; second < 600; second += 10) {
      if (second === firesAgainAt) engine.fire('A');
      engine.fire(`Page${second}`);
      await engine.clock.advance(10 * SECOND);
    }
    return engine;
  }

  it('goes before the pages that are five minutes newer', async () => {
    const engine = await resolveBehindPages();
    expect(timesOf(engine, /^-A$/)).toEqual(['02:06:45']);
  });

  it('counts as a page once its group fires again, so that the new page opens an incident', async () => {
    const engine = await resolveBehindPages(130);
    const messages = engine.notified.map((line) => line.split(' ').at(-1));
    expect(messages.filter((alerts) => alerts?.endsWith('A'))).toEqual(['A', '-A', 'A']);
    expect(timesOf(engine, /^-A$/)).toEqual(['02:02:15']);
  });
});
