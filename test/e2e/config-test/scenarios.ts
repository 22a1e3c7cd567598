// Generates scenarios whose outcome does not depend on small delays. Times are in ticks: events happen at whole ticks,
// and every flush and escalation is due halfway between two, so a real server may be almost half a tick late.
import { SeededRandom } from '../../../src/base/testing/seeded-random.ts';

export const UNTIL_TICKS = 8;

export type ScenarioEvent = { readonly at: number } & (
  | { readonly kind: 'fire' | 'resolve' | 'acknowledge'; readonly alert: string }
  | { readonly kind: 'silence'; readonly alert: string; readonly ticks: number }
  | { readonly kind: 'fail' | 'recover'; readonly receiver: string }
);

/** All scenarios share one server. Each has its own routes and receivers, and labels its alerts with its name. */
export interface Scenario {
  readonly name: string;
  /** Labels by alert name, which is also the value of the label `id`. */
  readonly alerts: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Sorted by time. */
  readonly events: readonly ScenarioEvent[];
  readonly groupBy: readonly string[];
  readonly groupWait: number;
  readonly groupInterval: number;
  readonly repeatInterval: number;
  /** Whether critical alerts go to the team's receiver too. */
  readonly continues: boolean;
  readonly pagerSendsResolved: boolean;
  readonly inhibits: boolean;
  readonly escalation: { readonly unless: string; readonly after: number } | undefined;
}

export function generateScenarios(seed: number, count: number): Scenario[] {
  const random = new SeededRandom(seed);
  return Array.from({ length: count }, (_, n) => {
    const name = `s${n}`;
    return n % 4 === 3 ? outageScenario(name, random, n % 8 === 3) : mixedScenario(name, random);
  });
}

function mixedScenario(name: string, random: SeededRandom): Scenario {
  const ids = ['a', 'b', 'c', 'd'].slice(0, random.integer(2, 4));
  const alerts = ids.map((id, n) => {
    const isCritical = n === 0 || (n > 1 && random.chance(0.3));
    const labels = {
      alertname: random.chance(0.5) ? 'DiskFull' : 'HighLatency',
      scenario: name,
      id,
      severity: isCritical ? 'critical' : 'warning',
      service: random.chance(0.7) ? '数据库' : 'checkout',
    };
    return [id, labels] as const;
  });
  const escalates = random.chance(0.4);
  const groupBy = [['scenario'], ['alertname'], ['service']][random.integer(0, 2)] ?? [];
  return {
    name,
    alerts: Object.fromEntries(alerts),
    events: ids.flatMap((id) => lifeOf(id, random)).sort((a, b) => a.at - b.at),
    // The escalation of a group's second alert would be due together with a flush, in an order that a server leaves open.
    groupBy: escalates ? ['...'] : groupBy,
    groupWait: random.integer(0, 1) + 0.5,
    groupInterval: random.integer(1, 2),
    repeatInterval: random.integer(2, 5) + 0.5,
    continues: random.chance(0.5),
    pagerSendsResolved: random.chance(0.5),
    inhibits: random.chance(0.5),
    escalation: escalates ? { unless: 'acknowledged', after: random.integer(1, 3) } : undefined,
  };
}

function lifeOf(alert: string, random: SeededRandom): ScenarioEvent[] {
  const firesAt = random.integer(0, 2);
  const resolvesAt = random.integer(firesAt + 2, UNTIL_TICKS + 1);
  const whileFiring = (): number => random.integer(firesAt, Math.min(resolvesAt, UNTIL_TICKS) - 1);
  const events: ScenarioEvent[] = [{ at: firesAt, kind: 'fire', alert }];
  if (random.chance(0.3))
    events.push({ at: whileFiring(), kind: 'silence', alert, ticks: random.integer(1, 3) });
  if (random.chance(0.3)) events.push({ at: whileFiring(), kind: 'acknowledge', alert });
  events.push({ at: resolvesAt, kind: 'resolve', alert });
  if (random.chance(0.3))
    events.push({ at: resolvesAt + random.integer(1, 2), kind: 'fire', alert });
  return events.filter(({ at }) => at < UNTIL_TICKS);
}

/** Retries have jitter, so nothing changes after the recovery: only the time of the notification varies. */
function outageScenario(name: string, random: SeededRandom, recovers: boolean): Scenario {
  const labelsOf = (id: string, severity: string) => ({ scenario: name, id, severity });
  const receiver = `${name}-team`;
  const last: ScenarioEvent = recovers
    ? { at: random.integer(2, 3), kind: 'recover', receiver }
    : { at: random.integer(1, 3), kind: 'acknowledge', alert: 'b' };
  return {
    ...mixedScenario(name, random),
    alerts: { a: labelsOf('a', 'critical'), b: labelsOf('b', 'warning') },
    events: [
      { at: 0, kind: 'fail', receiver },
      { at: 0, kind: 'fire', alert: 'a' },
      { at: 0, kind: 'fire', alert: 'b' },
      last,
    ],
    groupWait: 0.5,
    repeatInterval: 100.5,
    inhibits: false,
    escalation: { unless: 'delivered', after: 1 },
  };
}

/** The main file, the extensions file and the test file, as JSON, which is valid YAML. */
export function filesOf(
  scenarios: readonly Scenario[],
  tickMs: number,
  webhookUrl: string,
): Record<'alertmanager.yml' | 'extensions.yml' | 'test.yml', string> {
  const duration = (ticks: number): string => `${ticks * tickMs}ms`;
  const main = {
    route: { receiver: 'unused', routes: scenarios.map((each) => routeOf(each, duration)) },
    receivers: [{ name: 'unused' }, ...scenarios.flatMap((each) => receiversOf(each, webhookUrl))],
    inhibit_rules: scenarios
      .filter(({ inhibits }) => inhibits)
      .map(({ name }) => ({
        source_matchers: [`scenario="${name}"`, 'severity="critical"'],
        target_matchers: [`scenario="${name}"`, 'severity="warning"'],
        equal: ['service'],
      })),
  };
  const escalating = scenarios.flatMap(({ name, escalation }) => {
    if (escalation === undefined) return [];
    const rule = { ...escalation, after: duration(escalation.after), receiver: `${name}-lead` };
    return [{ name: `${name}-team`, follow_ups: [rule] }];
  });
  const tests = scenarios.map((each) => testOf(each, duration));
  return {
    'alertmanager.yml': JSON.stringify(main),
    'extensions.yml': JSON.stringify({ receivers: escalating }),
    'test.yml': JSON.stringify({ config: 'alertmanager.yml', extensions: 'extensions.yml', tests }),
  };
}

type Duration = (ticks: number) => string;

function routeOf(scenario: Scenario, duration: Duration): object {
  const { name } = scenario;
  return {
    matchers: [`scenario="${name}"`],
    group_by: scenario.groupBy,
    group_wait: duration(scenario.groupWait),
    group_interval: duration(scenario.groupInterval),
    repeat_interval: duration(scenario.repeatInterval),
    routes: [
      { matchers: ['severity=~"crit.*"'], receiver: `${name}-pager`, continue: scenario.continues },
      { receiver: `${name}-team` },
    ],
  };
}

function receiversOf({ name, pagerSendsResolved }: Scenario, url: string): object[] {
  return ['team', 'pager', 'lead'].map((role) => ({
    name: `${name}-${role}`,
    webhook_configs: [
      { url: `${url}${name}-${role}`, send_resolved: role !== 'pager' || pagerSendsResolved },
    ],
  }));
}

function testOf({ name, alerts, events }: Scenario, duration: Duration): object {
  const actionOf = (event: ScenarioEvent): object => {
    if ('receiver' in event) return { [event.kind]: event.receiver };
    if (event.kind !== 'silence') return { [event.kind]: [event.alert] };
    return { silence: [`scenario="${name}"`, `id="${event.alert}"`], for: duration(event.ticks) };
  };
  return {
    name,
    until: duration(UNTIL_TICKS),
    alerts: Object.fromEntries(Object.entries(alerts).map(([id, labels]) => [id, { labels }])),
    events: events.map((event) => ({ at: duration(event.at), ...actionOf(event) })),
  };
}
