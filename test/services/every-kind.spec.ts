import { describe, expect, it } from '@jest/globals';
import { json, plain } from '../../src/receivers/testing/service.ts';
import { alerts, nameOf, podOf } from './alerts.ts';
import { CASES } from './cases.ts';
import { Lab } from './lab.ts';

/** The flush timeout. */
const FLUSH_MS = 300_000;

/** Which of `count` alerts appear in a text. */
function named(text: string, count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => i).filter(
    (i) => text.includes(nameOf(i)) || text.includes(`pod=${podOf(i)}`),
  );
}

/** The number of omitted alerts that a text reports. */
function omittedCount(text: string): number {
  return Number(/(?:… and |"truncatedAlerts":)(\d+)/.exec(text)?.[1] ?? 0);
}

describe.each(CASES.map((each) => [each.kind, each.name, each] as const))(
  '%s, %s',
  (_kind, _name, each) => {
    it.each([1, 40, 500, 1000])(
      'shows a group of %i alerts once and names the most severe',
      async (count) => {
        const lab = new Lab(each);
        const report = await lab.notify(alerts(count, lab.clock.now()));
        expect(report.integrations).toMatchObject([{ kind: 'sent', attempts: 1 }]);
        expect(lab.service.shown).toHaveLength(1);
        const text = lab.service.shown[0]?.text ?? '';
        expect(text).toContain('KubePodCrashLooping');
        if (each.onlyCounts === true) return;
        const shown = named(text, count);
        expect(shown).toContain(Math.min(6, count - 1));
        expect(shown.length + omittedCount(text)).toBe(count);
      },
    );

    it('includes the acknowledgement link for any number of alerts', async () => {
      const ack_url = `https://tocsin.example/ack/${'0f'.repeat(28)}`;
      const hasOwnTexts = JSON.stringify(each.item).includes('{{');
      for (const count of [1, 500]) {
        const lab = new Lab(each);
        if (!lab.isForPeople || hasOwnTexts || each.onlyCounts === true) return;
        await lab.notify(alerts(count, lab.clock.now()), { routeLabels: { ack_url } });
        expect(lab.service.shown[0]?.text).toContain(ack_url);
      }
    });

    it('handles text of any length and content', async () => {
      const lab = new Lab(each);
      const long = alerts(3, lab.clock.now(), 1, { team: '值班 "x" & <y>_*'.repeat(200) });
      const report = await lab.notify(long);
      expect(report.integrations).toMatchObject([{ kind: 'sent', attempts: 1 }]);
      expect(lab.service.shown).toHaveLength(1);
    });

    it('shows a resolved group once', async () => {
      const lab = new Lab({ ...each, item: { ...each.item, send_resolved: true } });
      const now = lab.clock.now();
      await lab.notify(alerts(2, now));
      const report = await lab.notify(alerts(2, now, 2));
      expect(report.integrations).toMatchObject([{ kind: 'sent', reason: 'all alerts resolved' }]);
      const ends = lab.service.shown.slice(each.isOneForGroup === true ? 0 : 1);
      expect(ends).toHaveLength(1);
      expect(ends[0]?.state ?? ends[0]?.text.toLowerCase()).toMatch(/resolved/);
    });

    it.each([
      ['no connection', () => Promise.reject(new Error('read ECONNRESET'))],
      ['503', () => Promise.resolve(plain(503, 'upstream connect error'))],
      ['429 with a time', () => Promise.resolve(json(429, {}, { 'retry-after': '3' }))],
      ['429 without one', () => Promise.resolve(plain(429, 'slow down'))],
    ])('shows a group once after %s', async (what, failure) => {
      // A response with a retry time is always retried.
      const isFinal = each.isFinalAt429 === true && what === '429 without one';
      const lab = new Lab(each);
      let requests = 0;
      lab.fault = async (_request, respond) => (++requests < 3 ? failure() : respond());
      const group = alerts(3, lab.clock.now());
      let report = await lab.notify(group, { forMs: FLUSH_MS });
      // A service that blocks senders for minutes is reached by a later flush.
      for (let flush = 1; flush < 6 && !isFinal && report.integrations[0]?.kind !== 'sent'; flush++)
        report = await lab.notify(group, { forMs: FLUSH_MS });
      expect(report.integrations).toMatchObject([{ kind: isFinal ? 'failed' : 'sent' }]);
      expect(lab.service.shown).toHaveLength(isFinal ? 0 : 1);
    });

    it('shows a group once if a gateway confirms it instead of the service', async () => {
      const lab = new Lab(each);
      lab.fault = async ({ method }, respond) => {
        const own = respond();
        return method === 'POST' && own.status < 300 && lab.service.shown.length > 0
          ? plain(200, 'OK', { 'content-type': 'text/html' })
          : own;
      };
      const report = await lab.notify(alerts(3, lab.clock.now()), { forMs: 300_000 });
      expect(report.integrations).toMatchObject([{ kind: 'sent', attempts: 1 }]);
      expect(lab.service.shown).toHaveLength(1);
    });
  },
);
