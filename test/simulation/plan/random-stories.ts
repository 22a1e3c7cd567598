// Random stories. A story is one group whose problems begin and end, mostly within seconds of a timer, a request or a fault.
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Interval } from '../intervals.ts';
import { INHIBITING_ALERT_NAME, METRIC_ALERT_NAME } from './alerts.ts';
import type { Feature } from './features.ts';
import { INCIDENT_ALERT_NAME } from './incidents.ts';
import {
  type AcknowledgementSpec,
  type AlertSpec,
  groupOf,
  type Plan,
  reloadsOf,
  RESENDS_PER_LIFETIME,
  restartsOf,
  type Settings,
  type SilenceSpec,
} from './plan.ts';
import { laggingCopy } from './senders.ts';
import { MINUTE, SECOND } from './time.ts';

const STORIES_PER_PLAN = 16;
/** How far a change is from its moment. A request follows its flush, so half of the changes come right after it. */
const OFFSETS_MS: readonly Interval[] = [
  [-3 * SECOND, 5 * SECOND],
  [0, 2 * SECOND],
];
/** The values of `for`, in multiples of `group_interval`. With the default timers, the last reach Prometheus's grace period. */
const FOR_INTERVALS = [0, 0, 0, 0.4, 1, 2, 3];

interface Rule extends AlertSpec {
  readonly firing: [fromMs: number, toMs: number][];
  readonly forMs: number;
}

interface Context {
  readonly settings: Settings;
  readonly has: (feature: Feature) => boolean;
  /** The moments that all groups share, in order. */
  readonly momentsMs: readonly number[];
  /** Nothing changes after this time. */
  readonly lastMs: number;
}

/** Adds stories to a plan that has its final faults. Each further sender sees their problems a little later. */
export function withStories(
  plan: Plan,
  random: SeededRandom,
  { has, lastMs }: Pick<Context, 'has' | 'lastMs'>,
): Plan {
  const context = { settings: plan.settings, has, lastMs, momentsMs: momentsOf(plan) };
  const stories = Array.from(
    { length: STORIES_PER_PLAN },
    (_, i) => new Story(`s${i}`, random.fork(`story ${i}`), context),
  );
  const alerts = stories.flatMap(({ rules }) => rules.filter(({ firing }) => firing.length > 0));
  return {
    ...plan,
    senders: plan.senders.map((sender, i) => ({
      ...sender,
      alerts: [
        ...sender.alerts,
        ...alerts.map((each) => (i > 0 ? laggingCopy(random, each) : each)),
      ],
    })),
    silences: [...plan.silences, ...stories.flatMap(({ silences }) => silences)],
    acknowledgements: [
      ...plan.acknowledgements,
      ...stories.flatMap(({ acknowledgements }) => acknowledgements),
    ],
  };
}

/** When faults, restarts and mutes begin and end, and when the alerts expire that a restart interrupts. */
function momentsOf(plan: Plan): number[] {
  const { faults, disruptions, senders, settings } = plan;
  const expiries = senders.flatMap((sender) =>
    restartsOf(plan, sender).flatMap(([, toMs]) => toMs + RESENDS_PER_LIFETIME * sender.resendMs),
  );
  return [
    ...faults.flatMap(({ atMs, forMs }) => [atMs, atMs + forMs]),
    ...disruptions.flatMap(({ atMs, downMs }) => [atMs, atMs + downMs]),
    ...senders.flatMap(({ restarts = [] }) => restarts.flat()),
    ...expiries,
    ...(settings.muteInterval ?? []),
    ...(settings.stepMuteInterval ?? []),
    ...reloadsOf(plan),
  ]
    .filter((atMs) => atMs > 0 && atMs < plan.endMs)
    .sort((a, b) => a - b);
}

/** Draws one change after the other. It predicts its group's timers as a single healthy server sets them. */
class Story {
  readonly rules: readonly Rule[];
  readonly silences: SilenceSpec[] = [];
  readonly acknowledgements: AcknowledgementSpec[] = [];
  readonly #random: SeededRandom;
  readonly #context: Context;
  readonly #group: string;
  #nowMs = 0;
  /** The group's first and next flush. Undefined while the group does not exist. */
  #timers: { readonly firstMs: number; nextMs: number } | undefined;

  constructor(cluster: string, random: SeededRandom, context: Context) {
    const { has, settings, momentsMs, lastMs } = context;
    const name = random.pick(['Story', METRIC_ALERT_NAME, INCIDENT_ALERT_NAME]);
    const rule = (id: string, severity: Rule['severity']): Rule => {
      const forMs = random.pick(FOR_INTERVALS) * settings.groupIntervalMs;
      return { id, severity, firing: [], forMs };
    };
    this.#random = random;
    this.#context = context;
    this.#group = `${name}/${cluster}`;
    this.rules = [
      ...Array.from({ length: random.integer(2, 3) }, (_, i) =>
        rule(`${this.#group}/i${i}`, 'critical'),
      ),
      ...(name === METRIC_ALERT_NAME && has('inhibition')
        ? [rule(`${INHIBITING_ALERT_NAME}/${cluster}/i0`, 'warning')]
        : []),
    ];
    const aroundMs = random.pick([random.between(0, lastMs), ...momentsMs]);
    const leadMs = random.between(0, 4 * settings.groupIntervalMs);
    let atMs = Math.max(random.between(15, 30) * SECOND, Math.min(aroundMs, lastMs) - leadMs);
    for (let changes = random.integer(4, 12); changes > 0 && atMs < lastMs; changes--) {
      this.#advanceTo(atMs);
      this.#change();
      atMs = this.#drawTime();
    }
  }

  get #firing(): Rule[] {
    return this.rules.filter(({ firing }) => firing.at(-1)?.[1] === Infinity);
  }

  #advanceTo(atMs: number): void {
    const timers = this.#timers;
    this.#nowMs = atMs;
    if (timers === undefined || timers.nextMs > atMs) return;
    if (!this.#firing.some(({ id }) => groupOf(id) === this.#group)) this.#timers = undefined;
    while (timers.nextMs <= atMs) timers.nextMs += this.#context.settings.groupIntervalMs;
  }

  /** The time of the next change: near a timer of the group, near a shared moment, or after a short or long pause. */
  #drawTime(): number {
    const { settings, momentsMs } = this.#context;
    const { groupWaitMs, groupIntervalMs, escalation, repeatIntervalMs } = settings;
    const { firstMs = -Infinity, nextMs = -Infinity } = this.#timers ?? {};
    const timersMs = [
      nextMs,
      nextMs,
      nextMs + groupIntervalMs,
      firstMs + (escalation?.afterMs ?? repeatIntervalMs),
    ];
    const candidatesMs = this.#random
      .pick([timersMs, timersMs, momentsMs, []])
      .map((atMs) => atMs + this.#random.between(...this.#random.pick(OFFSETS_MS)))
      .filter((atMs) => this.#nowMs + SECOND < atMs && atMs < this.#context.lastMs);
    if (candidatesMs.length > 0) return this.#random.pick(candidatesMs.slice(0, timersMs.length));
    const longestMs = this.#random.pick([
      groupWaitMs,
      groupIntervalMs,
      3 * groupIntervalMs,
      5 * MINUTE,
    ]);
    return this.#nowMs + this.#random.between(SECOND, longestMs);
  }

  #change(): void {
    const { has, settings } = this.#context;
    const random = this.#random;
    const atMs = this.#nowMs;
    const firing = this.#firing;
    if (has('silences') && random.chance(0.1)) {
      const forMs = this.#drawTime() - atMs + random.pick([0, 3]) * settings.groupIntervalMs;
      this.silences.push({ group: this.#group, during: [atMs, atMs + forMs] });
    } else if (has('acknowledgements') && firing.length > 0 && random.chance(0.1)) {
      this.acknowledgements.push({ atMs, id: random.pick(firing).id });
    } else if (firing.length > 0 && random.chance(0.7)) {
      const problem = random.pick(firing).firing.at(-1);
      if (problem !== undefined) problem[1] = atMs;
    } else {
      this.#fire();
    }
  }

  /** Begins a problem `for` earlier, so that its alert fires now. */
  #fire(): void {
    const atMs = this.#nowMs;
    const ready = this.rules.filter(
      ({ firing, forMs }) => (firing.at(-1)?.[1] ?? -Infinity) < atMs - forMs,
    );
    if (ready.length === 0) return;
    const { id, firing, forMs } = this.#random.pick(ready);
    const firstMs = atMs + this.#context.settings.groupWaitMs;
    firing.push([atMs - forMs, Infinity]);
    if (groupOf(id) === this.#group) this.#timers ??= { firstMs, nextMs: firstMs };
  }
}
