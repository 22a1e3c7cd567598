import { expect, it } from '@jest/globals';
import { ManualClock } from '../base/testing/manual-clock.ts';
import type { Notification, Notifier } from '../notify/notifier.ts';
import { largeGroupThrottle } from './large-notifications.ts';

const notification = (alerts: number): Notification =>
  ({ alerts: Array.from({ length: alerts }) }) as unknown as Notification;

it('sends large groups one per event loop turn, and small ones immediately', async () => {
  const clock = new ManualClock();
  const notified: number[] = [];
  const notifierAt = (index: number): Notifier => ({
    notify: () => {
      notified.push(index);
      return Promise.resolve({ kind: 'sent' });
    },
  });
  const notifiers = [0, 1, 2].map(notifierAt).map(largeGroupThrottle(clock));
  const notifyAll = (alerts: number): Promise<unknown>[] =>
    notifiers.map((each) => each.notify(notification(alerts), new AbortController().signal));
  await Promise.all(notifyAll(100));
  expect(notified.splice(0)).toEqual([0, 1, 2]);
  const large = notifyAll(101);
  await large[0];
  expect(notified).toEqual([0]);
  await clock.advance(1);
  await Promise.all(large);
  expect(notified).toEqual([0, 1, 2]);
});
