import { expect, it } from '@jest/globals';
import { AlertBuilder } from '../alerts/testing/builders.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import type { EventQueue } from './event-queue.ts';
import { FiringRecorder } from './firing-recorder.ts';
import type { HistoryStore } from './history-store.ts';
import { memoryHistory } from './memory-history.ts';
import { fires } from './testing/events.ts';

const DESCRIPTION = '.'.repeat(50_000);
const ignore = (): void => undefined;

function createRecorder(add: EventQueue['add'], firings: HistoryStore['firings']): FiringRecorder {
  return new FiringRecorder({
    queue: { add, expect: ignore, reweigh: ignore },
    store: { firings },
    clock: new ManualClock(),
    logger: new MemoryLogger(),
  });
}

it('queues large alerts in small entries, with the weight of their text', () => {
  const clock = new ManualClock();
  const entries: (readonly [events: number, hasFullWeight: boolean])[] = [];
  const recorder = createRecorder(
    (count, _weight, make, fullWeight = 0) => {
      entries.push([make().length, fullWeight > count * DESCRIPTION.length]);
    },
    () => Promise.resolve({ rows: [], next: undefined }),
  );
  const builder = new AlertBuilder(clock.now());
  const annotations = { description: DESCRIPTION };
  recorder.recordMissing(
    Array.from({ length: 7 }, (_, i) => ({
      alert: builder.alert({ labels: { alertname: `A${i}` }, annotations }),
      status: 'firing',
    })),
  );
  recorder.enqueuePending();
  expect(entries).toEqual([
    [3, true],
    [3, true],
    [1, true],
  ]);
});

it('finds missed resolutions without loading annotations', async () => {
  const clock = new ManualClock();
  const store = memoryHistory(clock);
  const annotations = JSON.stringify({ description: DESCRIPTION });
  await store.append([[{ ...fires(1, clock.now()), annotations }]]);
  let [ended, loadedChars] = [0, 0];
  const recorder = createRecorder(
    (count) => void (ended += count),
    async (query) => {
      const page = await store.firings(query);
      loadedChars += JSON.stringify(page).length;
      return page;
    },
  );
  await recorder.endMissed(clock.now(), Infinity);
  expect(ended).toBe(1);
  expect(loadedChars).toBeLessThan(1000);
});
