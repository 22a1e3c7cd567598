import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { Destinations } from '../../../notify/delivery/destinations.ts';
import { FlushRun } from '../../../notify/flush-run.ts';
import type { Integration, Notification, SendResult } from '../../../notify/notifier.ts';

const TIMEOUT_MS = 15_000;

/** Sends messages that must not compete with pages. They never wait in a destination's queue, so they join no digest. */
@Injectable()
export class IdleSender {
  constructor(
    private readonly destinations: Destinations,
    private readonly clock: Clock,
  ) {}

  isIdle(integration: Integration, notification: Notification): boolean {
    return this.destinations.isIdle(integration, notification);
  }

  /** Makes one attempt; check `isIdle` first. Resolves to undefined if a rate limit, such as a peer's, prevents it. */
  async send(
    integration: Integration,
    notification: Notification,
    shutdown: AbortSignal,
  ): Promise<SendResult | undefined> {
    const timeout = new AbortController();
    const timer = this.clock.after(TIMEOUT_MS, () =>
      timeout.abort(new DOMException(`no response within ${TIMEOUT_MS / 1000} s`, 'TimeoutError')),
    );
    const signal = AbortSignal.any([shutdown, timeout.signal]);
    const request = (): Promise<SendResult> => integration.notifier.notify(notification, signal);
    const run = new FlushRun(notification.nowMs, true);
    const ticket = this.destinations.enter(integration, notification, run);
    try {
      const attempt = ticket.begin();
      if (attempt === undefined) return undefined;
      // The queue must count the request: some services block a sender that exceeds their rate limit.
      if (integration.minInterval === undefined)
        return (await attempt.send(notification, request)).result;
      // Starting `min_interval` would delay the next page, on every replica.
      attempt.cancel();
      return await request();
    } finally {
      timer.cancel();
      ticket.leave(false);
    }
  }
}
