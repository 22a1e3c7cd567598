import { describe, expect, it } from '@jest/globals';
import { AlertStore } from '../../alerts/alert-store.ts';
import { firingSinceOf } from '../../alerts/alert.ts';
import { AlertBuilder, type AlertOverrides } from '../../alerts/testing/builders.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { fc } from '../../base/testing/properties.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { Silences } from '../../muting/silences/silences.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { Router } from '../../generation/router.ts';
import { msToNs } from '../../state/records/records.ts';
import { type Application, startApplication } from '../lifecycle.ts';
import { configOf, createTestApp } from '../testing/test-app.ts';
import { flagsOf } from '../virtual/virtual-app.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
/** How long an alert stays firing without a resend. */
const RESOLVE_TIMEOUT_MS = 5 * MINUTE;

const CONFIG = `
route: { receiver: r, group_by: [alertname], group_wait: 10s, group_interval: 1m, repeat_interval: 10m }
receivers: [{ name: r, webhook_configs: [{ url: http://r }] }]
inhibit_rules: [{ source_matchers: ['alertname="Source"'], target_matchers: ['alertname="Target"'] }]
`;

/** An engine on virtual time whose wall clock can be stepped. */
class Engine {
  readonly machine = new ManualClock();
  readonly clock = new WatchedClock(this.machine);
  /** One line per notification: elapsed seconds, and `name:status` of each alert. */
  readonly sent: string[] = [];
  readonly logger = new MemoryLogger();
  readonly #latencyMs: number;
  #app: Application | undefined;

  constructor(latencyMs = 0) {
    this.#latencyMs = latencyMs;
  }

  get app(): Application {
    if (this.#app === undefined) throw new Error('the engine has not started');
    return this.#app;
  }

  /** Unless it `watches`, steps are noticed only when something is posted. */
  async start(watches = true): Promise<this> {
    const { clock, logger } = this;
    if (!watches) clock.watch = () => undefined;
    this.#app = await createTestApp({
      clock,
      logger,
      flags: flagsOf(
        '--alerts.per-alertname-limit=3',
        '--alerts.gc-interval=3m',
        '--data.maintenance-interval=3m',
      ),
      config: { load: async () => configOf(clock, CONFIG) },
      notifiers: { notifierOf: () => this.#notifier(this.#latencyMs) },
    });
    await this.settle(startApplication(this.#app));
    return this;
  }

  /** Runs the timers that are due now, such as a write to the disk. */
  async settle(work: Promise<unknown>): Promise<void> {
    await Promise.all([work, this.machine.advance(0)]);
  }

  #notifier(durationMs: number): Notifier {
    const notify: Notifier['notify'] = async ({ alerts }) => {
      const states = alerts.map(
        ({ alert, status }) => `${alert.labels.get('alertname')}:${status}`,
      );
      this.sent.push(`${this.machine.monotonic() / SECOND}s ${states.join(' ')}`);
      if (durationMs > 0)
        await new Promise<void>((resolve) => this.machine.after(durationMs, resolve));
      return { kind: 'sent' };
    };
    return { notify };
  }

  /** Posts an alert as the API would, without timestamps unless `times` sets them. */
  post(alertname: string, times: AlertOverrides = {}): void {
    this.clock.checkForStep();
    const nowMs = this.clock.now();
    const alert = new AlertBuilder(nowMs, this.app.get(LabelInterner)).alert({
      labels: { alertname },
      startsAtMs: nowMs,
      endsAtMs: nowMs + RESOLVE_TIMEOUT_MS,
      timeout: true,
      updatedAtMs: nowMs,
      ...times,
    });
    this.app.get(AlertStore).put([alert], nowMs);
  }

  /** Resolves an alert. */
  end(alertname: string): void {
    this.clock.checkForStep();
    this.post(alertname, { endsAtMs: this.clock.now(), timeout: false });
  }

  async acknowledgeAll(forMs: number): Promise<void> {
    const who = { by: 'ann', via: 'api', comment: '' } as const;
    const alerts = [...this.app.get(AlertStore).values()];
    await this.settle(
      this.app.get(Acknowledgements).add({ ...who, alerts, forMs }, this.clock.now()),
    );
  }

  nextFlushes(): number[] {
    const { dispatcher } = this.app.get(Router).generation;
    return Array.from(dispatcher.liveGroups(), ({ nextFlushAtMs }) => nextFlushAtMs);
  }
}

describe.each([
  ['ahead', HOUR],
  ['back', -HOUR],
])('when the clock is set %s by an hour', (_way, stepMs) => {
  it('a group flushes on schedule and reports the new time', async () => {
    const engine = await new Engine().start();
    engine.post('A');
    await engine.machine.advance(5 * SECOND);
    engine.machine.step(stepMs);
    await engine.machine.advance(2 * SECOND);
    expect(engine.nextFlushes()).toEqual([engine.clock.now() + 3 * SECOND]);
    await engine.machine.advance(3 * SECOND);
    expect(engine.sent).toEqual(['10s A:firing']);
  });

  it('an alert that is not resent resolves after resolve_timeout', async () => {
    const engine = await new Engine().start();
    engine.post('A');
    await engine.machine.advance(MINUTE);
    engine.machine.step(stepMs);
    await engine.machine.advance(20 * MINUTE);
    expect(engine.sent).toEqual(['10s A:firing', '310s A:resolved']);
  });

  it.each([
    ['before', 1],
    ['after', 15],
  ])(
    'a resolved alert stays resolved and inhibits nothing %s its notification',
    async (_when, s) => {
      const engine = await new Engine().start();
      engine.post('Source');
      await engine.machine.advance(MINUTE);
      engine.end('Source');
      await engine.machine.advance(s * SECOND);
      engine.machine.step(stepMs);
      engine.post('Target');
      await engine.machine.advance(3 * MINUTE);
      const target = `${70 + s}s Target:firing`;
      expect(engine.sent).toEqual(['10s Source:firing', '70s Source:resolved', target]);
    },
  );

  it('a notified resolution is not repeated with the alerts that still fire', async () => {
    const engine = await new Engine().start();
    const post = (instance: string, isOver = false): void => {
      const nowMs = engine.clock.now();
      const endsAtMs = isOver ? nowMs : nowMs + 2 * HOUR;
      engine.post('A', { labels: { alertname: 'A', instance }, endsAtMs, timeout: false });
    };
    post('1');
    post('2');
    await engine.machine.advance(30 * SECOND);
    post('1', true);
    await engine.machine.advance(50 * SECOND);
    post('3');
    await engine.machine.advance(60 * SECOND);
    engine.machine.step(stepMs);
    await engine.machine.advance(2 * MINUTE);
    expect(engine.sent).toEqual([
      '10s A:firing A:firing',
      '70s A:resolved A:firing',
      '130s A:firing A:firing',
    ]);
  });

  it('a notification repeats after repeat_interval', async () => {
    const engine = await new Engine().start();
    engine.post('A', { endsAtMs: engine.clock.now() + 10 * HOUR, timeout: false });
    await engine.machine.advance(MINUTE);
    engine.machine.step(stepMs);
    await engine.machine.advance(13 * MINUTE);
    expect(engine.sent).toEqual(['10s A:firing', '670s A:firing']);
  });

  it('resolved alerts do not count against the per-alertname limit', async () => {
    const engine = await new Engine().start();
    for (const instance of ['1', '2', '3'])
      engine.post('A', { labels: { alertname: 'A', instance } });
    await engine.machine.advance(6 * MINUTE);
    engine.machine.step(stepMs);
    await engine.machine.advance(2 * SECOND);
    engine.post('A', { labels: { alertname: 'A', instance: '4' } });
    expect(engine.logger.lines.filter(({ message }) => message.includes('limit'))).toEqual([]);
  });

  it('is logged once', async () => {
    const engine = await new Engine().start();
    engine.machine.step(stepMs);
    await engine.machine.advance(MINUTE);
    const lines = engine.logger.lines.filter(
      ({ message }) => message === 'system clock jump detected',
    );
    expect(lines.map(({ fields }) => fields['seconds'])).toEqual([stepMs / SECOND]);
  });
});

describe('a silence', () => {
  it('follows the new time, despite cached results', async () => {
    const engine = await new Engine().start();
    const nowMs = engine.clock.now();
    const [startsAtNs, endsAtNs] = [msToNs(nowMs), msToNs(nowMs + 30 * MINUTE)];
    const matcher = { operator: '=~' as const, name: 'alertname', value: 'A.*' };
    const created = engine.app.get(Silences).set(
      {
        id: '',
        createdBy: '',
        comment: '',
        annotations: {},
        startsAtNs,
        endsAtNs,
        matcherSets: [[matcher]],
      },
      nowMs,
    );
    await engine.settle(created);
    engine.machine.step(HOUR);
    engine.post('A', { endsAtMs: nowMs + 10 * HOUR });
    await engine.machine.advance(30 * SECOND);
    expect(engine.sent).toEqual(['10s A:firing']);
    engine.machine.step(-HOUR);
    // No repeat is sent, although one is due.
    await engine.machine.advance(15 * MINUTE);
    expect(engine.sent).toHaveLength(1);
  });
});

describe('an explicit endsAt', () => {
  it('is not notified because the clock jumped past it, if the alert is sent again', async () => {
    const engine = await new Engine().start();
    const post = (): void =>
      engine.post('A', { endsAtMs: engine.clock.now() + 4 * MINUTE, timeout: false });
    post();
    await engine.machine.advance(MINUTE);
    engine.machine.step(HOUR);
    await engine.machine.advance(2 * MINUTE);
    post();
    await engine.machine.advance(3 * MINUTE);
    expect(engine.sent).toEqual(['10s A:firing']);
  });
});

describe('with arbitrary clock jumps', () => {
  const event = fc.record({
    afterMs: fc.integer({ min: 1, max: 4 * MINUTE }),
    name: fc.constantFrom('A', 'B', 'Source', 'Target'),
    what: fc.constantFrom('post', 'post', 'end'),
    // A step of less than a second counts as clock drift.
    stepMs: fc.oneof(
      fc.constant(0),
      fc.integer({ min: SECOND, max: 3 * HOUR }),
      fc.integer({ min: -3 * HOUR, max: -SECOND }),
    ),
    /** How long before the event the clock jumps. */
    earlierMs: fc.integer({ min: 0, max: 3 * MINUTE }),
  });

  it('the same notifications are sent at the same moments', async () => {
    await fc.assert(
      fc.property(
        fc.array(event, { maxLength: 15 }),
        fc.constantFrom(0, 300, 20 * SECOND),
        async (events, durationMs) => {
          const sent = await Promise.all(
            [false, true].map(async (isSet) => {
              const engine = await new Engine(durationMs).start(false);
              for (const { afterMs, name, what, stepMs, earlierMs } of events) {
                const beforeMs = Math.max(0, afterMs - earlierMs);
                await engine.machine.advance(beforeMs);
                if (isSet) engine.machine.step(stepMs);
                await engine.machine.advance(afterMs - beforeMs);
                if (what === 'post') engine.post(name);
                else engine.end(name);
              }
              await engine.machine.advance(20 * MINUTE);
              return engine.sent;
            }),
          );
          expect(sent[1]).toEqual(sent[0]);
        },
      ),
      { numRuns: 100, seed: 17 },
    );
  }, 480_000);
});

it('a 20-minute acknowledgement lapses on time although the clock is set back', async () => {
  const engine = await new Engine().start();
  const nowMs = engine.clock.now();
  engine.post('A', { startsAtMs: nowMs - HOUR, endsAtMs: nowMs + HOUR, timeout: false });
  await engine.machine.advance(MINUTE);
  await engine.acknowledgeAll(20 * MINUTE);
  engine.machine.step(-HOUR);
  await engine.machine.advance(25 * MINUTE);
  expect(engine.sent).toEqual(['0s A:firing', '1260s A:firing']);
});

it('a firing does not begin in the future if the clock is set back before the previous one is flushed', async () => {
  const engine = await new Engine().start();
  engine.post('A');
  await engine.machine.advance(20 * SECOND);
  engine.end('A');
  engine.machine.step(-HOUR);
  await engine.machine.advance(MINUTE);
  engine.post('A');
  const starts = Array.from(engine.app.get(AlertStore).values(), firingSinceOf);
  expect(starts).toEqual([engine.clock.now()]);
});
