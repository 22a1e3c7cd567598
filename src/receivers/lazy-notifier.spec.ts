import { expect, it, jest } from '@jest/globals';
import type { Notification, Notifier } from '../notify/notifier.ts';
import { LazyNotifier } from './lazy-notifier.ts';

const NOTIFICATION = {} as Notification;
const SIGNAL = new AbortController().signal;

it('fails with a retry while its notifier cannot be created, then creates it once', async () => {
  const close = jest.fn(() => Promise.resolve());
  const create = jest.fn((): Notifier => {
    throw new Error('unable to read CA cert');
  });
  const lazy = new LazyNotifier(create);
  await lazy.close();
  expect(create).not.toHaveBeenCalled();
  expect(lazy.destinationOf(NOTIFICATION)).toBeUndefined();
  expect(await lazy.notify(NOTIFICATION, SIGNAL)).toMatchObject({
    retry: true,
    message: 'unable to read CA cert',
  });

  create.mockReset().mockReturnValue({
    notify: () => Promise.resolve({ kind: 'sent' }),
    destinationOf: () => ({ key: 'phone', readBy: 'people' }),
    close,
  });
  expect(lazy.destinationOf(NOTIFICATION)?.key).toBe('phone');
  expect(await lazy.notify(NOTIFICATION, SIGNAL)).toEqual({ kind: 'sent' });
  await lazy.close();
  expect([create.mock.calls.length, close.mock.calls.length]).toEqual([1, 1]);
});
