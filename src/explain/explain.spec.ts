import { describe, expect, it } from '@jest/globals';
import { AlertStore } from '../alerts/alert-store.ts';
import { AlertBuilder } from '../alerts/testing/builders.ts';
import type { ExplainResponse, ExplainedRoute } from '../contract/explain.ts';
import { explain } from './explain.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { fc } from '../base/testing/properties.ts';
import { resultOf } from '../base/testing/run-steps.ts';
import { WatchedClock } from '../base/time/watched-clock.ts';
import { LabelInterner } from '../labels/interner.ts';
import type { LabelSet } from '../labels/label-set.ts';
import { Silences } from '../muting/silences/silences.ts';
import type { Notifier } from '../notify/notifier.ts';
import type { FlushReport } from '../notify/flush.ts';
import { Acknowledgements } from '../on-call/acknowledgements/acknowledgements.ts';
import { ActiveGroups } from '../on-call/readers/active-groups.ts';
import type { Generation } from '../generation/generation.ts';
import { Router } from '../generation/router.ts';
import { msToNs } from '../state/records/records.ts';
import { type Application, startApplication, stopApplication } from '../app/lifecycle.ts';
import { configOf, createTestApp } from '../app/testing/test-app.ts';

/** Half a second off every boundary of intervals and silences, which are whole seconds. */
const START_MS = Date.parse('2026-03-02T09:59:00.500Z');
const SECOND = 1000;

interface Fixture {
  readonly routes: readonly string[];
  readonly rules: readonly string[];
  readonly silences: readonly {
    readonly on: string;
    readonly fromS: number;
    readonly forS: number;
  }[];
  readonly alerts: readonly {
    readonly a: string;
    readonly b: string;
    readonly atS: number;
    readonly forS: number;
  }[];
}

const word = fc.constantFrom('x', 'y', 'z');
const matcher = fc
  .tuple(fc.constantFrom('a', 'b'), fc.constantFrom('=', '!=', '=~'), word)
  .map(([name, operator, value]) => `${name}${operator}"${value}"`);
const intervals = fc.constantFrom(
  '',
  ', mute_time_intervals: [tenth]',
  ', active_time_intervals: [tenth]',
  ', mute_time_intervals: [odd, tenth]',
);

/** Generates routes as YAML, up to the given depth. */
function routesBelow(depth: number): fc.Arbitrary<readonly string[]> {
  if (depth === 0) return fc.constant([]);
  const route = fc
    .tuple(
      fc.array(matcher, { maxLength: 2 }),
      fc.constantFrom('one', 'two', 'none'),
      fc.boolean(),
      intervals,
      fc.constantFrom('[a]', '[b]', "['...']", '[]'),
      routesBelow(depth - 1),
    )
    .map(
      ([matchers, receiver, goesOn, muted, groupBy, below]) =>
        `{ receiver: ${receiver}, continue: ${goesOn}, group_by: ${groupBy}, matchers: [${matchers.map((each) => `'${each}'`).join(', ')}]${muted}, routes: [${below.join(', ')}] }`,
    );
  return fc.array(route, { maxLength: 3 });
}

const scenes: fc.Arbitrary<Fixture> = fc.record({
  routes: routesBelow(3),
  rules: fc.array(
    fc
      .tuple(matcher, matcher, fc.constantFrom('[]', '[b]'))
      .map(
        ([source, target, equal]) =>
          `{ source_matchers: ['${source}'], target_matchers: ['${target}'], equal: ${equal} }`,
      ),
    { maxLength: 2 },
  ),
  silences: fc.array(
    fc.record({
      on: word,
      fromS: fc.integer({ min: 0, max: 200 }),
      forS: fc.integer({ min: 1, max: 200 }),
    }),
    { maxLength: 2 },
  ),
  alerts: fc.array(
    fc.record({
      a: word,
      b: word,
      atS: fc.integer({ min: 0, max: 100 }),
      forS: fc.integer({ min: 20, max: 200 }),
    }),
    { minLength: 1, maxLength: 5 },
  ),
});

function configText({ routes, rules }: Fixture): string {
  return `
route: { receiver: one, group_wait: 10s, group_interval: 20s, repeat_interval: 70s, routes: [${routes.join(', ')}] }
receivers:
  - { name: one, webhook_configs: [{ url: http://one }] }
  - { name: two, webhook_configs: [{ url: http://two, send_resolved: false }, { url: http://two }] }
  - { name: none }
inhibit_rules: [${rules.join(', ')}]
time_intervals:
  - name: tenth
    time_intervals: [{ times: [{ start_time: '10:00', end_time: '10:01' }] }]
  - name: odd
    time_intervals: [{ times: [{ start_time: '10:02', end_time: '10:03' }] }]
`;
}

/** An engine on virtual time, and the notifications that it sent. */
class Engine {
  readonly clock = new ManualClock(START_MS);
  readonly notified: {
    readonly receiver: string;
    readonly groupKey: string;
    readonly atMs: number;
    readonly labels: readonly LabelSet[];
  }[] = [];
  #app: Application | undefined;

  get app(): Application {
    if (this.#app === undefined) throw new Error('the engine has not started');
    return this.#app;
  }

  get store(): AlertStore {
    return this.app.get(AlertStore);
  }

  get generation(): Generation {
    return this.app.get(Router).generation;
  }

  /** Runs the timers that are due now, such as a write to the disk. */
  async settle(work: Promise<unknown>): Promise<void> {
    await Promise.all([work, this.clock.advance(0)]);
  }

  #notifier(receiver: string): Notifier {
    return {
      notify: async ({ alerts, nowMs, groupKey }) => {
        this.notified.push({
          receiver,
          groupKey,
          atMs: nowMs,
          labels: alerts.map(({ alert }) => alert.labels),
        });
        return { kind: 'sent' };
      },
    };
  }

  async start(fixture: Fixture): Promise<void> {
    const { clock } = this;
    const { silences, alerts } = fixture;
    this.#app = await createTestApp({
      clock: new WatchedClock(clock),
      config: { load: async () => configOf(clock, configText(fixture)) },
      notifiers: { notifierOf: ({ receiver }) => this.#notifier(receiver) },
    });
    await this.settle(startApplication(this.app));
    const builder = new AlertBuilder(START_MS, this.app.get(LabelInterner));
    for (const { on, fromS, forS } of silences) {
      const startsAtMs = START_MS - 500 + fromS * SECOND;
      const record = {
        id: '',
        matcherSets: [[{ operator: '=' as const, name: 'a', value: on }]],
        startsAtNs: msToNs(startsAtMs),
        endsAtNs: msToNs(startsAtMs + forS * SECOND),
        createdBy: '',
        comment: '',
        annotations: {},
      };
      await this.settle(this.app.get(Silences).set(record, clock.now()));
    }
    for (const [i, { a, b, atS, forS }] of alerts.entries()) {
      // No two events coincide with each other or with a flush.
      this.clock.after(atS * SECOND + 3 + 10 * i, () => {
        const startsAtMs = this.clock.now();
        this.store.put(
          [
            builder.alert({
              labels: { a, b },
              startsAtMs,
              endsAtMs: startsAtMs + forS * SECOND + 250,
              updatedAtMs: startsAtMs,
            }),
          ],
          startsAtMs,
        );
      });
    }
  }

  explainAll(): readonly (readonly [LabelSet, ExplainResponse])[] {
    const nowMs = this.clock.now();
    return Array.from(this.store.values(), (alert) => [
      alert.labels,
      resultOf(
        explain(alert.labels, {
          groups: this.app.get(ActiveGroups).current,
          acknowledgements: this.app.get(Acknowledgements),
          nowMs,
          alert,
        }),
      ),
    ]);
  }

  nextFlushAtMs(): number {
    let next = Infinity;
    for (const { nextFlushAtMs } of this.generation.dispatcher.liveGroups())
      next = Math.min(next, nextFlushAtMs);
    return next;
  }

  /** Identical sibling routes share a log entry, so the first to flush changes what the other does. */
  sharesLog({ groupKey, receiver }: ExplainedRoute): boolean {
    const groups = [...this.generation.dispatcher.groups()];
    return (
      groups.filter((each) => each.key === groupKey && each.route.options.receiver === receiver)
        .length > 1
    );
  }

  reportOf({ routeId, groupKey }: ExplainedRoute): FlushReport | undefined {
    for (const group of this.generation.dispatcher.groups())
      if (group.route.id === routeId && group.key === groupKey) return group.lastReport;
    return undefined;
  }
}

/** Checks that the flush at `atMs` treated the alert as predicted. */
function check(labels: LabelSet, route: ExplainedRoute, engine: Engine, atMs: number): string {
  const report = engine.reportOf(route);
  if (report?.nowMs !== atMs) return 'gone';
  const own = report.muted.find((each) => each.labels === labels);
  const byTime = report.muted.some((each) => each.labels === undefined);
  const notified = engine.notified.some(
    (each) =>
      each.receiver === route.receiver &&
      each.groupKey === route.groupKey &&
      each.atMs === atMs &&
      each.labels.includes(labels),
  );
  const happened =
    own?.by === 'inhibition'
      ? 'inhibited'
      : own !== undefined
        ? 'silenced'
        : byTime
          ? 'muted'
          : report.integrations.length === 0
            ? 'no receiver'
            : notified
              ? 'waiting'
              : 'told';
  expect([route.routeId, happened]).toEqual([route.routeId, route.verdict]);
  for (const { integration, index, next } of route.group?.integrations ?? []) {
    const outcome = report.integrations.find(
      (each) => each.integration === integration && each.index === index,
    );
    expect(outcome?.reason).toBe(next);
  }
  return route.verdict;
}

describe('an explanation', () => {
  it('predicts the next flush for arbitrary routes, silences, inhibition rules and time intervals', async () => {
    const seen = new Map<string, number>();
    await fc.assert(
      fc.property(scenes, async (fixture) => {
        const engine = new Engine();
        await engine.start(fixture);
        for (let round = 0; round < 40; round++) {
          const atMs = engine.nextFlushAtMs();
          if (atMs === Infinity) {
            if (engine.clock.now() > START_MS + 320 * SECOND) break;
            await engine.clock.advance(7 * SECOND + 1);
            continue;
          }
          // An alert may come before that flush, and bring another one forward.
          const stepMs = Math.min(atMs - 1 - engine.clock.now(), 900);
          if (stepMs > 0) await engine.clock.advance(stepMs);
          if (engine.clock.now() < atMs - 1) {
            round--;
            if (engine.clock.now() > START_MS + 400 * SECOND) break;
            continue;
          }
          const explained = engine.explainAll();
          const firing = explained.filter(([, { fires }]) => fires);
          for (const [labels, { routes }] of firing) {
            const { dispatcher } = engine.generation;
            expect(routes.map(({ routeId }) => routeId)).toEqual(
              dispatcher.routesOf(labels).map(({ id }) => id),
            );
            expect(routes.every(({ held }) => held)).toBe(true);
          }
          await engine.clock.advance(1);
          for (const [labels, { routes }] of firing) {
            for (const route of routes) {
              if (route.group?.nextFlushAt !== new Date(atMs).toISOString()) continue;
              if (engine.sharesLog(route)) continue;
              const verdict = check(labels, route, engine, atMs);
              seen.set(verdict, (seen.get(verdict) ?? 0) + 1);
            }
          }
        }
        await engine.settle(stopApplication(engine.app));
      }),
      { numRuns: 60 },
    );
    // Every verdict must have occurred, or the property would prove little.
    for (const verdict of ['inhibited', 'muted', 'silenced', 'no receiver', 'waiting', 'told'])
      expect([verdict, (seen.get(verdict) ?? 0) > 0]).toEqual([verdict, true]);
    expect(seen.get('gone') ?? 0).toBe(0);
  });

  it('shows the routes of labels that are not firing', async () => {
    const fixture: Fixture = {
      routes: [`{ receiver: two, matchers: ['a="x"'], group_by: [a] }`],
      rules: [],
      silences: [],
      alerts: [],
    };
    const engine = new Engine();
    await engine.start(fixture);
    const labels = engine.app.get(LabelInterner).intern({ a: 'x', b: 'q' });
    const result = resultOf(
      explain(labels, {
        groups: engine.app.get(ActiveGroups).current,
        acknowledgements: engine.app.get(Acknowledgements),
        nowMs: START_MS,
        alert: undefined,
      }),
    );
    expect(result.fires).toBe(false);
    expect(result.routes).toMatchObject([
      { receiver: 'two', groupLabels: { a: 'x' }, held: false, verdict: 'not firing' },
    ]);
    await engine.settle(stopApplication(engine.app));
  });
});
