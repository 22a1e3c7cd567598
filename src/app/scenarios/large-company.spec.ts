// Counts work instead of timing it. docs/internals/benchmarks.md has the measured costs.
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { HeapLimit } from '../../alerts/heap-limit.ts';
import type { ETagReply } from '../../api/ext/common/etag.ts';
import { RoutesController } from '../../api/ext/routes/routes.controller.ts';
import { FakeHeap } from '../../base/testing/fake-heap.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { type Steps, TimeSlices } from '../../base/time-slices.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { ActiveConfig } from '../../config/active-config.ts';
import { loadConfigInSteps } from '../../config/load.ts';
import { ConfigReloader } from '../../config/reloader.ts';
import type { RoutesResponse } from '../../contract/routes.ts';
import { ActiveGroups } from '../../on-call/readers/active-groups.ts';
import { ActiveReceivers } from '../../generation/active-receivers.ts';
import { GenerationBuilder } from '../../generation/generation-builder.ts';
import { Router } from '../../generation/router.ts';
import type { Notification } from '../../notify/notifier.ts';
import { RequestChecker } from '../../receivers/kinds/http/check-request.ts';
import { RequestRenderer } from '../../receivers/kinds/http/request-renderer.ts';
import { startApplication } from '../lifecycle.ts';
import { companyFiles, FIRST_SHIFT } from '../testing/company.ts';
import { Engine, type Files } from '../testing/engine.ts';
import { configOf, createTestApp } from '../testing/test-app.ts';

afterEach(() => void jest.restoreAllMocks());

/** Starts a server with real notifiers and a heap of 1 MiB. A test can change `files` and the hooks before a reload. */
async function start(files: Files) {
  const clock = new ManualClock(Date.parse(FIRST_SHIFT));
  const heap = Object.assign(new FakeHeap(), { limitBytes: 2 ** 20 });
  const state = {
    files,
    /** The receiver of each notifier that was built. */
    built: Array<string>(),
    onLoad: (): Promise<void> | void => undefined,
    onBuild: (): void => undefined,
  };
  const app = await createTestApp({
    clock: new WatchedClock(clock),
    heap,
    config: {
      load: async () => {
        const loaded = configOf(clock, state.files.main, state.files.extensions);
        await state.onLoad();
        return loaded;
      },
    },
    notifiers: {
      notifierOf: ({ receiver }, createReal) => {
        state.built.push(receiver);
        state.onBuild();
        return createReal();
      },
    },
  });
  await clock.complete(startApplication(app));
  const reload = (): Promise<void> => clock.complete(app.get(ConfigReloader).reload());
  return Object.assign(state, { app, clock, heap, reload });
}

function withMethod({ main, extensions }: Files, push: string): Files {
  return { main, extensions: extensions.replace(/name: push, .*/, () => `name: push, ${push} }`) };
}

function loadSteps({ main, extensions }: Files): Steps<unknown> {
  const file = { text: extensions, file: 'extensions.yml' };
  return loadConfigInSteps({ text: main, file: 'main.yml', mode: 'fallback', extensions: file });
}

/** The most by which one step increases `count`. */
function largestStep(steps: Steps<unknown>, count: () => number): number {
  let largest = 0;
  for (let isDone = false; !isDone;) {
    const before = count();
    isDone = steps.next().done === true;
    largest = Math.max(largest, count() - before);
  }
  return largest;
}

describe("a person's notifier", () => {
  async function builtOnFirstUse(files: Files): Promise<readonly string[]> {
    const { app, built } = await start(files);
    built.length = 0;
    const integrations = app.get(ActiveReceivers).integrations.get('t1') ?? [];
    const { notifier } = integrations.find(({ member }) => member === 'p1-3') ?? {};
    for (let i = 0; i < 2; i++)
      notifier?.destinationOf?.({ alerts: [] } as unknown as Notification);
    return built;
  }

  it('is built on first use', async () => {
    expect(await builtOnFirstUse(companyFiles(2))).toEqual(['p1-3/push']);
  });

  it('is built at load if its destination is in a file', async () => {
    const method = "webhook_configs: [{ url_file: '/nonexistent/${person.name}' }]";
    expect(await builtOnFirstUse(withMethod(companyFiles(2), method))).toEqual([]);
  });

  it('fails the reload if it cannot be built', async () => {
    const server = await start(companyFiles(2));
    server.files = withMethod(
      server.files,
      "webhook_configs: [{ url: 'https://a', http_config: { tls_config: { ca_file: '/nonexistent/${person.name}' } } }]",
    );
    await expect(server.reload()).rejects.toThrow('/nonexistent/p0-0');
  });
});

describe('loading', () => {
  it('renders the samples of a template once for all people', () => {
    const renders = jest.spyOn(RequestRenderer.prototype, 'value');
    const rendersFor = (teams: number): number => {
      renders.mockClear();
      configOf(new ManualClock(), companyFiles(teams).main, companyFiles(teams).extensions);
      return renders.mock.calls.length;
    };
    expect(rendersFor(1)).toBeGreaterThan(0);
    expect(rendersFor(5)).toBe(rendersFor(1));
  });

  it('yields while it checks people and builds their integrations', async () => {
    const files = companyFiles(10);
    const checks = jest.spyOn(RequestChecker.prototype, 'check');
    expect(largestStep(loadSteps(files), () => checks.mock.calls.length)).toBe(16);
    const { app, clock, built } = await start(files);
    const loaded = configOf(clock, files.main, files.extensions);
    const steps = app.get(GenerationBuilder).build(loaded, () => undefined);
    expect(largestStep(steps, () => built.length)).toBe(16);
  });

  it('accepts 1,000 schedules, and no more', () => {
    const load = (count: number) => () => {
      const rotations = [{ start: '2020-01-06T09:00', members: ['t0'] }];
      const schedules = Array.from({ length: count }, (_, i) => ({
        name: `s${i}`,
        location: 'UTC',
        rotations,
      }));
      configOf(new ManualClock(), companyFiles(1).main, JSON.stringify({ schedules }));
    };
    expect(load(1000)).not.toThrow();
    expect(load(1001)).toThrow('too many schedules: expected at most 1000');
  });
});

describe('a reload', () => {
  it('merges with those that wait, and reads the files after all of them', async () => {
    const server = await start(companyFiles(1));
    const reloader = server.app.get(ConfigReloader);
    const waiting: Promise<void>[] = [];
    server.onLoad = () => {
      server.onLoad = () => undefined;
      for (const teams of [2, 3, 4]) {
        server.files = companyFiles(teams);
        waiting.push(reloader.reload());
      }
    };
    await server.reload();
    await server.clock.complete(Promise.all(waiting));
    expect([reloader.loads, server.app.get(ActiveReceivers).labels.size]).toEqual([3, 4]);
  });

  it.each([
    { before: 0.6, during: 0.78, isRejected: false },
    { before: 0.6, during: 0.9, isRejected: true },
    { before: 0.72, during: 0.74, isRejected: true },
  ])('that fills the heap from $before to $during rejects alerts: $isRejected', async (each) => {
    const server = await start(companyFiles(1));
    const heapLimit = server.app.get(HeapLimit);
    let wasReached: boolean | undefined;
    server.heap.live = () => each.before;
    server.onLoad = () => {
      server.heap.live = () => each.during;
      wasReached = heapLimit.isReached();
      server.heap.live = () => each.before;
    };
    await server.reload();
    expect(wasReached).toBe(each.isRejected);
  });

  it('does not count the previous configuration against alerts while its requests last', async () => {
    const server = await start(companyFiles(2));
    const heapLimit = server.app.get(HeapLimit);
    const request = Promise.withResolvers<undefined>();
    void server.app.get(Router).generation.integrationPool.use('t0', () => request.promise);
    await server.reload();
    server.heap.live = () => 0.75;
    expect(heapLimit.isReached()).toBe(false);
    request.resolve(undefined);
    await server.clock.advance(0);
    expect(heapLimit.isReached()).toBe(true);
  });

  it('fails before its integrations take the space of alerts', async () => {
    const server = await start(companyFiles(1));
    const heapLimit = server.app.get(HeapLimit);
    let share = 0.6;
    let wasReached = false;
    server.files = companyFiles(100);
    server.heap.live = () => share;
    server.onBuild = () => {
      share += 0.00015;
      wasReached ||= heapLimit.isReached();
    };
    await expect(server.reload()).rejects.toThrow('not enough memory to reload');
    expect(wasReached).toBe(false);
  });
});

it('creates notification logs only for the teams that have alerts, even after a scrape', async () => {
  const engine = await Engine.start(companyFiles(2), FIRST_SHIFT);
  engine.fire('A', { team: 't1' });
  await engine.until('02:01:00');
  await engine.settle(engine.registry.metrics());
  const logs = ['t0', 't1'].map((team) => engine.log.allOf(`${team}/push/on-call:${team}`).length);
  expect(logs).toEqual([0, 8]);
});

describe('GET /routes', () => {
  it('visits the members of schedules once for each configuration, and has current counts', async () => {
    const engine = await Engine.start(companyFiles(3), FIRST_SHIFT);
    const { app, clock } = engine;
    const controller = new RoutesController(
      app.get(ActiveGroups),
      app.get(ActiveReceivers),
      app.get(ActiveConfig),
      clock,
      app.get(TimeSlices),
    );
    const reply = { header: () => reply } as unknown as ETagReply;
    const get = async (): Promise<RoutesResponse> =>
      JSON.parse(String(await engine.settle(controller.get(undefined, reply)))) as RoutesResponse;
    const scans = jest.spyOn(engine.router.generation.onCall.roster.receivers, Symbol.iterator);

    expect((await get()).root.routes.map(({ alerts }) => alerts)).toEqual([0, 0, 0]);
    engine.fire('A', { team: 't1' });
    expect((await get()).root.routes.map(({ alerts }) => alerts)).toEqual([0, 1, 0]);
    expect(scans).toHaveBeenCalledTimes(1);

    await engine.reload(companyFiles(2));
    expect((await get()).receivers.map(({ name }) => name)).toEqual(['t0', 't1']);
  });
});
