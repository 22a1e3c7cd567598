import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { Scheduler } from '../../../base/scheduler.ts';
import { type Steps, TimeSlices } from '../../../base/time-slices.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import { Pairs } from '../../../labels/pairs.ts';
import { endMsOf } from '../../acknowledgements/acknowledgement.ts';
import { AckLinks } from '../../acknowledgements/links.ts';
import { ACK_URL, linkedPerson } from '../../acknowledgements/with-ack-link.ts';
import type { AnnouncedEvent } from '../../../receivers/announcement.ts';
import { AcknowledgementEnds } from '../acknowledgement-ends.ts';
import type { Generation } from '../../../generation/generation.ts';
import { Handovers } from '../handovers.ts';
import { Router } from '../../../generation/router.ts';
import { AnnouncementLog, type Topic } from './announcement-log.ts';
import {
  AnnouncementSender,
  INTERVAL_MS,
  MAX_MESSAGES_PER_INTERVAL,
  MAX_PENDING,
  MAX_WAIT_MS,
} from './announcement-sender.ts';
import { AnnouncementsMetrics } from './announcements.metrics.ts';
import { Announcer } from './announcer.ts';
import { type Audience, findAudiences, findNewMembers } from './audiences.ts';

/** Selects the sending order. One key for all events, so that one replica combines them. */
const ORDER_KEY = 'tocsin-announcement';

/** When each event was noticed; monotonic. */
type Pending = Map<string, number>;

interface Message {
  readonly topic: Topic;
  readonly audience: Audience;
  readonly event: AnnouncedEvent;
  /** The keys of its pending events. */
  readonly causes: readonly string[];
}

/**
 * Announces the events that every replica notices: ends of acknowledgements, and handovers. As for a notification, each
 * replica waits for its turn and then sends what the log lacks.
 */
@Injectable()
export class ClusterAnnouncer {
  /** By acknowledgement ID. */
  readonly #ends: Pending = new Map();
  /** By receiver or step ID. */
  readonly #handovers: Pending = new Map();

  constructor(
    ends: AcknowledgementEnds,
    handovers: Handovers,
    private readonly announcer: Announcer,
    private readonly router: Router,
    private readonly sender: AnnouncementSender,
    private readonly log: AnnouncementLog,
    private readonly links: AckLinks,
    private readonly connection: ClusterConnection,
    private readonly metrics: AnnouncementsMetrics,
    private readonly slices: TimeSlices,
    private readonly clock: Clock,
    scheduler: Scheduler,
  ) {
    ends.onEnd((ended) => {
      if (announcer.receivers.size === 0 || clock.now() - endMsOf(ended) > MAX_WAIT_MS) return;
      if (this.#ends.size >= MAX_PENDING) metrics.count('dropped');
      else this.#ends.set(ended.id, clock.monotonic());
    });
    handovers.onHandover((receiver) => this.#handovers.set(receiver, clock.monotonic()));
    const announce = async (): Promise<void> => {
      await this.#announce(this.#handovers, (...due) => this.#handoverMessages(...due));
      await this.#announce(this.#ends, (...due) => this.#endMessages(...due));
    };
    scheduler.every('cluster announcements', INTERVAL_MS, announce, { isOptional: () => true });
  }

  async #announce(
    pending: Pending,
    find: (generation: Generation, due: ReadonlySet<string>) => Steps<readonly Message[]>,
  ): Promise<void> {
    if (pending.size === 0 || !this.connection.isReady) return;
    const nowMs = this.clock.monotonic();
    const waitMs = this.connection.peers?.waitMs(ORDER_KEY) ?? 0;
    const due = new Map([...pending].filter(([, sinceMs]) => sinceMs + waitMs <= nowMs));
    if (due.size === 0) return;
    const { generation } = this.router;
    const messages = await this.slices.run(find(generation, new Set(due.keys())));
    // A reload closes the integrations of the previous generation.
    if (generation !== this.router.generation) return;
    this.#sendAll(generation, messages);
    // An event stays pending until the log has its messages, so a failed one is retried after the cooldown.
    const unlogged = new Set(messages.flatMap(({ causes }) => causes));
    for (const [key, sinceMs] of due) {
      if (unlogged.has(key) && nowMs - sinceMs < MAX_WAIT_MS) continue;
      if (unlogged.has(key)) this.metrics.count('dropped');
      if (pending.get(key) === sinceMs) pending.delete(key);
    }
  }

  #sendAll(generation: Generation, messages: readonly Message[]): void {
    let sent = 0;
    for (const { topic, audience, event } of messages) {
      const record = (): void => {
        for (const { id } of audience.alerts.keys()) this.log.add(topic, audience.key, id);
      };
      if (
        sent < MAX_MESSAGES_PER_INTERVAL &&
        this.sender.trySend(generation, audience, event, record)
      )
        sent++;
    }
  }

  *#endMessages(generation: Generation, ids: ReadonlySet<string>): Steps<readonly Message[]> {
    const nowMs = this.clock.now();
    const audiences = yield* findAudiences(generation, {
      receivers: this.announcer.receivers,
      acknowledgementsOf: (alert) =>
        generation.acknowledgements.endedOf(alert, nowMs).filter(({ id }) => ids.has(id)),
      nowMs,
    });
    return audiences.flatMap((audience): Message[] => {
      const { key } = audience;
      const due = [...audience.alerts].filter(
        ([{ id }]) => this.log.has('acknowledged', key, id) && !this.log.has('ended', key, id),
      );
      if (due.length === 0) return [];
      const causes = due.map(([{ id }]) => id);
      return [
        {
          topic: 'ended',
          audience: { ...audience, alerts: new Map(due) },
          event: { kind: 'ended' },
          causes,
        },
      ];
    });
  }

  *#handoverMessages(
    generation: Generation,
    receivers: ReadonlySet<string>,
  ): Steps<readonly Message[]> {
    const { roster } = generation.onCall;
    const nowMs = this.clock.now();
    const audiences = yield* findNewMembers(generation, {
      receivers,
      acknowledgementsOf: (alert) => [generation.acknowledgements.of(alert, nowMs) ?? []].flat(),
      nowMs,
    });
    return audiences.flatMap((audience): Message[] => {
      const { key, integration, alerts } = audience;
      const { receiver, stepId = receiver } = integration;
      const topic = `handover ${roster.shiftAt(receiver, nowMs)?.startsAtMs ?? 0}` as const;
      if ([...alerts.keys()].every(({ id }) => this.log.has(topic, key, id))) return [];
      const schedule = roster.receivers.get(receiver)?.config.schedule ?? receiver;
      const event = { kind: 'handover', schedule } as const;
      return [{ topic, audience: this.#withTakeoverLink(audience), event, causes: [stepId] }];
    });
  }

  /** A route that sets the link's label, for example to hide the link, takes precedence. */
  #withTakeoverLink(audience: Audience): Audience {
    const {
      notification,
      groupKeys,
      integration: { member = '' },
    } = audience;
    const url = this.links.areOn && this.links.digestUrlOf([...groupKeys], notification.nowMs);
    if (!url) return audience;
    const labels = {
      [ACK_URL]: `${url}?p=${linkedPerson(member)}`,
      ...notification.routeLabels.toRecord(),
    };
    return { ...audience, notification: { ...notification, routeLabels: Pairs.of(labels) } };
  }
}
