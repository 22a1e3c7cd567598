import { expect, it } from '@jest/globals';
import type { Clock } from '../../base/clock.ts';
import type { Random } from '../../base/random.ts';
import { stub } from '../../base/testing/stub.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { recordsWith } from '../../cluster/testing/stub-records.ts';
import type { Destinations } from '../../notify/delivery/destinations.ts';
import type { Integration, Notifier } from '../../notify/notifier.ts';
import type { TestCall } from './test-call-kind.ts';
import { TestCallLimiter } from './test-call-limiter.ts';

it.each([
  ['a chat', false, undefined, false],
  ['a call', true, undefined, true],
  ["a person's SMS gateway", false, 'alice', true],
])('limits only phones: %s with min_interval', (_title, isCall, person, isLimited) => {
  const limiter = new TestCallLimiter(
    recordsWith(stub<RecordCollection<TestCall>>({})),
    stub<Destinations>({}),
    stub<Clock>({}),
    stub<Random>({}),
  );
  const notifier: Notifier = { notify: () => Promise.reject(new Error('not called')) };
  const minInterval = stub<NonNullable<Integration['minInterval']>>({ everyMs: 60_000 });
  const integration = stub<Integration>({ name: 'http', notifier, isCall, minInterval });
  expect(limiter.notifierOf(integration, person) !== notifier).toBe(isLimited);
});
