import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { MINUTE_MS } from '../../../base/duration.ts';
import type { Commit, Reloadable } from '../../../base/reloadable.ts';
import { Scheduler } from '../../../base/scheduler.ts';
import { type Steps, TimeSlices } from '../../../base/time-slices.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import { Pairs } from '../../../labels/pairs.ts';
import { ACK_URL } from '../../../receivers/texts/ack-url.ts';
import { type Acknowledgement, endMsOf } from '../../acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../../acknowledgements/acknowledgements.ts';
import { AckLinks } from '../../acknowledgements/links.ts';
import type { AcknowledgeConfig } from '../../acknowledgements/schema.ts';
import { lastTakeover } from '../../acknowledgements/updates.ts';
import { linkedPerson } from '../../acknowledgements/with-ack-link.ts';
import type { Reassignment } from '../../escalation/reassignment-kind.ts';
import { Reassignments } from '../../escalation/reassignments.ts';
import { AcknowledgementEnds } from '../acknowledgement-ends.ts';
import { Handovers } from '../handovers.ts';
import { Router } from '../../../generation/router.ts';
import { Outbox, OUTBOX_INTERVAL_MS } from '../outbox.ts';
import { AnnouncementLog, type Topic } from './announcement-log.ts';
import { AnnouncementSender, type Message } from './announcement-sender.ts';
import { AnnouncementsMetrics } from './announcements.metrics.ts';
import { type Audience, findAudiences, findNewMembers } from './audiences.ts';
import { isAnnouncedToAll, type NotifiedChannels } from './audiences.ts';
import { findMoveAudiences, moveKey } from './move-audiences.ts';
import { type EventsByKey, MAX_WAIT_MS, PendingEvents } from './pending-events.ts';
import type { OnCallGeneration } from '../../readers/on-call-generation.ts';

/** Selects the sending order. One key for all events, so that one replica combines them. */
const ORDER_KEY = 'tocsin-announcement';
const MAX_PENDING_ACKNOWLEDGEMENTS = 1000;
/** Events within the cooldown share the next message to their audience. */
const POLICY = { maxUnknownOutcomes: 1, cooldownMs: MINUTE_MS };

interface Loaded {
  readonly config: {
    readonly extensions?: { readonly acknowledge: AcknowledgeConfig } | undefined;
  };
}

/** One type of announcement. */
interface Queue {
  readonly events: PendingEvents;
  readonly outbox: Outbox;
  /** Whether every replica notices its events. Each one then waits for its turn, and sends what the log lacks. */
  readonly isShared: boolean;
  readonly findUnsent: (
    generation: OnCallGeneration,
    events: EventsByKey,
  ) => Steps<readonly Message[]>;
}

/** Announces acknowledgements, their ends, reassignments and returns to `acknowledge.announce_to`, and open incidents at a handover. */
@Injectable()
export class Announcer implements Reloadable<Loaded> {
  #receivers: ReadonlySet<string> = new Set();
  #hasResumed = false;

  constructor(
    acknowledgements: Acknowledgements,
    ends: AcknowledgementEnds,
    handovers: Handovers,
    private readonly reassignments: Reassignments,
    private readonly router: Router<OnCallGeneration>,
    private readonly sender: AnnouncementSender,
    private readonly log: AnnouncementLog,
    private readonly links: AckLinks,
    private readonly connection: ClusterConnection,
    private readonly metrics: AnnouncementsMetrics,
    private readonly slices: TimeSlices,
    private readonly clock: Clock,
    scheduler: Scheduler,
  ) {
    const limit = MAX_PENDING_ACKNOWLEDGEMENTS;
    /* oxlint-disable typescript/unbound-method -- `#queue` binds them */
    const owned = this.#queue(this.#ownerMessages, { isShared: false, limit });
    const ended = this.#queue(this.#endMessages, { isShared: true, limit });
    const moved = this.#queue(this.#moveMessages, { isShared: true, limit });
    // Keyed by receiver or step ID, so the configuration limits their number.
    const handedOver = this.#queue(this.#handoverMessages, { isShared: true, limit: Infinity });
    /* oxlint-enable typescript/unbound-method */
    acknowledgements.onNewOwner((id) => {
      if (this.#receivers.size > 0) owned.events.add(id);
    });
    ends.onEnd((acknowledgement) => {
      const isRecent = clock.now() - endMsOf(acknowledgement) <= MAX_WAIT_MS;
      if (this.#receivers.size > 0 && isRecent) ended.events.add(acknowledgement.id);
    });
    reassignments.onChange((records) => this.#queueMoves(moved.events, records));
    handovers.onHandover((receiver) => handedOver.events.add(receiver));
    const announce = (): Promise<unknown> => {
      if (!this.#hasResumed && connection.isReady) {
        this.#resume(owned.events, acknowledgements.all);
        this.#queueMoves(moved.events, reassignments.values());
      }
      return Promise.all([owned, handedOver, ended, moved].map((queue) => this.#announce(queue)));
    };
    scheduler.every('announcements', OUTBOX_INTERVAL_MS, announce, { isOptional: () => true });
  }

  prepare({ config }: Loaded): Commit {
    return () => {
      this.#receivers = new Set(config.extensions?.acknowledge.announceTo);
    };
  }

  /** Whether `announce_to` tells all of these channels of a new acknowledgement of their alerts. */
  reaches(channels: NotifiedChannels): Promise<boolean> {
    const { generation } = this.router;
    return this.slices.run(
      isAnnouncedToAll(generation, channels, this.#receivers, this.clock.now()),
    );
  }

  /**
   * Queues what the previous process may have left unsent. Replicas that start together all do that, so each waits for its
   * turn. The other events are raised again at every startup.
   */
  #resume(events: PendingEvents, all: Iterable<Acknowledgement>): void {
    this.#hasResumed = true;
    const sinceMs = this.clock.now() - MAX_WAIT_MS;
    for (const each of this.#receivers.size > 0 ? all : [])
      if ((lastTakeover(each) ?? each).atMs >= sinceMs) events.add(each.id, this.#peerWaitMs);
  }

  #queueMoves(events: PendingEvents, records: Iterable<Reassignment>): void {
    const sinceMs = this.clock.now() - MAX_WAIT_MS;
    for (const each of this.#receivers.size > 0 ? records : [])
      if (each.changedAtMs >= sinceMs) events.add(moveKey(each));
  }

  get #peerWaitMs(): number {
    return this.connection.peers?.waitMs(ORDER_KEY) ?? 0;
  }

  #queue(
    findUnsent: Queue['findUnsent'],
    { isShared, limit }: { readonly isShared: boolean; readonly limit: number },
  ): Queue {
    const { clock, metrics } = this;
    return {
      events: new PendingEvents({ limit, clock, onDropped: () => metrics.count('dropped') }),
      outbox: new Outbox(POLICY, clock),
      isShared,
      findUnsent: findUnsent.bind(this),
    };
  }

  async #announce({ events, outbox, isShared, findUnsent }: Queue): Promise<void> {
    if (events.isEmpty || (isShared && !this.connection.isReady)) return;
    const due = events.olderThan(isShared ? this.#peerWaitMs : 0);
    if (due.size === 0) return;
    const { generation } = this.router;
    const unsent = await this.slices.run(findUnsent(generation, due));
    // A reload closes the integrations of the previous generation.
    if (generation !== this.router.generation) return;
    events.settle(due, new Set(unsent.flatMap(({ causes }) => causes)));
    await outbox.deliver(unsent.map((message) => this.sender.prepare(generation, message)));
  }

  *#ownerMessages(generation: OnCallGeneration, events: EventsByKey): Steps<readonly Message[]> {
    const nowMs = this.clock.now();
    const audiences = yield* findAudiences(generation, {
      receivers: this.#receivers,
      acknowledgementsOf: (alert) =>
        [...generation.acknowledgements.allOf(alert, nowMs)].filter(({ id }) => events.has(id)),
      nowMs,
    });
    const unsent = narrow(audiences, (key, each) => !this.#isOwnerAnnounced(key, each));
    return unsent.map((audience) => ({
      audience,
      alerts: audience.alerts,
      event: { kind: 'acknowledged' },
      causes: idsOf(audience),
      // Logged first, so that the end is announced even if it, or a crash, occurs during the request.
      onStart: () => {
        this.#record('attempt', audience);
        this.#record('acknowledged', audience);
      },
      onDone: () => {
        for (const each of audience.alerts.keys())
          this.log.add(ownerTopic(each), audience.key, each.id);
      },
    }));
  }

  #isOwnerAnnounced(audienceKey: string, acknowledgement: Acknowledgement): boolean {
    const has = (topic: Topic): boolean => this.log.has(topic, audienceKey, acknowledgement.id);
    const isSentByEarlierRelease =
      lastTakeover(acknowledgement) === undefined && has('acknowledged') && !has('attempt');
    return isSentByEarlierRelease || has(ownerTopic(acknowledgement));
  }

  *#endMessages(generation: OnCallGeneration, events: EventsByKey): Steps<readonly Message[]> {
    const nowMs = this.clock.now();
    const audiences = yield* findAudiences(generation, {
      receivers: this.#receivers,
      acknowledgementsOf: (alert) => {
        // The announcement of a reassignment stands for the ends that it causes.
        const replaced = this.reassignments.currentOf(alert)?.acknowledgements;
        const ended = generation.acknowledgements.endedOf(alert, nowMs);
        return ended.filter(({ id }) => events.has(id) && replaced?.includes(id) !== true);
      },
      nowMs,
    });
    const unsent = narrow(
      audiences,
      (key, { id, splitFrom = id }) =>
        this.log.has('acknowledged', key, splitFrom) && !this.log.has('ended', key, id),
    );
    return unsent.map((audience) => ({
      audience,
      alerts: audience.alerts,
      event: { kind: 'ended' },
      causes: idsOf(audience),
      onDone: () => this.#record('ended', audience),
    }));
  }

  *#moveMessages(generation: OnCallGeneration, events: EventsByKey): Steps<readonly Message[]> {
    const audiences = yield* findMoveAudiences(generation, {
      receivers: this.#receivers,
      reassignments: this.reassignments,
      isPending: (key) => events.has(key),
      nowMs: this.clock.now(),
    });
    return audiences.flatMap((audience): Message[] => {
      // The alerts of one reassignment can return at different times.
      const unsent = Array.from(audience.alerts, ([move, alerts]) => ({
        move: {
          ...move,
          alerts: Array.from(alerts, (alert) => ({ alert, status: 'firing' }) as const),
        },
        entry: [`moved ${alerts.size}`, audience.key, move.key] as const,
      })).filter(({ entry }) => !this.log.has(...entry));
      if (unsent.length === 0) return [];
      const moves = unsent.map(({ move }) => move);
      const onDone = (): void => {
        for (const { entry } of unsent) this.log.add(...entry);
      };
      const causes = moves.map(({ key }) => key);
      return [
        { audience, alerts: new Map(), event: { kind: 'reassigned', moves }, causes, onDone },
      ];
    });
  }

  *#handoverMessages(generation: OnCallGeneration, events: EventsByKey): Steps<readonly Message[]> {
    const { roster } = generation.onCall;
    const nowMs = this.clock.now();
    const audiences = yield* findNewMembers(generation, {
      receivers: new Set(events.keys()),
      acknowledgementsOf: (alert) => [generation.acknowledgements.of(alert, nowMs) ?? []].flat(),
      nowMs,
    });
    return audiences.flatMap((audience): Message[] => {
      const { key, integration } = audience;
      const { receiver, stepId = receiver } = integration;
      const topic = `handover ${roster.shiftAt(receiver, nowMs)?.startsAtMs ?? 0}` as const;
      if (idsOf(audience).every((id) => this.log.has(topic, key, id))) return [];
      const schedule = roster.receivers.get(receiver)?.config.schedule ?? receiver;
      const event = { kind: 'handover', schedule } as const;
      const onDone = (): void => this.#record(topic, audience);
      return [
        {
          audience: this.#withTakeoverLink(audience),
          alerts: audience.alerts,
          event,
          causes: [stepId],
          onDone,
        },
      ];
    });
  }

  #record(topic: Topic, audience: Audience): void {
    for (const id of idsOf(audience)) this.log.add(topic, audience.key, id);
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

/** Keeps the acknowledgements that `isUnsent` selects, and the audiences that have any. */
function narrow(
  audiences: readonly Audience[],
  isUnsent: (audienceKey: string, acknowledgement: Acknowledgement) => boolean,
): readonly Audience[] {
  return audiences.flatMap((audience) => {
    const unsent = [...audience.alerts].filter(([each]) => isUnsent(audience.key, each));
    return unsent.length === 0 ? [] : { ...audience, alerts: new Map(unsent) };
  });
}

function ownerTopic({ updates = [] }: Acknowledgement): Topic {
  return `owner ${updates.filter(({ takenOverFrom }) => takenOverFrom !== undefined).length}`;
}

function idsOf({ alerts }: Audience): readonly string[] {
  return Array.from(alerts.keys(), ({ id }) => id);
}
