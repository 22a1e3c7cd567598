import { Injectable } from '@nestjs/common';
import { TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import { Clock, wallTimeOf } from '../../base/clock.ts';
import { Random } from '../../base/random.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { Reservations } from '../../cluster/intervals/reservations.ts';
import {
  SharedInterval,
  type SharedIntervalDeps,
} from '../../cluster/intervals/shared-interval.ts';
import { Calls } from '../calls/calls.ts';
import {
  type Destination,
  type Integration,
  nameOf,
  type Notification,
  type Notifier,
} from '../notifier.ts';
import type { FlushRun } from '../flush-run.ts';
import type { DestinationQueues } from '../dependencies.ts';
import { DestinationQueue, type QueueDeps } from './destination-queue.ts';
import { QueueTicket } from './queue-ticket.ts';
import type { Priority } from './wait-list.ts';

/** Above this number, unused queues are evicted even if they hold rate-limit or failure state. */
const MAX_QUEUES = 10_000;
/** Queues checked for eviction per queue added. More than one, so that the map can shrink. */
const EVICTION_CHECKS = 2;

/** The queues of all destinations. They survive configuration reloads. */
@Injectable()
export class Destinations implements DestinationQueues {
  readonly #deps: QueueDeps & SharedIntervalDeps;
  /** Least recently used or checked first. */
  readonly #queues = new Map<string | Notifier, DestinationQueue>();

  constructor(
    connection: ClusterConnection,
    clock: Clock,
    random: Random,
    private readonly calls?: Calls,
  ) {
    const { cluster } = connection;
    const reservations = new Reservations(cluster, clock);
    this.#deps = { clock, random, cluster, reservations, replicas: () => connection.size };
    calls?.onChange(() => {
      for (const queue of this.#queues.values()) queue.onCallChange();
    });
  }

  get size(): number {
    return this.#queues.size;
  }

  /** Whether no notification is using or waiting for the destination, and none of its rate limit is used up. */
  isIdle(integration: Integration, notification: Notification): boolean {
    // Creates the queue, because a peer may be using the destination.
    const destination = integration.notifier.destinationOf?.(notification);
    return this.#queueOf(integration, destination).hasFullCapacity();
  }

  queuedUntilMs({ minInterval, isCall }: Integration, sinceMs: number): number {
    // A waiting call is dropped if its alerts resolve, so only its fallback would report them.
    // Spec: scenarios/min-interval.spec.ts.
    if (minInterval === undefined || isCall === true) return -Infinity;
    const { reservations, clock } = this.#deps;
    const endMs = wallTimeOf(reservations.of(minInterval.destinationKey).acceptedUntilMs, clock);
    // If an interval has begun since, the notification has had its turn.
    const beganMs = endMs - minInterval.everyMs;
    return sinceMs < endMs && beganMs < sinceMs + TIME_TOLERANCE_MS ? endMs : -Infinity;
  }

  onFailover(integrations: readonly Integration[], listener: () => void): () => void {
    const keys = integrations.flatMap(({ minInterval }) => minInterval?.destinationKey ?? []);
    return this.#deps.reservations.onFailover(keys, listener);
  }

  enter(integration: Integration, notification: Notification, run: FlushRun): QueueTicket {
    const { notifier, digest = true } = integration;
    const destination = notifier.destinationOf?.(notification);
    const queue = this.#queueOf(integration, destination);
    const group = `${notification.groupKey} ${nameOf(integration)}`;
    const isEdit = destination?.isEdit === true;
    const priority = priorityOf(integration, notification, isEdit);
    const isSentAlone = !digest || isEdit || notification.kind === 'test';
    const allowsDigest = !isSentAlone && destination?.readBy === 'people';
    const scope = integration.phoneLine ?? integration;
    const audience = allowsDigest
      ? { integration, scope, readers: destination.readers }
      : undefined;
    return new QueueTicket(
      queue,
      queue.waitList.acquire(group, priority, audience),
      run,
      integration,
    );
  }

  #queueOf(integration: Integration, destination: Destination | undefined): DestinationQueue {
    const key = destination ? destination.key + (destination.settings ?? '') : integration.notifier;
    const existing = this.#queues.get(key);
    if (existing !== undefined) this.#queues.delete(key);
    else this.#evict();
    const queue = existing ?? this.#createQueue(integration, destination);
    this.#queues.set(key, queue);
    return queue;
  }

  #createQueue(
    { minInterval, phoneLine }: Integration,
    destination?: Destination,
  ): DestinationQueue {
    const limit = destination?.rateLimit;
    const shared =
      minInterval &&
      limit &&
      new SharedInterval(this.#deps, minInterval.destinationKey, limit.everyMs);
    const { calls } = this;
    const lineFreeInMs =
      calls && phoneLine !== undefined ? () => calls.freeInMs(phoneLine) : undefined;
    return new DestinationQueue(this.#deps, { limit, shared, lineFreeInMs });
  }

  #evict(): void {
    const isFull = this.#queues.size > MAX_QUEUES;
    let checked = 0;
    for (const [key, queue] of this.#queues) {
      if (checked++ === EVICTION_CHECKS) return;
      this.#queues.delete(key);
      if (queue.isInUse() || !(isFull || queue.isIdle())) this.#queues.set(key, queue);
    }
  }
}

function priorityOf(
  { sendResolved }: Integration,
  { alerts }: Notification,
  isEdit: boolean,
): Priority {
  if (!alerts.some(({ status }) => status === 'firing')) return sendResolved ? 'update' : 'missed';
  // Edits cannot be combined, so a backlog of them would delay the first message of other groups. Spec: digest.spec.ts.
  return isEdit ? 'update' : 'page';
}
