import { describe, expect, it } from '@jest/globals';
import { loadConfig } from '../load.ts';

const HOOK = 'webhook_configs: [{ url: "http://x" }]';

/** `receivers` are items of the extensions file, from line 2. */
function warningsOf(route: string, ...receivers: readonly string[]): readonly string[] {
  const text = `
route: ${route}
receivers: [${['team', 'first', 'a', 'b'].map((name) => `{ name: ${name}, ${HOOK} }`).join(', ')}]
time_intervals:
  - { name: office, time_intervals: [{ weekdays: ['monday:friday'] }] }
  - { name: weekend, time_intervals: [{ weekdays: [saturday, sunday] }] }`;
  const extensions = {
    file: 'b.yml',
    text: `receivers:\n${receivers.map((each) => `  - ${each}\n`).join('')}`,
  };
  const { warnings } = loadConfig({ text, file: 'a.yml', mode: 'fallback', extensions });
  return warnings.map(({ line, code, message }) => `${line} ${code}: ${message}`);
}

/** The second step is on line 3, and the third on line 4. */
const steps = (second: string, third = ''): string =>
  `{ name: team, escalation: { steps: [{ receiver: first },
      { after: 5m, receiver: a, ${second} },
      { after: 5m, receiver: b, ${third} }] } }`;

describe('step_holds_later_steps', () => {
  it.each([
    ['active_time_intervals: [office]', ''],
    ['active_time_intervals: [office]', 'mute_time_intervals: [office]'],
    ['active_time_intervals: [office]', 'active_time_intervals: [office, weekend]'],
    ['mute_time_intervals: [office, weekend]', 'mute_time_intervals: [weekend]'],
  ])('reports { %s } before { %s }, and suggests two routes', (second, third) => {
    expect(warningsOf('{ receiver: team }', steps(second, third))).toEqual([
      expect.stringMatching(/^3 step_holds_later_steps: .* two routes: .*continue: true/),
    ]);
  });

  it.each([
    ['', 'active_time_intervals: [office]'],
    ['active_time_intervals: [office, weekend]', 'active_time_intervals: [office]'],
    ['mute_time_intervals: [weekend]', 'mute_time_intervals: [weekend]'],
  ])('accepts { %s } before { %s }', (second, third) => {
    expect(warningsOf('{ receiver: team }', steps(second, third))).toEqual([]);
  });
});

describe('escalation_repeat_delayed', () => {
  it.each([
    ['1m', '5m', '5m'],
    ['5m', '5m', '10m'],
    ['6m', '5m', '10m'],
    ['7m', '5m', undefined],
    ['10m', '5m', undefined],
    ['1m', '30s', undefined],
  ])('with repeat_interval %s and group_interval %s reports %s', (repeat, group, actual) => {
    const route = `{ receiver: team, group_interval: ${group} }`;
    const message = `3 escalation_repeat_delayed: repeat_interval is ${repeat}, but repeats are sent every ${actual}, because route has group_interval ${group}; lower group_interval to at most half of repeat_interval`;
    expect(warningsOf(route, steps(`repeat_interval: ${repeat}`))).toEqual(
      actual === undefined ? [] : [message],
    );
  });

  it('names the route that reaches a follow-up through another receiver', () => {
    const route =
      '{ receiver: a, group_interval: 10s, routes: [{ matchers: [x=1], receiver: team, group_interval: 5m }] }';
    const followUp = 'unless: acknowledged, after: 5m';
    expect(
      warningsOf(
        route,
        `{ name: team, follow_ups: [{ ${followUp}, receiver: a }] }`,
        `{ name: a, follow_ups: [{ ${followUp}, receiver: b, repeat_interval: 1m }] }`,
      ),
    ).toEqual([expect.stringMatching(/^3 escalation_repeat_delayed: .* route\.routes\[0\] has/)]);
  });
});
