import { Injectable } from '@nestjs/common';
import type { Alert } from '../../../alerts/alert.ts';
import { StateCompleteness } from '../../../alerts/completeness/state-completeness.ts';
import { Logger } from '../../../base/logger.ts';
import {
  type Acknowledgement,
  expiryMs,
  openInclusions,
} from '../../acknowledgements/acknowledgement.ts';
import { lastTakeover } from '../../acknowledgements/updates.ts';
import { EscalationRequests } from '../../escalation/escalation-requests.ts';
import { nameOf, type SendResult } from '../../../notify/notifier.ts';
import type {
  AnnouncedAcknowledgement,
  AnnouncedEvent,
  Announcement,
} from '../../../receivers/announcement.ts';
import type { OutboxMessage } from '../outbox.ts';
import { AnnouncementsMetrics } from './announcements.metrics.ts';
import type { Audience } from './audiences.ts';
import { IdleSender } from './idle-sender.ts';
import { pagedPeople } from '../../readers/responders.ts';
import type { OnCallGeneration } from '../../readers/on-call-generation.ts';

const RATE_LIMITED: SendResult = {
  kind: 'failed',
  retry: true,
  reason: 'rateLimited',
  message: 'destination is rate limited',
};

/** An announcement to one audience. */
export interface Message {
  readonly audience: Omit<Audience, 'alerts'>;
  readonly event: AnnouncedEvent;
  /** Empty for a reassignment, whose event has the alerts. */
  readonly alerts: Audience['alerts'];
  /** The keys of its pending events. */
  readonly causes: readonly string[];
  /** Called at the start of each attempt. */
  readonly onStart?: () => void;
  /** Called once the message is sent, or has failed and is not retried. */
  readonly onDone: () => void;
}

/** Builds and sends announcements, outside the pipeline and the notification log. */
@Injectable()
export class AnnouncementSender {
  readonly #logger: Logger;

  constructor(
    private readonly sender: IdleSender,
    private readonly requests: EscalationRequests,
    private readonly completeness: StateCompleteness,
    private readonly metrics: AnnouncementsMetrics,
    logger: Logger,
  ) {
    this.#logger = logger.with({ component: 'acknowledgements' });
  }

  prepare(generation: OnCallGeneration, message: Message): OutboxMessage {
    const { audience, event, onDone } = message;
    return {
      key: audience.key,
      start: () => this.#start(generation, message),
      onResult: (result, isFinal) => {
        this.metrics.count(result.kind);
        if (result.kind === 'failed')
          this.#logger.warn('failed to send announcement', {
            integration: nameOf(audience.integration),
            event: event.kind,
            err: result.message,
            stack: result.stack,
          });
        if (isFinal) onDone();
      },
    };
  }

  #start(
    generation: OnCallGeneration,
    { audience, event, alerts, onStart }: Message,
  ): Promise<SendResult> | undefined {
    // The directory's owner may have sent it. It stays due, and the takeover brings the owner's log.
    if (this.completeness.defersToOwner) return undefined;
    const { integration, notification } = audience;
    const acknowledgements = Array.from(alerts, ([each, covered]) => ({
      ...announced(each, covered, notification.nowMs, generation),
      escalatedBy: event.kind === 'ended' ? this.requests.requesterOf(each) : undefined,
    }));
    const announcement: Announcement = {
      ...notification,
      kind: 'announcement',
      event,
      acknowledgements,
    };
    if (!this.sender.isIdle(integration, announcement)) return undefined;
    onStart?.();
    // The pool keeps the integration open across a reload, and aborts the request at shutdown.
    return generation.integrationPool.use(
      integration.receiver,
      async (_all, signal) =>
        (await this.sender.send(integration, announcement, signal)) ?? RATE_LIMITED,
    );
  }
}

function announced(
  acknowledgement: Acknowledgement,
  alerts: ReadonlySet<Alert>,
  nowMs: number,
  generation: OnCallGeneration,
): AnnouncedAcknowledgement {
  const takeover = lastTakeover(acknowledgement);
  return {
    by: acknowledgement.by,
    takenOverFrom: takeover?.takenOverFrom,
    comment: (takeover ?? acknowledgement).comment,
    remainingMs: expiryMs(acknowledgement) - nowMs,
    paged: pagedPeople(generation, alerts),
    includesNew: openInclusions(acknowledgement, nowMs).length > 0,
    isWithdrawn: acknowledgement.endedAtMs !== undefined,
    alerts: Array.from(alerts, (alert) => ({ alert, status: 'firing' })),
  };
}
