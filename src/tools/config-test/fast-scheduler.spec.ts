import { expect, it, jest } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { NotifierAdapter } from '../../receivers/notifier-adapter.ts';
import { configOf } from '../../app/testing/test-app.ts';
import { VirtualServer } from '../../app/virtual/virtual-server.ts';
import { FastScheduler } from './fast-scheduler.ts';

it('omits the tasks that are optional at startup', async () => {
  const clock = new ManualClock();
  const scheduler = new FastScheduler(clock, new MemoryLogger());
  const ran: string[] = [];
  let isConfigured = false;
  scheduler.every('required', 1000, () => ran.push('required'));
  scheduler.every('unused', 1000, () => ran.push('unused'), { isOptional: () => true });
  scheduler.every('used', 1000, () => ran.push('used'), { isOptional: () => !isConfigured });
  isConfigured = true;
  scheduler.start();
  await clock.advance(1000);
  expect(ran).toEqual(['required', 'used']);
});

it('finds the frequent tasks of a server without extensions optional', async () => {
  const clock = new ManualClock();
  const loaded = configOf(clock, 'route: { receiver: a }\nreceivers: [{ name: a }]');
  const scheduler = new FastScheduler(clock, new MemoryLogger());
  const every = jest.spyOn(scheduler, 'every');
  const config = { load: async () => loaded };
  await VirtualServer.start(clock, { config, scheduler, notifiers: new NotifierAdapter() });
  const optional = every.mock.calls.filter(([, , , options]) => options?.isOptional?.() === true);
  expect(optional.map(([name]) => name).sort()).toEqual([
    'acknowledged incidents',
    'acknowledgement expiry',
    'announcements',
    'button failover',
    'buttons',
    'expected alerts',
    'heap limit',
    'history outage',
    'moved alerts',
    'page counts',
    'planned silences',
    'record synchronization',
    'shift notices',
    'shift record',
    'shift-quarter expiry',
    'webhook events',
  ]);
});
