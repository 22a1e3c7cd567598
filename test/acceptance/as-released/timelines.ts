import { seeded } from '../../support/seeded.ts';

/** An alert event or an operator action. */
export type Step =
  | { readonly kind: 'fire' | 'resolve'; readonly name: string }
  | {
      readonly kind: 'silence';
      readonly label: string;
      readonly value: string;
      readonly forMs: number;
    }
  | { readonly kind: 'cut'; readonly receiver: string; readonly isBroken: boolean }
  | { readonly kind: 'reload'; readonly main: string };

/** Some hours of a working day. */
export interface Timeline {
  readonly main: string;
  /** Each event has a delay relative to the previous one. */
  readonly steps: readonly { readonly afterMs: number; readonly step: Step }[];
}

/** The start of every timeline: a Monday. */
export const BEGIN = '2026-03-02T08:00:00Z';

const STEPS = 18;
const MOST_BETWEEN_S = 2400;
const NAMES = ['A', 'B', 'C', 'D', 'E', 'F'];
const TEAMS = ['db', 'web'];

const SHARED = `
inhibit_rules:
  - { source_matchers: ['severity="critical"'], target_matchers: ['severity="warning"'], equal: [team] }
time_intervals:
  - { name: office-hours, time_intervals: [{ times: [{ start_time: '09:00', end_time: '12:00' }] }] }
  - { name: lunch, time_intervals: [{ times: [{ start_time: '12:00', end_time: '13:00' }] }] }
`;

const hooks = (count: number, sendResolved = true): string =>
  `[${Array.from({ length: count }, () => `{ url: 'http://127.0.0.1:1/', send_resolved: ${sendResolved} }`).join(', ')}]`;

/** Successive configurations for reloads, which keep some routes and change others. */
const CONFIGS: readonly string[] = [
  `
route:
  { receiver: chat, group_by: [team], group_wait: 30s, group_interval: 5m, repeat_interval: 1h, routes: [
    { receiver: pager, matchers: ['severity="critical"'], continue: true, group_by: [alertname], group_wait: 10s },
    { receiver: office, matchers: ['team="web"'], active_time_intervals: [office-hours], group_by: ['...'] },
    { receiver: canteen, matchers: ['team="db"'], mute_time_intervals: [lunch], repeat_interval: 40m, continue: true } ] }
receivers:
  - { name: chat, webhook_configs: ${hooks(1)} }
  - { name: pager, webhook_configs: ${hooks(2)} }
  - { name: office, webhook_configs: ${hooks(1)} }
  - { name: canteen, webhook_configs: ${hooks(1, false)} }
`,
  `
route:
  { receiver: chat, group_by: [team], group_wait: 30s, group_interval: 5m, repeat_interval: 2h, routes: [
    { receiver: pager, matchers: ['severity="critical"'], group_by: [alertname], group_wait: 20s } ] }
receivers:
  - { name: pager, webhook_configs: ${hooks(1)} }
  - { name: chat, webhook_configs: ${hooks(2)} }
`,
  `
route: { receiver: chat, group_wait: 30s, group_interval: 1m, repeat_interval: 30m }
receivers: [{ name: chat, webhook_configs: ${hooks(1)} }]
`,
].map((each) => each + SHARED);

/** An alert's labels other than `alertname`. */
export function labelsOf(name: string): Readonly<Record<string, string>> {
  const number = NAMES.indexOf(name);
  return { team: TEAMS[number % 2] ?? '', severity: number < 2 ? 'critical' : 'warning' };
}

/** Must stay deterministic for a given seed, because the recorded results depend on it. */
export function timelineOf(seed: number): Timeline {
  const random = seeded(seed);
  const below = (most: number): number => Math.floor(random() * most);
  const of = <T>(all: readonly T[]): T => all[below(all.length)] as T;
  const firing = new Set<string>();
  const step = (): Step => {
    const chance = random();
    if (chance < 0.75) {
      const name = of(NAMES);
      if (firing.delete(name)) return { kind: 'resolve', name };
      firing.add(name);
      return { kind: 'fire', name };
    }
    if (chance < 0.85) {
      const isTeam = random() < 0.5;
      const found = isTeam
        ? { label: 'team', value: of(TEAMS) }
        : { label: 'alertname', value: of(NAMES) };
      return { kind: 'silence', ...found, forMs: (1 + below(90)) * 60_000 };
    }
    if (chance < 0.93) return { kind: 'reload', main: of(CONFIGS) };
    return { kind: 'cut', receiver: of(['chat', 'pager']), isBroken: random() < 0.5 };
  };
  return {
    main: CONFIGS[seed % CONFIGS.length] ?? '',
    steps: Array.from({ length: STEPS }, () => ({
      afterMs: below(2) === 0 ? below(120) * 1000 : below(MOST_BETWEEN_S) * 1000,
      step: step(),
    })),
  };
}
