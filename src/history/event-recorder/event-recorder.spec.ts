import { beforeEach, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { EventRecorder } from './event-recorder.ts';
import { EventRecorderMetrics } from './event-recorder.metrics.ts';
import { LineOutput } from './line-output.ts';
import type { EventOutput } from './output.ts';
import { OutputProblems } from './output-problems.ts';
import type { EventRecorderConfig } from './schema.ts';

/** An in-memory file that can be slow, full or missing. */
class MemoryFile {
  text = '';
  isFull = false;
  isHeld = false;

  readonly write = (lines: string): Promise<void> => {
    if (this.isHeld) return new Promise(() => undefined);
    if (this.isFull) {
      this.text += lines.slice(0, 5);
      return Promise.reject(new Error('no space left on device'));
    }
    this.text += lines;
    return Promise.resolve();
  };

  get starts(): (string | undefined)[] {
    return Array.from(this.text.matchAll(/"version":"(\w+)"/g), ([, version]) => version);
  }
}

let clock: ManualClock;
let logger: MemoryLogger;
let registry: Registry;
let files: Map<string, MemoryFile>;
let recorder: EventRecorder;

beforeEach(() => {
  clock = new ManualClock();
  logger = new MemoryLogger();
  registry = new Registry();
  files = new Map();
  recorder = new EventRecorder({
    clock,
    logger,
    slices: new TimeSlices(clock),
    metrics: new EventRecorderMetrics(registry, () => recorder.queueLength),
    problems: new OutputProblems(clock, logger),
    instance: 'am-0',
    clusterPosition: () => 0,
    outputs: (config) =>
      config.files.map(
        ({ path }) =>
          () =>
            outputTo(path),
      ),
  });
});

function outputTo(path: string): EventOutput {
  if (path === '/absent') throw new Error('no such folder');
  return new LineOutput(`file:${path}`, fileOf(path).write);
}

function fileOf(path: string): MemoryFile {
  let file = files.get(path);
  if (file === undefined) files.set(path, (file = new MemoryFile()));
  return file;
}

function to(...paths: readonly string[]): EventRecorderConfig {
  return { files: paths.map((path) => ({ path })), webhooks: [], kafka: [], stdout: [] };
}

function start(version: string): void {
  recorder.record({ kind: 'alertmanager_startup_event', version, buildContext: '' });
}

async function metric(name: string): Promise<number> {
  const found = await registry.getSingleMetric(name)?.get();
  return (found?.values ?? []).reduce((sum, { value }) => sum + value, 0);
}

it('writes events recorded before the first configuration', async () => {
  start('a');
  await clock.advance(10);
  recorder.apply(to('/x', '/y'));
  start('b');
  await clock.advance(10);
  expect(fileOf('/x').starts).toEqual(['a', 'b']);
  expect(fileOf('/y').text).toBe(fileOf('/x').text);
  expect(await metric('alertmanager_events_recorded_total')).toBe(4);
  const bytes = await metric('alertmanager_event_recorder_bytes_written_total');
  expect(bytes).toBe(2 * fileOf('/x').text.length);
});

it('does not write synchronously', () => {
  recorder.apply(to('/x'));
  start('a');
  expect(fileOf('/x').text).toBe('');
  expect(recorder.queueLength).toBe(1);
});

it('replaces outputs on reload, and records nothing without outputs', async () => {
  recorder.apply(to('/x'));
  start('a');
  await clock.advance(10);
  recorder.apply(to('/y'));
  start('b');
  await clock.advance(10);
  recorder.apply(undefined);
  start('c');
  await clock.advance(10);
  expect([fileOf('/x').starts, fileOf('/y').starts]).toEqual([['a'], ['b']]);
  expect([recorder.isOn, recorder.queueLength]).toEqual([false, 0]);
});

it('keeps the previous outputs if a new one cannot be opened', async () => {
  recorder.apply(to('/x'));
  recorder.apply(to('/y', '/absent'));
  start('a');
  await clock.advance(10);
  expect([fileOf('/x').starts, fileOf('/y').starts]).toEqual([['a'], []]);
  expect(logger.lines.at(-1)?.fields['err']).toBe('no such folder');
});

it('counts a failed write and keeps later lines intact', async () => {
  recorder.apply(to('/x'));
  fileOf('/x').isFull = true;
  start('a');
  await clock.advance(10);
  fileOf('/x').isFull = false;
  start('b');
  await clock.advance(10);
  const [, second = ''] = fileOf('/x').text.split('\n');
  expect(JSON.parse(second)).toMatchObject({ instance: 'am-0' });
  const { values } = (await registry
    .getSingleMetric('alertmanager_events_recorded_total')
    ?.get()) ?? { values: [] };
  expect(values.map(({ labels }) => labels['result'])).toEqual(['error', 'success']);
  expect(logger.lines).toHaveLength(1);
});

it('bounds the queue and the shutdown time if an output hangs', async () => {
  recorder.apply(to('/x'));
  fileOf('/x').isHeld = true;
  for (let i = 0; i < 100_300; i++) start('a');
  await clock.advance(100);
  expect(await metric('alertmanager_events_dropped_total')).toBe(300);
  let hasStopped = false;
  void recorder.stop().then(() => (hasStopped = true));
  await clock.advance(9000);
  expect(hasStopped).toBe(false);
  await clock.advance(1000);
  expect(hasStopped).toBe(true);
});

it('stops as soon as the queue is drained', async () => {
  recorder.apply(to('/x'));
  for (let i = 0; i < 600; i++) start('a');
  const end = recorder.stop();
  await clock.advance(10);
  await end;
  expect(fileOf('/x').starts).toHaveLength(600);
});
