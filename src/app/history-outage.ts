// A crash or shutdown loses the events that wait for a failing history. The start of the failure is kept in the state
// store, so that the next process reports a gap from then on.
import type { INestApplicationContext } from '@nestjs/common';
import { Scheduler } from '../base/scheduler.ts';
import { History } from '../history/history.ts';
import { ChangeQueue } from '../state/change-queue.ts';
import type { ProcessRun, StoredState } from '../state/change.ts';

/** The stored number: wall-clock milliseconds, or 0 while the history is written. */
const FAILING_SINCE = 'history-failing-since';
/** Well within the margin of a crash gap. */
const CHECK_INTERVAL_MS = 5000;

export function trackHistoryOutage(
  app: Pick<INestApplicationContext, 'get'>,
  numbers: StoredState['numbers'],
): void {
  let sinceMs = numbers.get(FAILING_SINCE) ?? 0;
  const [history, queue] = [app.get(History), app.get(ChangeQueue)];
  const check = (): void => {
    const { problem } = history;
    if ((problem === undefined) === (sinceMs === 0)) return;
    sinceMs = problem?.sinceMs ?? 0;
    queue.keep(`number ${FAILING_SINCE}`, { kind: 'number', name: FAILING_SINCE, value: sinceMs });
  };
  app.get(Scheduler).every('history outage', CHECK_INTERVAL_MS, check, { isOptional: () => true });
}

/** The previous runs, of which the last counts as crashed when its history began to fail. */
export function runsUntilHistoryOutage({
  lives,
  numbers,
}: Pick<StoredState, 'lives' | 'numbers'>): readonly ProcessRun[] {
  const sinceMs = numbers.get(FAILING_SINCE) ?? 0;
  const last = lives.at(-1);
  if (last === undefined || sinceMs === 0) return lives;
  return lives.with(-1, { ...last, aliveMs: Math.min(last.aliveMs, sinceMs), isClosed: false });
}
