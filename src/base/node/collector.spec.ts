import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { flagsForLoad, heapPolicy } from './collector.ts';

const MIB = 2 ** 20;

/** Allocates at least five million objects and for at least three seconds, retaining some objects, then prints the young generation size. */
const PROGRAM = `
import { getHeapSpaceStatistics } from 'node:v8';
import { enableSteadyStateGc, heapPolicy } from ${JSON.stringify(join(import.meta.dirname, 'collector.ts'))};
enableSteadyStateGc(heapPolicy(undefined, ''));
const held = new Array(200_000);
let made = 0;
const endMs = performance.now() + 3000;
const work = () => {
  for (let i = 0; i < 20_000; i++, made++) held[made % held.length] = { made, times: [made, made + 0.5] };
  if (made < 5e6 || performance.now() < endMs) return void setImmediate(work);
  const young = getHeapSpaceStatistics().find((each) => each.space_name === 'new_space');
  console.log((young.space_used_size + young.space_available_size) / 2 ** 20);
};
work();
`;

it('grows the young generation under load, up to a limit', () => {
  const args = ['--input-type=module', '--eval', PROGRAM];
  const mebibytes = Number(execFileSync(process.execPath, args, { encoding: 'utf8' }));
  expect(mebibytes).toBeGreaterThanOrEqual(4);
  expect(mebibytes).toBeLessThanOrEqual(8);
});

/** Starts and retains objects as a server does, and prints by how much the young generation grew, and whether V8's flags changed. */
const RESTORE_PROGRAM = `
import { cachedDataVersionTag, getHeapSpaceStatistics } from 'node:v8';
import { heapPolicy, pauseOptimizers, withFixedYoungGeneration } from ${JSON.stringify(join(import.meta.dirname, 'collector.ts'))};
const youngBytes = () => {
  const young = getHeapSpaceStatistics().find((each) => each.space_name === 'new_space');
  return young.space_used_size + young.space_available_size;
};
const tag = cachedDataVersionTag();
const resume = pauseOptimizers('');
const wasPaused = tag !== cachedDataVersionTag();
resume();
const held = [];
let growth;
await withFixedYoungGeneration(async () => {
  const before = youngBytes();
  for (let i = 0; i < 1e6; i++) held.push({ i, times: [i, i + 0.5] });
  growth = youngBytes() / before;
}, heapPolicy(undefined, ''));
console.log(JSON.stringify({ growth, wasPaused, hasSameFlags: tag === cachedDataVersionTag() }));
`;

it('does not grow the young generation during a restore, and restores the flags of the code cache after startup', () => {
  // During incremental marking, V8 allocates beyond the young generation's size for a while.
  const args = ['--no-incremental-marking', '--input-type=module', '--eval', RESTORE_PROGRAM];
  const output = execFileSync(process.execPath, args, { encoding: 'utf8' });
  const { growth, ...flags } = JSON.parse(output) as Record<string, unknown>;
  expect(growth).toBeLessThan(1.5);
  expect(flags).toEqual({ wasPaused: true, hasSameFlags: true });
});

/** Calls a function 2,000 times during the pause and again after it, and prints whether it was optimized each time. */
const PAUSE_PROGRAM = `
import { pauseOptimizers } from ${JSON.stringify(join(import.meta.dirname, 'collector.ts'))};
const increment = (n) => n + 1;
const warmUp = () => {
  for (let i = 0; i < 2000; i++) increment(i);
  return %ActiveTierIsMaglev(increment);
};
%NeverOptimizeFunction(warmUp);
const resume = pauseOptimizers('');
const during = warmUp();
resume();
console.log(JSON.stringify({ during, after: warmUp() }));
`;

it('optimizes a function that ran during startup as early as any other', () => {
  const flags = ['--allow-natives-syntax', '--no-concurrent-recompilation'];
  const args = [...flags, '--input-type=module', '--eval', PAUSE_PROGRAM];
  const output = execFileSync(process.execPath, args, { encoding: 'utf8' });
  expect(JSON.parse(output)).toEqual({ during: false, after: true });
});

/** Runs the file `program.cjs` of the working directory as a server does, and prints whether its code was cached. */
const CACHED_PROGRAM = `
import { resolve } from 'node:path';
import { enableStartupGc, heapPolicy, withoutLowMemoryFlags } from ${JSON.stringify(join(import.meta.dirname, 'collector.ts'))};
import { runCompiled } from ${JSON.stringify(join(import.meta.dirname, 'compiled-file.ts'))};
const policy = heapPolicy(Number(process.argv[1]), '');
enableStartupGc(policy);
const file = runCompiled(resolve('program.cjs'), 'cache', (action) => withoutLowMemoryFlags(action, policy));
file.saveCache();
console.log(file.isFromCache);
`;

it.each([
  [1024, 256],
  [256, 1024],
])('loads the code cache of a %i MiB container in one of %i MiB', (...limitsMib) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'tocsin-code-'));
  writeFileSync(join(directory.path, 'program.cjs'), '(function () {})');
  const outputs = limitsMib.map((limit) => {
    const args = ['--input-type=module', '--eval', CACHED_PROGRAM, String(limit * MIB)];
    return execFileSync(process.execPath, args, { cwd: directory.path, encoding: 'utf8' });
  });
  expect(outputs).toEqual(['false\n', 'true\n']);
});

it.each([
  ['no limit', undefined, { maxYoungBytes: 8 * MIB, savesMemory: false }],
  ['512 MiB', 512 * MIB, { maxYoungBytes: 8 * MIB, savesMemory: false }],
  ['256 MiB', 256 * MIB, { maxYoungBytes: 2 * MIB, savesMemory: true }],
  ['128 MiB', 128 * MIB, { maxYoungBytes: MIB, savesMemory: true }],
])('sizes the heap for a container with %s', (_, limitBytes, policy) => {
  expect(heapPolicy(limitBytes, '--max-old-space-size=2048')).toMatchObject(policy);
});

const MAGLEV_PROGRAM = `
import { enableSteadyStateGc, heapPolicy } from ${JSON.stringify(join(import.meta.dirname, 'collector.ts'))};
enableSteadyStateGc(heapPolicy(Number(process.argv[1]), ''));
console.log(%IsMaglevEnabled());
`;

it('disables the Maglev compiler only in a container below 256 MiB', () => {
  const outputs = [128, 256].map((limitMib) => {
    const args = ['--maglev', '--allow-natives-syntax', '--input-type=module', '--eval'];
    return execFileSync(process.execPath, [...args, MAGLEV_PROGRAM, String(limitMib * MIB)], {
      encoding: 'utf8',
    });
  });
  expect(outputs).toEqual(['false\n', 'true\n']);
});

it.each(['--max-semi-space-size=32', '--trace-gc --min_semi_space_size=16'])(
  'leaves the young generation to a user who sets %s',
  (nodeOptions) => {
    expect(heapPolicy(128 * MIB, nodeOptions).maxYoungBytes).toBeUndefined();
  },
);

it.each([
  ['when idle', 0.01, 30, '--memory-saver-mode --heap-growing-percent=100'],
  ['during a collection', 0.3, 30, '--no-memory-saver-mode --heap-growing-percent=100'],
  ['under load with a large heap', 0.3, 130, '--no-memory-saver-mode --heap-growing-percent=0'],
  ['in a storm', 0.9, 30, '--no-memory-saver-mode --heap-growing-percent=0'],
])('sets the heap growth %s', (_, utilization, heapMib, flags) => {
  expect(flagsForLoad(utilization, heapMib * MIB, undefined)).toBe(flags);
});

it.each([
  [60, 256, '--no-optimize-for-size --heap-growing-percent=70'],
  [80, 256, '--optimize-for-size --heap-growing-percent=0'],
  [30, 128, '--optimize-for-size --heap-growing-percent=0'],
])('sets the growth of a %i MiB heap in a %i MiB container', (heapMib, limitMib, flags) => {
  const flagsAt = (utilization: number): string =>
    flagsForLoad(utilization, heapMib * MIB, limitMib * MIB);
  expect(flagsAt(0.01)).toBe(`--memory-saver-mode ${flags}`);
  expect(flagsAt(0.9)).toBe(`--no-memory-saver-mode ${flags}`);
});
