import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { formatPromDuration, HOUR_MS } from '../../base/duration.ts';
import { Random } from '../../base/random.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { Records } from '../../cluster/records/records.ts';
import { Destinations } from '../../notify/delivery/destinations.ts';
import { FlushRun } from '../../notify/flush-run.ts';
import {
  type Integration,
  type Notification,
  type Notifier,
  withNotify,
} from '../../notify/notifier.ts';
import { finalFailure } from '../http/retry.ts';
import { TEST_CALL_KIND, type TestCall } from './test-call-kind.ts';

const MAX_TESTS_PER_HOUR = 10;
/** The integrations that send a person's SMS messages and calls. */
const PHONE_KINDS = new Set(['http', 'sns']);

const LINE_IN_USE =
  'test call not placed: a call to this phone is in progress, waiting or within min_interval; try again later';

/**
 * Limits the test notifications that cost money, across replicas. A test obeys `min_interval`, but starts it only for
 * other tests, because it would otherwise delay a page.
 */
@Injectable()
export class TestCallLimiter {
  readonly #records: RecordCollection<TestCall>;

  constructor(
    records: Records,
    private readonly destinations: Destinations,
    private readonly clock: Clock,
    private readonly random: Random,
  ) {
    this.#records = records.collection(TEST_CALL_KIND);
  }

  /** `person` is set for a contact method. */
  notifierOf(integration: Integration, person: string | undefined): Notifier {
    const { name, notifier, isCall } = integration;
    const isPhone = isCall === true || (person !== undefined && PHONE_KINDS.has(name));
    if (!isPhone) return notifier;
    return withNotify(notifier, async (notification, signal) => {
      const rejection =
        notification.kind === 'test' ? this.#admit(integration, notification, person) : undefined;
      return rejection === undefined
        ? notifier.notify(notification, signal)
        : finalFailure(rejection);
    });
  }

  /** Counts the test, or returns why it is rejected. Failed tests count too: a request that times out may still call. */
  #admit(
    integration: Integration,
    notification: Notification,
    person: string | undefined,
  ): string | undefined {
    const { key = '' } = integration.notifier.destinationOf?.(notification) ?? {};
    const intervalMs = integration.minInterval?.everyMs ?? 0;
    if (intervalMs > 0 && !this.#isFree(integration, notification)) return LINE_IN_USE;
    const nowMs = Math.floor(this.clock.now());
    const recent = [...this.#records.values()].filter(({ atMs }) => atMs > nowMs - HOUR_MS);
    const ofPhone = recent.filter(({ destination }) => destination === key);
    const counted =
      person === undefined ? ofPhone : recent.filter((each) => each.person === person);
    const oldestMs = counted.map(({ atMs }) => atMs).sort((a, b) => b - a)[MAX_TESTS_PER_HOUR - 1];
    if (oldestMs !== undefined)
      return retryMessage(
        `at most ${MAX_TESTS_PER_HOUR} tests per hour`,
        oldestMs + HOUR_MS - nowMs,
      );
    const waitMs = Math.max(...ofPhone.map(({ atMs }) => atMs + intervalMs - nowMs));
    if (intervalMs > 0 && waitMs > 0)
      return retryMessage('the previous test is within min_interval', waitMs);
    const id = Buffer.from(this.random.bytes(8)).toString('hex');
    this.#records.put(
      { id, destination: key, ...(person !== undefined && { person }), atMs: nowMs },
      nowMs,
    );
    return undefined;
  }

  /** Only a permit reflects the `min_interval` that a peer has started. */
  #isFree(integration: Integration, notification: Notification): boolean {
    if (!this.destinations.isIdle(integration, notification)) return false;
    const run = new FlushRun(notification.nowMs, true);
    const ticket = this.destinations.enter(integration, notification, run);
    const attempt = ticket.begin();
    attempt?.cancel();
    ticket.leave(false);
    return attempt !== undefined;
  }
}

function retryMessage(reason: string, waitMs: number): string {
  const wait = formatPromDuration(Math.ceil(waitMs / 1000) * 1000);
  return `test call not placed: ${reason}; try again in ${wait}`;
}
