import { expect, it } from '@jest/globals';
import { STALL_CHECK_INTERVAL_MS, StallDetector } from './stall-detector.ts';

const repeated = (count: number, ...gapsMs: number[]): number[] =>
  Array.from({ length: count }, () => gapsMs).flat();
const running = (ms: number): number[] =>
  repeated(ms / STALL_CHECK_INTERVAL_MS, STALL_CHECK_INTERVAL_MS);

it.each([
  ['a busy event loop', repeated(100, 700), undefined],
  ['a short pause', [4000], undefined],
  ['short pauses that are far apart', repeated(10, 3000, ...running(2400)), undefined],
  ['starvation', repeated(10, 1000), { maxWaitMs: 10_000, isResuming: false }],
  ['a long pause', [...running(4000), 20_000], { maxWaitMs: 20_000, isResuming: true }],
  [
    'a long pause two seconds ago',
    [20_000, ...running(2000)],
    { maxWaitMs: 22_000, isResuming: false },
  ],
  ['a long pause ten seconds ago', [20_000, ...running(10_000)], undefined],
  [
    'a pause during the backlog of another',
    [20_000, ...running(4000), 6000],
    { maxWaitMs: 30_000, isResuming: true },
  ],
])('StallDetector after %s', (_, gapsMs, expected) => {
  let nowMs = 0;
  const detector = new StallDetector({ monotonic: () => nowMs });
  for (const gapMs of gapsMs) {
    detector.check();
    nowMs += gapMs;
  }
  expect(detector.current).toEqual(expected);
});

it.each([
  ['no lag for one long turn', [0], []],
  ['no lag for long turns that are far apart', [0, 70_000], []],
  ['lag during a second long turn, and for ten seconds afterwards', [0, 30_000], [30_800, 40_900]],
])('reports %s, however often it is asked', (_, turnsAtMs, expected) => {
  let atMs = 0;
  const stalls = new StallDetector({ monotonic: () => atMs });
  const isBlocked = (): boolean =>
    turnsAtMs.some((fromMs) => atMs > fromMs && atMs < fromMs + 1000);
  const laggingAtMs = [];
  for (; atMs < 90_000; atMs += 100) {
    if (!isBlocked()) stalls.check();
    if (stalls.isLagging) laggingAtMs.push(atMs);
  }
  expect([...laggingAtMs.slice(0, 1), ...laggingAtMs.slice(-1)]).toEqual(expected);
});
