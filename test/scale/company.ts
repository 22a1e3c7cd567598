// The configuration and the data of a company. Size 1 is usual: 50 teams, 20 schedules of eight people, 2,000 alerts, 200
// silences and 700 recorded firings.
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../src/base/duration.ts';

const TEAMS = 50;
const SCHEDULES = 20;
const MEMBERS = 8;
const ALERTS_PER_TEAM = 40;
const SILENCES = 200;
const FIRINGS = 700;
const SEVERITIES = ['critical', 'warning', 'warning', 'info'];
const LOCATION = 'Europe/Berlin';

export const LINK_KEY_FILE = 'link.key';

export function times<T>(count: number, make: (index: number) => T): T[] {
  return Array.from({ length: count }, (_, i) => make(i));
}

/** The time `ms` from now, in RFC 3339. */
export function after(ms: number): string {
  return new Date(Date.now() + ms).toISOString();
}

export class Company {
  readonly #size: number;
  readonly #sinkUrl: string;

  constructor(size: number, sinkUrl: string) {
    this.#size = size;
    this.#sinkUrl = sinkUrl;
  }

  /** Each team has three routes and two receivers. */
  get config(): object {
    const webhook = (name: string) => ({ name, webhook_configs: [{ url: this.#sinkUrl }] });
    const teams = times(TEAMS * this.#size, (i) => `t${i}`);
    const nights = [
      { start_time: '00:00', end_time: '07:00' },
      { start_time: '21:00', end_time: '24:00' },
    ];
    return {
      route: {
        receiver: 'default',
        group_by: ['alertname', 'team'],
        group_wait: '1s',
        group_interval: '1h',
        repeat_interval: '12h',
        routes: teams.map((team) => ({
          matchers: [`team="${team}"`],
          receiver: `${team}-chat`,
          routes: [
            { matchers: ['severity="critical"'], receiver: team },
            { matchers: ['severity=~"info|debug"'], mute_time_intervals: ['night'] },
          ],
        })),
      },
      receivers: ['default', ...teams, ...teams.map((team) => `${team}-chat`)].map(webhook),
      inhibit_rules: [
        {
          source_matchers: ['severity="critical"'],
          target_matchers: ['severity="info"'],
          equal: ['team'],
        },
      ],
      time_intervals: [{ name: 'night', time_intervals: [{ times: nights, location: LOCATION }] }],
    };
  }

  /** Team `t1` has the members `p1-0` to `p1-7`. */
  get extensions(): object {
    const count = SCHEDULES * this.#size;
    const membersOf = (team: number): string[] => times(MEMBERS, (i) => `p${team}-${i}`);
    const start = `${after(-200 * DAY_MS).slice(0, 10)}T09:00`;
    const url = `${this.#sinkUrl}\${person.name}`;
    const steps = [
      { by: 'push' },
      { after: '0s', by: 'call' },
      ...times(4, () => ({ after: '2h', by: 'push', to: 'backup' })),
    ];
    return {
      acknowledge: { link_key_file: LINK_KEY_FILE },
      people: times(count, membersOf).flatMap((names) => names.map((name) => ({ name }))),
      contact_methods: [
        { name: 'push', webhook_configs: [{ url }] },
        { name: 'call', http_configs: [{ url, json: { text: '{{ .Text }}' } }] },
      ],
      schedules: times(count, (i) => ({
        name: `t${i}`,
        location: LOCATION,
        calendar: true,
        page_labels: { team: `t${i}`, severity: 'critical' },
        rotations: [
          { start, every: '1w', members: membersOf(i) },
          { start, every: '1d', members: membersOf(i).reverse(), active_time_intervals: ['night'] },
        ],
      })),
      receivers: times(count, (i) => ({ name: `t${i}`, escalation: { schedule: `t${i}`, steps } })),
      sources: [{ name: 'grafana', kind: 'grafana' }],
      expected_alerts: [
        { name: 'watchdog', matchers: ['alertname="Watchdog"'], group_by: ['cluster'], for: '2h' },
      ],
    };
  }

  /** Each team has four groups of ten alerts. `Alert0` is critical. */
  get alerts(): readonly object[] {
    return times(TEAMS * ALERTS_PER_TEAM * this.#size, (i) => ({
      labels: this.#labelsOf(i),
      annotations: { summary: `The root volume of host-${i} has less than 5% of its space left.` },
      startsAt: after(-MINUTE_MS),
      endsAt: after(3 * HOUR_MS),
    }));
  }

  /** Every fourth has a regular expression. None matches a critical alert. */
  get silences(): readonly object[] {
    return times(SILENCES * this.#size, (i) => silenceOf(`host-${7 * i}`, i % 4 === 0));
  }

  /** A week for `tocsin replay`, with firings of 5 to 60 minutes. */
  get recording(): string {
    const firings = FIRINGS * this.#size;
    const period = { from: after(-8 * DAY_MS), to: after(0) };
    const header = { format: 'tocsin-replay', version: 1, source: 'prometheus', ...period };
    const lines = times(firings, (i) => {
      const startMs = -HOUR_MS - 7 * DAY_MS * (1 - i / firings);
      const endMs = startMs + (5 + (i % 56)) * MINUTE_MS;
      return { labels: this.#labelsOf(7 * i), startsAt: after(startMs), endsAt: after(endMs) };
    });
    return [{ ...header, firings, warnings: [], ignoresRelabeling: false }, ...lines]
      .map((line) => `${JSON.stringify(line)}\n`)
      .join('');
  }

  #labelsOf(index: number): object {
    const teams = TEAMS * this.#size;
    const type = Math.floor(index / teams) % SEVERITIES.length;
    return {
      alertname: `Alert${type}`,
      team: `t${index % teams}`,
      severity: SEVERITIES[type],
      instance: `host-${index}:9100`,
    };
  }
}

export function silenceOf(host: string, isRegex = false): object {
  return {
    matchers: [
      { name: 'instance', value: isRegex ? `${host}:[0-9]+` : `${host}:9100`, isRegex },
      { name: 'severity', value: 'warning', isRegex: false },
    ],
    startsAt: after(0),
    endsAt: after(DAY_MS),
    createdBy: 'ada',
    comment: 'Maintenance',
  };
}
