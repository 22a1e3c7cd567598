import { describe, expect, it } from '@jest/globals';
import { loadConfig, type LoadedConfig } from './load.ts';
import { ConfigError, formatProblem } from './problem.ts';

const MAIN = `
route: { receiver: chat }
time_intervals: [{ name: nights, time_intervals: [{ times: [{ start_time: '22:00', end_time: '24:00' }] }] }]
receivers:
  - name: chat
    slack_configs: [{ api_url: https://slack.example, channel: '#a' }]
  - name: phone
    pushover_configs: [{ user_key: u, token: t }]
  - name: lead
  - name: incidents
    pagerduty_configs: [{ routing_key: k }]
  - name: other-chat
    slack_configs: [{ api_url: https://slack.example, channel: '#b' }]
`;

function load(text: string): LoadedConfig {
  const extensions = { text, file: 'tocsin.yml' };
  return loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions });
}

function problems(text: string): readonly string[] {
  try {
    load(text);
    return [];
  } catch (error) {
    if (error instanceof ConfigError) return error.problems.map(formatProblem);
    throw error;
  }
}

/** A receiver with these `follow_ups` items, one per line. */
const receiver = (name: string, ...items: readonly string[]): string =>
  [`  - name: ${name}`, '    follow_ups:', ...items.map((item) => `      - ${item}`), ''].join(
    '\n',
  );
const file = (...receivers: readonly string[]): string => `receivers:\n${receivers.join('')}`;
const next = (to: string, unless = 'acknowledged'): string =>
  `{ unless: ${unless}, after: 15m, receiver: ${to} }`;

describe('follow_ups of a receiver', () => {
  it('are parsed with all their keys', () => {
    const item = `{ unless: delivered, after: 5m, receiver: phone, matchers: ['a="b"'], active_time_intervals: [nights], repeat_interval: 1h }`;
    const { config, warnings } = load(file(receiver('chat', item, next('lead'))));
    expect(warnings).toEqual([]);
    expect(config.receivers[0]?.followUps).toMatchObject([
      {
        unless: 'delivered',
        afterMs: 300_000,
        receiver: 'phone',
        matchers: [{ name: 'a', value: 'b' }],
        muteTimeIntervals: [],
        activeTimeIntervals: ['nights'],
        repeatIntervalMs: 3_600_000,
      },
      { unless: 'acknowledged', afterMs: 900_000, receiver: 'lead', repeatIntervalMs: undefined },
    ]);
  });

  it.each([
    [
      'no condition',
      '{ after: 15m, receiver: phone }',
      'missing unless in follow-up: expected acknowledged or delivered',
    ],
    [
      'another condition',
      next('phone', 'seen'),
      'invalid unless "seen": expected acknowledged or delivered',
    ],
    [
      'no time',
      '{ unless: delivered, receiver: phone }',
      'missing after: expected a duration such as 15m',
    ],
    [
      'no time for the delivery',
      '{ unless: delivered, after: 0s, receiver: phone }',
      'invalid after: unless: delivered needs time for the delivery',
    ],
    ['no receiver', '{ unless: delivered, after: 1m }', 'missing receiver in follow-up'],
    ['a receiver that is not there', next('fone'), 'undefined receiver "fone" used in follow_ups'],
    [
      'an interval that is not there',
      '{ unless: delivered, after: 1m, receiver: phone, mute_time_intervals: [days] }',
      'undefined time interval "days" used in follow_ups',
    ],
    ['itself', next('chat'), 'follow_ups of "chat" form a cycle'],
  ])('are rejected, with their location, for %s', (_what, item, message) => {
    const found = problems(file(receiver('chat', item)));
    expect(found).toHaveLength(1);
    expect(found[0]).toMatch(/^tocsin\.yml:4:\d+: receivers\[0\]\.follow_ups\[0\]/);
    expect(found[0]).toContain(message);
  });

  it('are rejected if they form a cycle', () => {
    const chain = file(
      receiver('chat', next('phone')),
      receiver('phone', next('lead')),
      receiver('lead', next('phone')),
    );
    expect(problems(chain)).toEqual([
      'tocsin.yml:7:9: receivers[1].follow_ups[0]: follow_ups of "lead" form a cycle through "phone"',
      'tocsin.yml:10:9: receivers[2].follow_ups[0]: follow_ups of "phone" form a cycle through "lead"',
    ]);
  });

  it('may reach a receiver by two paths if their timing is equal', () => {
    const at = (unless: string, times: string): string =>
      `{ unless: ${unless}, after: 1m, receiver: phone, ${times} }`;
    const both = (other: string): string =>
      file(receiver('chat', at('delivered', 'repeat_interval: 1h'), at('acknowledged', other)));
    expect(problems(both('repeat_interval: 60m'))).toEqual([]);
    expect(problems(both('active_time_intervals: [nights]'))).toEqual([
      expect.stringContaining(
        'conflicting follow-ups from "chat" to "phone": expected the same repeat_interval and time',
      ),
    ]);
  });

  it('produce warnings after a paging service and for a fallback of the same type', () => {
    const text = file(
      receiver('incidents', next('phone')),
      receiver('chat', next('other-chat', 'delivered'), next('phone', 'delivered')),
    );
    expect(load(text).warnings).toMatchObject([
      { code: 'follow_up_after_paging', file: 'tocsin.yml', line: 4 },
      { code: 'fallback_of_same_kind', file: 'tocsin.yml', line: 7 },
    ]);
  });
});
