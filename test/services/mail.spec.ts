import { describe, expect, it } from '@jest/globals';
import { MINUTE_MS } from '../../src/base/duration.ts';
import { FIRST_REPLICA } from '../../src/cluster/testing/first-replica.ts';
import type { Peers } from '../../src/notify/dependencies.ts';
import { mail } from '../../src/receivers/kinds/email/testing/service.ts';
import { alerts } from './alerts.ts';
import { Lab } from './lab.ts';

function lab(to: string, ports: { readonly peers?: Peers } = {}, digest?: true): Lab {
  const server = { smarthost: 'mail.test:25', require_tls: false };
  const item = { ...server, from: 'am@example.org', to, send_resolved: true };
  const extensions = { receivers: [{ name: 'team', digest }] };
  return new Lab({ kind: 'email', name: 'mail', item, service: mail, extensions }, ports);
}

/** The recipients of each email, in order. */
function recipients({ service }: Lab): readonly string[] {
  return service.shown.map(({ destination }) => destination);
}

describe.each([
  ['one process', {}],
  ['a cluster replica', { peers: FIRST_REPLICA }],
])('email from %s', (_name, ports) => {
  it('reaches each recipient once while one address is greylisted across flushes', async () => {
    const harness = lab('a@example.org, new@example.org, b@example.org', ports);
    const group = alerts(2, harness.clock.now());
    const first = await harness.notify(group, { forMs: 5 * MINUTE_MS });
    expect(first.integrations).toMatchObject([
      { kind: 'failed', message: expect.stringContaining('new@example.org: 450 4.2.0 greylisted') },
    ]);
    expect(recipients(harness)).toEqual(['a@example.org, b@example.org']);
    const second = await harness.notify(group);
    expect(second.integrations).toMatchObject([{ kind: 'sent' }]);
    expect(recipients(harness)).toEqual(['a@example.org, b@example.org', 'new@example.org']);
  });

  it.each(['full', 'gone'])(
    'sends each group of a digest once to the other recipients if a mailbox is %s',
    async (mailbox) => {
      const harness = lab(`a@example.org, ${mailbox}@example.org`, ports, true);
      const groups = Array.from({ length: 100 }, (_, i) => `Storm${1000 + i}`);
      await harness.notifyOfMany(groups, 5 * MINUTE_MS);
      const texts = harness.service.shown.map(({ text }) => text);
      const mailsOf = (group: string): number =>
        texts.filter((text) => text.includes(group)).length;
      expect(groups.filter((group) => mailsOf(group) !== 1)).toEqual([]);
    },
  );

  it('sends each group of a storm its own email, because the mailbox may open tickets', async () => {
    const harness = lab('tickets@example.org', ports);
    const groups = Array.from({ length: 100 }, (_, i) => `Storm${1000 + i}`);
    await harness.notifyOfMany(groups, 5 * MINUTE_MS);
    expect(harness.service.shown).toHaveLength(groups.length);
  });

  it('retries an unknown recipient for 15 minutes, and only in the first notification', async () => {
    const harness = lab('a@example.org, gone@example.org', ports);
    const group = alerts(1, harness.clock.now());
    const outcomes = [];
    for (let i = 0; i < 4; i++)
      outcomes.push(...(await harness.notify(group, { forMs: 5 * MINUTE_MS })).integrations);
    expect(outcomes.map(({ kind }) => kind)).toEqual(['failed', 'failed', 'failed', 'sent']);
    const second = await harness.notify(group, { group: 'other' });
    expect(second.integrations).toMatchObject([{ kind: 'sent', attempts: 1 }]);
    expect(recipients(harness)).toEqual(['a@example.org', 'a@example.org']);
  });

  it('notifies the other recipients again when the group changes', async () => {
    const harness = lab('a@example.org, full@example.org', ports);
    await harness.notify(alerts(1, harness.clock.now()), { forMs: 5 * MINUTE_MS });
    await harness.notify(alerts(2, harness.clock.now()), { forMs: 5 * MINUTE_MS });
    expect(recipients(harness)).toEqual(['a@example.org', 'a@example.org']);
  });

  it('notifies the other recipients of an alert that fires again after a partly delivered resolution', async () => {
    const harness = lab('a@example.org, full@example.org', ports);
    const flush = (resolved: number): Promise<unknown> =>
      harness.notify(alerts(1, harness.clock.now(), resolved), { forMs: 5 * MINUTE_MS });
    const firing = alerts(1, harness.clock.now());
    for (let i = 0; i < 4; i++) await harness.notify(firing, { forMs: 5 * MINUTE_MS });
    // The retry window of the full mailbox starts over after an idle hour.
    await harness.clock.advance(60 * MINUTE_MS);
    await flush(1);
    await flush(0);
    const statuses = harness.service.shown.map(({ text }) => /FIRING|RESOLVED/.exec(text)?.[0]);
    expect(statuses).toEqual(['FIRING', 'RESOLVED', 'FIRING']);
  });

  it('eventually skips a full mailbox, so that the others get the resolved notification', async () => {
    const harness = lab('a@example.org, full@example.org', ports);
    const now = harness.clock.now();
    for (let i = 0; i < 4; i++) await harness.notify(alerts(1, now), { forMs: 5 * MINUTE_MS });
    expect(recipients(harness)).toHaveLength(1);
    expect(harness.logger.lines).toContainEqual(
      expect.objectContaining({
        level: 'warn',
        fields: expect.objectContaining({
          warning: 'send RCPT command: full@example.org: 452 4.2.2 mailbox full',
        }),
      }),
    );
    await harness.notify(alerts(1, now, 1));
    expect(recipients(harness)).toHaveLength(2);
  });
});

describe('email', () => {
  it('for many groups is not delayed by a limit of ten messages per connection', async () => {
    const harness = lab('a@example.org');
    for (let i = 0; i < 25; i++) {
      const report = await harness.notify(alerts(1, harness.clock.now()), {
        group: `${i}`,
        forMs: 0,
      });
      expect(report.integrations).toMatchObject([{ kind: 'sent', attempts: 1 }]);
    }
  });
});
