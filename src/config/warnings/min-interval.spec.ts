import { describe, expect, it } from '@jest/globals';
import { loadConfig } from '../load.ts';

const HOOK = "webhook_configs: [{ url: 'http://x' }]";
const MAIN = `
route: { receiver: team }
receivers: [{ name: team, ${HOOK} }, { name: mail, ${HOOK} }]`;

function warningsOf(text: string): readonly string[] {
  const extensions = { file: 'b.yml', text };
  const { warnings } = loadConfig({ text: MAIN, file: 'a.yml', mode: 'fallback', extensions });
  return warnings.flatMap(({ line, code }) =>
    code.startsWith('min_interval') ? `${line} ${code}` : [],
  );
}

const phone = (interval: string): string =>
  `http_configs: [{ url: 'http://x', min_interval: ${interval} }]`;

const withSteps = (interval: string): string => `people: [{ name: alice }, { name: bob }]
contact_methods: [{ name: call, ${phone(interval)} }, { name: unused, ${phone('1h')} }]
schedules: [{ name: ops, location: UTC, rotations: [{ start: '2026-01-05T09:00', every: 1w, members: [alice, bob] }] }]
receivers: [{ name: team, escalation: { schedule: ops, steps: [{ by: call }, { after: 5m, receiver: mail }] } }]`;

const withFollowUp = (unless: string, after: string): string =>
  `receivers: [{ name: team, ${phone('3m')}, follow_ups: [{ unless: ${unless}, after: ${after}, receiver: mail }] }]`;

describe('min_interval_delays_page', () => {
  it('reports a contact method of a step once, if its interval exceeds 45 seconds by more than 2 minutes', () => {
    expect(warningsOf(withSteps('166s'))).toEqual(['2 min_interval_delays_page']);
    expect(warningsOf(withSteps('165s'))).toEqual([]);
  });

  it('allows a call only 45 seconds', () => {
    const call = (interval: string): string =>
      withSteps(`${interval}, form: { say: '{{ .Speech }}' }`);
    expect(warningsOf(call('46s'))).toEqual(['2 min_interval_delays_page']);
    expect(warningsOf(call('45s'))).toEqual([]);
  });

  it('compares with the delay of an `unless: delivered` follow-up', () => {
    expect(warningsOf(withFollowUp('delivered', '30s'))).toEqual(['1 min_interval_delays_page']);
    expect(warningsOf(withFollowUp('delivered', '5m'))).toEqual([]);
    expect(warningsOf(withFollowUp('acknowledged', '30s'))).toEqual([]);
  });
});

describe('min_interval_drops_alert', () => {
  it.each([
    [false, '1m, send_resolved: false', ['1 min_interval_drops_alert']],
    [true, '1h, send_resolved: false', []],
    [false, '0s, send_resolved: false', []],
    [false, '1m', []],
  ])('checks digest: %s with min_interval: %s', (digest, settings, expected) => {
    const text = `receivers: [{ name: team, digest: ${digest}, ${phone(settings)} }]`;
    expect(warningsOf(text)).toEqual(expected);
  });
});
