import { hash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { DAY_MS } from '../../../base/duration.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import { isUndeliveredCall } from '../../../contract/call-outcomes.ts';
import { Calls } from '../../../notify/calls/calls.ts';
import { encodeAttempt, leaseKeyOf } from '../../../notify/log/lease-log.ts';
import { loggedCallId } from '../../../notify/log/log-entry.ts';
import { NotificationLog } from '../../../notify/log/notification-log.ts';
import type { Integration, Notification, SendResult } from '../../../notify/notifier.ts';
import type { IntegrationConfig } from '../../../receivers/schema.ts';
import type { ShiftNotice } from '../../../receivers/shift-notice.ts';
import type { LogReceiverRecord } from '../../../state/records/records.ts';
import { IdleSender } from '../announcements/idle-sender.ts';
import { Router } from '../../../generation/router.ts';

/** Replaces the receiver in the notification log, and selects one sending order for all notices. */
const NOTICES = 'tocsin-notice';
/** Longer than a message is retried. */
const LOG_EXPIRY_MS = 3 * DAY_MS;
/** Distinguishes a delivery from the placeholder entry of a lapsed lease. */
const SENT = [1n];

type Target = Pick<IntegrationConfig, 'kind' | 'index'>;

/** Makes one attempt to send a notice. Leases and the notification log deduplicate it across replicas, as they do a page. */
@Injectable()
export class NoticeSender {
  constructor(
    private readonly router: Router,
    private readonly sender: IdleSender,
    private readonly log: NotificationLog,
    private readonly calls: Calls,
    private readonly connection: ClusterConnection,
    private readonly clock: Clock,
  ) {}

  /** How long this replica leaves a new message to earlier replicas. */
  get peerWaitMs(): number {
    return this.connection.peers?.waitMs(NOTICES) ?? 0;
  }

  wasSent(groupKey: string, target: Target): boolean {
    return (this.log.of(logReceiverOf(target)).query(groupKey)?.firing.length ?? 0) > 0;
  }

  /** Unlike `wasSent`, false for a call that did not ring. */
  wasDelivered(groupKey: string, target: Target): boolean {
    const callId = loggedCallId(this.log.of(logReceiverOf(target)).query(groupKey));
    const isMissed = callId !== undefined && isUndeliveredCall(this.calls.outcomeOf(callId));
    return !isMissed && this.wasSent(groupKey, target);
  }

  /** Resolves to undefined if the destination is busy, or a peer has sent or is sending the message. */
  async send(message: ShiftNotice, target: Target): Promise<SendResult | undefined> {
    // A webhook is read by a program, so its custom payload is rendered as for any alert.
    const notification: Notification =
      target.kind === 'webhook' ? { ...message, kind: 'alerts' } : message;
    // The pool keeps the integration open across a reload, and aborts the request at shutdown.
    return this.router.generation.integrationPool.use(message.receiver, async (all, signal) => {
      const found = all.find(({ name, index }) => name === target.kind && index === target.index);
      return found && this.#sendWithLease(found, notification, target, signal);
    });
  }

  async #sendWithLease(
    integration: Integration,
    notification: Notification,
    target: Target,
    signal: AbortSignal,
  ): Promise<SendResult | undefined> {
    const { groupKey } = notification;
    const receiver = logReceiverOf(target);
    const leaseKey = leaseKeyOf(receiver, groupKey);
    const key = hash('sha256', leaseKey);
    const entry = { resolved: [], expiryMs: LOG_EXPIRY_MS };
    const lease = this.connection.peers?.lease(leaseKey, NOTICES);
    try {
      if ((await lease?.acquire(signal)) === false) return undefined;
      if (this.wasSent(groupKey, target) || !this.sender.isIdle(integration, notification))
        return undefined;
      const attempt = { ...entry, key, content: key, firing: [], mayResolveGroup: false };
      lease?.begin(encodeAttempt(attempt, undefined));
      const result = await this.sender.send(
        integration,
        { ...notification, idempotencyKey: key },
        signal,
      );
      if (result?.kind !== 'sent') return result;
      const sent = {
        ...entry,
        firing: SENT,
        receiverData: new Map(),
        notes: { callId: result.callId },
      };
      await this.log.of(receiver).record(groupKey, sent, this.clock.now());
      return result;
    } finally {
      lease?.end();
    }
  }
}

function logReceiverOf({ kind, index }: Target): LogReceiverRecord {
  return { groupName: NOTICES, integration: kind, index };
}
