// What the senders' requests imply about each alert. A request without a response may or may not have taken effect, so
// every state has a lower bound (`certainly`) and an upper bound (`possibly`).
import { containing, type Interval, overlapsAny, union, without } from '../../checks/intervals.ts';
import { HEARTBEAT_ID, HEARTBEAT_MISSING_ID, HEARTBEAT_TIMEOUT_MS } from '../configuration.ts';
import type { Observations, Post } from '../observations.ts';
import { type Conditions, REPLICATION_MS } from './conditions.ts';

/** A removed planned silence expires within this time after the last replica that defines it has stopped. */
const SILENCE_RETRACTION_MS = 90_000;
/** Replicas share heartbeats, and check for missing ones, every quarter of the timeout. */
const HEARTBEAT_LAG_MS = HEARTBEAT_TIMEOUT_MS / 4;

export interface Periods {
  readonly certainly: readonly Interval[];
  readonly possibly: readonly Interval[];
}

export interface AlertHistory {
  readonly id: string;
  readonly escalates: boolean;
  readonly firing: Periods;
  /** When it may have fired again. While two senders disagree, that is whenever a firing post follows a resolution. */
  readonly refiringsMs: readonly number[];
  readonly silenced: Periods;
  /** The part of `firing.certainly` in which a running replica could know of the alert and reach the receivers. */
  readonly notifiable: readonly Interval[];
  /**
   * When one sender has it firing at a replica, and the other resends an old resolution only to other replicas.
   * The notifications may flap then, as in Alertmanager, but the firing must be notified.
   */
  readonly contested: readonly Interval[];
}

type AcceptedPost = Post & { readonly acceptedMs: number };

export function alertHistories(observations: Observations, conditions: Conditions): AlertHistory[] {
  const { plan, posts } = observations;
  const postsById = Map.groupBy(posts, ({ id }) => id);
  const histories = [...plan.alerts, ...plan.sourceAlerts].map((spec): AlertHistory => {
    const id = `${spec.name}/${spec.cluster}/${spec.instance}`;
    return {
      id,
      escalates: spec.severity === 'critical',
      silenced: silencedPeriods(id, observations, conditions),
      ...firingPeriods(postsById.get(id) ?? [], conditions),
    };
  });
  const heartbeats = postsById.get(HEARTBEAT_ID);
  if (heartbeats === undefined) return histories;
  return [...histories, missingHeartbeat(heartbeats, observations, conditions)];
}

/** Unlike a source's 200, that of `/api/v2/alerts` does not promise that the alerts survive a crash. */
function isDurable(post: Post, conditions: Conditions): post is AcceptedPost {
  const { sender, replica, acceptedMs } = post;
  if (acceptedMs === undefined) return false;
  const unreplicated: Interval = [acceptedMs, acceptedMs + REPLICATION_MS];
  if (sender === 'source') return true;
  return (
    conditions.crashOf(replica, unreplicated) === undefined &&
    !overlapsAny(unreplicated, conditions.stallsOf(replica))
  );
}

/** As in Alertmanager, a resolution from a clock that is ahead has no effect until it is resent after its `endsAt`. */
function hasEnded({ sender, endsAtMs, sentMs }: Post, behindMs: number): boolean {
  return sender === 'source' || endsAtMs + behindMs <= sentMs;
}

/** Whether a resolution concerns an earlier firing, and went to another replica than `post`. */
function isOldAndRemote(resolution: Post, post: Post): boolean {
  return (
    resolution.senderName !== post.senderName &&
    resolution.replica !== post.replica &&
    resolution.endsAtMs < (post.startsAtMs ?? -Infinity)
  );
}

/**
 * While two senders disagree, the alert is possibly firing: either status is true to one of them. The same holds while the
 * clocks of two replicas disagree on whether its end time has passed.
 */
function firingPeriods(
  posts: readonly Post[],
  conditions: Conditions,
): Pick<AlertHistory, 'firing' | 'refiringsMs' | 'notifiable' | 'contested'> {
  const certainly: Interval[] = [];
  const possibly: Interval[] = [];
  const notifiable: Interval[] = [];
  const contested: Interval[] = [];
  const { skew } = conditions;
  for (const [i, post] of posts.entries()) {
    if (!post.firing) continue;
    const isOwn = ({ senderName }: Post): boolean => senderName === post.senderName;
    // Another sender's earlier request may still be replicating, and take effect after this one.
    const resolutions = posts.filter(
      (each, j) =>
        !each.firing && (j > i || (!isOwn(each) && each.sentMs > post.sentMs - REPLICATION_MS)),
    );
    const resolvedMs = resolutions.find(
      (each) => isOwn(each) && hasEnded(each, skew.behindMs) && isDurable(each, conditions),
    )?.acceptedMs;
    possibly.push([
      post.sentMs,
      Math.min(conditions.expiryMs(post) + skew.behindMs, resolvedMs ?? Infinity),
    ]);
    if (!isDurable(post, conditions)) continue;

    const until = (resolution: Post | undefined): Interval => [
      post.acceptedMs,
      Math.min(post.endsAtMs, resolution?.sentMs ?? Infinity),
    ];
    const [, endMs] = until(resolutions[0]);
    const period: Interval = [post.acceptedMs, Math.min(endMs, post.endsAtMs - skew.aheadMs)];
    if (period[1] <= period[0] && post.replica !== skew.replica)
      contested.push(...without([post.acceptedMs, endMs], conditions.outagesOf(post.replica)));
    certainly.push(period);
    // Until a partition heals, only the replica that accepted the post can act on it.
    const healedMs = conditions.replicatedMs(post.acceptedMs);
    const stranded = conditions
      .outagesOf(post.replica)
      .map(([fromMs, toMs]): Interval => [fromMs, Math.min(toMs, healedMs)]);
    notifiable.push(...without(period, union(stranded)));
    const ending = resolutions.find((each) => !isOldAndRemote(each, post));
    if (ending !== resolutions[0])
      contested.push(...without(until(ending), conditions.outagesOf(post.replica)));
  }
  return {
    firing: { certainly: union(certainly), possibly: union(possibly) },
    refiringsMs: [...laterStarts(union(possibly)), ...afterResolutions(posts)],
    notifiable: union(notifiable),
    contested: union(contested),
  };
}

function laterStarts(periods: readonly Interval[]): number[] {
  return periods.slice(1).map(([fromMs]) => fromMs);
}

function afterResolutions(posts: readonly Post[]): number[] {
  return posts
    .filter(({ firing }, i) => firing && posts[i - 1]?.firing === false)
    .map(({ sentMs }) => sentMs);
}

function missingHeartbeat(
  heartbeats: readonly Post[],
  { plan, downtimes }: Observations,
  conditions: Conditions,
): AlertHistory {
  const durable = heartbeats.filter((post) => isDurable(post, conditions));
  const firstMs = durable[0]?.acceptedMs ?? Infinity;
  const possibly = without(
    [heartbeats[0]?.sentMs ?? Infinity, Infinity],
    durable.map((post) => [post.acceptedMs + HEARTBEAT_LAG_MS, post.sentMs + HEARTBEAT_TIMEOUT_MS]),
  ).filter(([, toMs]) => toMs > firstMs + HEARTBEAT_LAG_MS);
  const overdue = without(
    [firstMs, Infinity],
    heartbeats.map(({ sentMs }) => [sentMs, sentMs + HEARTBEAT_TIMEOUT_MS + HEARTBEAT_LAG_MS]),
  );
  // A replica reports no sender as missing until the timeout has elapsed since its own startup.
  const startups = union(
    downtimes.map(({ fromMs, toMs }) => [fromMs, toMs + HEARTBEAT_TIMEOUT_MS + HEARTBEAT_LAG_MS]),
  );
  const isAnyReplicaWarm = (atMs: number): boolean =>
    new Set(
      downtimes
        .filter(({ fromMs, toMs }) => fromMs <= atMs && atMs < toMs + HEARTBEAT_TIMEOUT_MS)
        .map(({ replica }) => replica),
    ).size < Math.min(2, plan.replicas);
  const certainly = union(
    overdue.map(([fromMs, toMs]) => [
      isAnyReplicaWarm(fromMs) ? fromMs : (containing(startups, fromMs)?.[1] ?? fromMs),
      toMs,
    ]),
  );
  return {
    id: HEARTBEAT_MISSING_ID,
    escalates: false,
    firing: { certainly, possibly },
    refiringsMs: laterStarts(possibly),
    silenced: { certainly: [], possibly: [] },
    notifiable: certainly,
    contested: [],
  };
}

function silencedPeriods(
  id: string,
  { plan, downtimes }: Observations,
  { skew }: Conditions,
): Periods {
  const rollout = downtimes.filter(({ kind }) => kind === 'rollout');
  const startedMs = rollout[0]?.fromMs ?? Infinity;
  const finishedMs = rollout[plan.replicas - 1]?.toMs ?? Infinity;
  const certainly: Interval[] = [];
  const possibly: Interval[] = [];
  for (const { name, cluster, fromMs, toMs, change } of plan.plannedSilences) {
    if (!id.startsWith(`${name}/${cluster}/`)) continue;
    if (change === 'added') {
      certainly.push([Math.max(fromMs, finishedMs), toMs]);
      possibly.push([Math.max(fromMs, startedMs), toMs]);
    } else if (change === 'removed') {
      certainly.push([fromMs, Math.min(toMs, startedMs)]);
      possibly.push([fromMs, Math.min(toMs, finishedMs + SILENCE_RETRACTION_MS)]);
    } else {
      certainly.push([fromMs, toMs]);
      possibly.push([fromMs, toMs]);
    }
  }
  const { aheadMs, behindMs } = skew;
  return {
    certainly: union(certainly.map(([fromMs, toMs]) => [fromMs + behindMs, toMs - aheadMs])),
    possibly: union(union(possibly).map(([fromMs, toMs]) => [fromMs - aheadMs, toMs + behindMs])),
  };
}
