import { Injectable } from '@nestjs/common';
import type { Alert } from '../../../alerts/alert.ts';
import { Clock } from '../../../base/clock.ts';
import { MINUTE_MS } from '../../../base/duration.ts';
import { Logger } from '../../../base/logger.ts';
import { type Acknowledgement, expiryMs } from '../../acknowledgements/acknowledgement.ts';
import { lastTakeover } from '../../acknowledgements/updates.ts';
import { type Integration, nameOf } from '../../../notify/notifier.ts';
import type {
  AnnouncedAcknowledgement,
  AnnouncedEvent,
  Announcement,
} from '../../../receivers/announcement.ts';
import type { Generation } from '../../../generation/generation.ts';
import { AnnouncementsMetrics } from './announcements.metrics.ts';
import type { Audience } from './audiences.ts';
import { IdleSender } from './idle-sender.ts';
import { pagedPeople } from '../../../generation/responders.ts';

export const INTERVAL_MS = 5000;
export const MAX_MESSAGES_PER_INTERVAL = 10;
export const MAX_PENDING = 1000;
export const MAX_WAIT_MS = 15 * MINUTE_MS;
/** Between two messages of one kind to one audience. Events in between share the next message. */
const COOLDOWN_MS = MINUTE_MS;

/** Makes one attempt per announcement, outside the pipeline and the notification log. */
@Injectable()
export class AnnouncementSender {
  readonly #logger: Logger;
  /** When each cooldown ends; monotonic. */
  readonly #cooldowns = new Map<string, number>();

  constructor(
    private readonly sender: IdleSender,
    private readonly metrics: AnnouncementsMetrics,
    private readonly clock: Clock,
    logger: Logger,
  ) {
    this.#logger = logger.with({ component: 'acknowledgements' });
  }

  /**
   * Starts sending, unless the destination is busy or rate limited: an announcement never competes with a page.
   * `onDone` is not called after a failure that is safe to retry.
   */
  trySend(
    generation: Generation,
    { key, integration, notification, alerts }: Audience,
    event: AnnouncedEvent,
    onDone?: () => void,
  ): boolean {
    const nowMs = this.clock.monotonic();
    for (const [each, endMs] of this.#cooldowns) if (endMs <= nowMs) this.#cooldowns.delete(each);
    if (this.#cooldowns.has(event.kind + key)) return false;
    const acknowledgements = Array.from(alerts, (each) =>
      announced(...each, notification.nowMs, generation),
    );
    const announcement = { ...notification, event, acknowledgements };
    if (!this.sender.isIdle(integration, announcement)) return false;
    this.#cooldowns.set(event.kind + key, nowMs + COOLDOWN_MS);
    // The pool keeps the integration open across a reload, and aborts the request at shutdown.
    void generation.testPool.use(integration.receiver, async (_all, signal) => {
      if ((await this.#send(integration, announcement, signal)) === 'done') onDone?.();
    });
    return true;
  }

  async #send(
    integration: Integration,
    announcement: Announcement,
    shutdown: AbortSignal,
  ): Promise<'done' | 'retryable'> {
    const result = await this.sender.send(integration, announcement, shutdown);
    this.metrics.count(result?.kind ?? 'failed');
    if (result?.kind === 'sent') return 'done';
    this.#logger.warn('failed to send announcement', {
      integration: nameOf(integration),
      event: announcement.event.kind,
      err: result?.message,
    });
    return result?.retry === false || result?.isOutcomeUnknown === true ? 'done' : 'retryable';
  }
}

function announced(
  acknowledgement: Acknowledgement,
  alerts: ReadonlySet<Alert>,
  nowMs: number,
  generation: Generation,
): AnnouncedAcknowledgement {
  const takeover = lastTakeover(acknowledgement);
  return {
    by: acknowledgement.by,
    takenOverFrom: takeover?.takenOverFrom,
    comment: (takeover ?? acknowledgement).comment,
    remainingMs: expiryMs(acknowledgement) - nowMs,
    paged: pagedPeople(generation, alerts),
    isWithdrawn: acknowledgement.endedAtMs !== undefined,
    alerts: Array.from(alerts, (alert) => ({ alert, status: 'firing' })),
  };
}
