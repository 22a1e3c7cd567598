import { expect, it } from '@jest/globals';
import { ManualClock } from '../testing/manual-clock.ts';
import { onSignals } from './signals.ts';

it('ignores a duplicate stop signal for a second, then restores the default action', async () => {
  const clock = new ManualClock();
  const otherListeners = process.listenerCount('SIGINT');
  const stops: string[] = [];
  const unsubscribe = onSignals(
    { hangup: () => undefined, stop: (each) => stops.push(each) },
    clock,
  );
  try {
    process.emit('SIGINT', 'SIGINT');
    await clock.advance(999);
    expect(process.listenerCount('SIGINT')).toBe(otherListeners + 1);
    process.emit('SIGINT', 'SIGINT');
    expect(stops).toEqual(['SIGINT']);
    await clock.advance(1);
    expect(process.listenerCount('SIGINT')).toBe(otherListeners);
  } finally {
    unsubscribe();
  }
});
