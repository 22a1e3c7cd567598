// What the senders' requests imply about each alert. A request without a response may or may not have taken effect, so
// every state has a lower bound (`certainly`) and an upper bound (`possibly`).
import { HEARTBEAT_ID, HEARTBEAT_MISSING_ID, HEARTBEAT_TIMEOUT_MS } from '../configuration.ts';
import { containing, type Interval, overlaps, union, without } from '../intervals.ts';
import type { Post } from '../observations.ts';
import { INHIBITING_ALERT_NAME } from '../plan/alerts.ts';
import { alertsOf, groupOf, type Plan, restartsOf } from '../plan/plan.ts';
import { type Acknowledged, acknowledgedPeriods } from './acknowledged-periods.ts';
import type { Conditions } from './conditions.ts';
import type { Circumstances } from './evidence.ts';
import { REPLICATION_MS } from './fault-periods.ts';
import { mutePeriods, offHoursOf } from './mute-periods.ts';

/** From `heartbeat-monitoring.md`: replicas share heartbeats, and check for missing ones, every quarter of the timeout. */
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
  /**
   * When it has expired on an isolated replica, so that its resolution may be withheld. It is not firing then:
   * it starts no step or repeat, and inhibits nothing.
   */
  readonly held: readonly Interval[];
  /** The periods of `held` that a resend ends. For the receivers, the firing continues through them. */
  readonly bridged: readonly Interval[];
  /** When its sender has restarted while it was firing, and has not posted it since. */
  readonly forgotten: readonly Interval[];
  /** The part of `forgotten` in which its problem continues. */
  readonly interrupted: readonly Interval[];
  readonly muted: Periods;
  /** The part of `muted.possibly` that is due to its route's time interval, which also withholds resolutions. */
  readonly offHours: readonly Interval[];
  readonly acknowledged: Acknowledged;
  /** The part of `firing.certainly` in which a running replica could know of the alert and reach the receivers. */
  readonly notifiable: readonly Interval[];
  /**
   * When one sender has it firing at a replica, and the other resends an old resolution only to other replicas.
   * The notifications may flap then, as in Alertmanager, but the firing must be notified.
   */
  readonly contested: readonly Interval[];
}

type AcceptedPost = Post & { readonly acceptedMs: number };

type FiringHistory = Pick<
  AlertHistory,
  'firing' | 'refiringsMs' | 'held' | 'bridged' | 'notifiable' | 'contested'
>;

export function alertHistories(circumstances: Circumstances): AlertHistory[] {
  const { plan, posts } = circumstances;
  const postsById = Map.groupBy(posts, ({ id }) => id);
  const alerts = alertsOf(plan).map(({ id, severity }) => ({
    id,
    severity,
    ...firingPeriods(postsById.get(id) ?? [], circumstances),
  }));
  const heartbeats = postsById.get(HEARTBEAT_ID);
  if (heartbeats !== undefined)
    alerts.push({
      id: HEARTBEAT_MISSING_ID,
      severity: 'critical',
      ...missingHeartbeat(heartbeats, circumstances),
    });
  return alerts.map(({ severity, ...alert }) => {
    const [, cluster] = alert.id.split('/');
    const inhibitor = alerts.find(
      ({ id }) => groupOf(id) === `${INHIBITING_ALERT_NAME}/${cluster}`,
    );
    return {
      ...alert,
      escalates: severity === 'critical' && plan.settings.escalation !== undefined,
      ...interruptionsOf(alert.id, postsById.get(alert.id) ?? [], plan),
      muted: mutePeriods(groupOf(alert.id), inhibitor?.firing, circumstances),
      offHours: offHoursOf(groupOf(alert.id), circumstances),
      acknowledged: acknowledgedPeriods(alert.id, alert.firing, circumstances),
    };
  });
}

/** Unlike a source's 200, that of `/api/v2/alerts` does not promise that the alerts survive a crash. */
function isDurable(post: Post, conditions: Conditions): post is AcceptedPost {
  const { sender, replica, acceptedMs } = post;
  if (acceptedMs === undefined) return false;
  const unreplicated: Interval = [acceptedMs, sharedMs(post, conditions) + REPLICATION_MS];
  if (sender === 'source') return true;
  return conditions.crashOf(replica, unreplicated) === undefined;
}

/** When a replica can pass on a post that it has accepted. A stall delays that, but must not lose the post. */
function sharedMs(
  { sender, replica, acceptedMs = Infinity }: Post,
  conditions: Conditions,
): number {
  const stalls = sender === 'source' ? [] : union(conditions.stallsOf(replica));
  return (
    stalls.find((each) => overlaps(each, [acceptedMs, acceptedMs + REPLICATION_MS]))?.[1] ??
    acceptedMs
  );
}

/** As in Alertmanager, a resolution from a clock that is ahead has no effect until it is resent after its `endsAt`. */
function hasEnded({ sender, endsAtMs, sentMs }: Post, behindMs: number): boolean {
  return sender === 'source' || endsAtMs + behindMs <= sentMs;
}

/** As in Alertmanager, a replica whose clock is past a firing post's `endsAt` takes it for a resolution. */
function mayResolve(
  { firing, endsAtMs, sentMs, acceptedMs = sentMs }: Post,
  aheadMs: number,
): boolean {
  return !firing || endsAtMs - aheadMs <= acceptedMs;
}

/** Likewise, a starved replica takes a firing post for a resolution if it reads it after its `endsAt`. */
function expiresInBacklog({ replica, sentMs, endsAtMs }: Post, { faults }: Plan): boolean {
  return faults.some(
    (each) =>
      each.kind === 'starvation' &&
      each.replica === replica &&
      each.atMs <= sentMs &&
      endsAtMs <= Math.min(sentMs + each.backlogMs, each.atMs + each.forMs),
  );
}

function hasRightClock({ faults }: Plan, replica: number): boolean {
  return !faults.some((each) => each.kind === 'clock' && each.replica === replica);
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
  { plan, deliveries, downtimes, contract: { skew }, conditions }: Circumstances,
): FiringHistory {
  const certainly: Interval[] = [];
  const possibly: Interval[] = [];
  const notifiable: Interval[] = [];
  const contested: Interval[] = [];
  const resolving = [...posts.entries()].filter(
    ([, each]) => mayResolve(each, skew.aheadMs) || expiresInBacklog(each, plan),
  );
  const effectiveMs = new Map(
    posts
      .filter((each) => hasEnded(each, skew.behindMs) && isDurable(each, conditions))
      .map((each) => [each, sharedMs(each, conditions)]),
  );
  for (const [i, post] of posts.entries()) {
    // As in Alertmanager, a resolution from a clock that is ahead is a firing until its `endsAt`.
    if (!hasEnded(post, 0) && !post.firing) possibly.push([post.sentMs, post.endsAtMs]);
    if (!post.firing) continue;
    const isOwn = ({ senderName }: Post): boolean => senderName === post.senderName;
    // Another sender's earlier request may still be replicating, and take effect after this one.
    const resolutions = resolving
      .filter(([j, each]) => j > i || (!isOwn(each) && each.sentMs > post.sentMs - REPLICATION_MS))
      .map(([, each]) => each);
    // As in Alertmanager, the requests that have queued up during a stall take effect in any order.
    const [, readMs = -Infinity] = containing(conditions.stallsOf(post.replica), post.sentMs) ?? [];
    const resolvedMs = Math.min(
      ...resolutions
        .filter((each) => isOwn(each) && (post.acceptedMs !== undefined || each.sentMs > readMs))
        .map((each) => effectiveMs.get(each) ?? Infinity),
    );
    possibly.push([post.sentMs, Math.min(conditions.expiryMs(post) + skew.behindMs, resolvedMs)]);
    if (!isDurable(post, conditions)) continue;

    const knownMs = sharedMs(post, conditions);
    const until = (resolution: Post | undefined): Interval => [
      knownMs,
      Math.min(post.endsAtMs, resolution?.sentMs ?? Infinity),
    ];
    const [, endMs] = until(resolutions[0]);
    const period: Interval = [knownMs, Math.min(endMs, post.endsAtMs - skew.aheadMs)];
    if (period[1] <= period[0] && hasRightClock(plan, post.replica))
      contested.push(...without([knownMs, endMs], conditions.outagesOf(post.replica)));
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
  const { held, bridged } = holdsOf(posts, conditions);
  const afterGapsMs = [...laterStarts(union(possibly)), ...afterExpiries(posts)];
  // A hold also ends within the alert's lifetime after the peer's return. Its next post is then a new firing.
  const { id = '', sentMs = 0, endsAtMs = 0 } = posts[0] ?? {};
  const unreported = bridged.filter(
    (hold) =>
      downtimes.some(({ toMs }) => hold[1] <= toMs + endsAtMs - sentMs) &&
      !deliveries.some(({ atMs, resolved }) => resolved.includes(id) && containing([hold], atMs)),
  );
  return {
    firing: { certainly: union(certainly), possibly: union(possibly) },
    refiringsMs: [
      ...afterGapsMs.filter((atMs) => !containing(unreported, atMs)),
      ...afterResolutions(posts),
    ],
    held,
    bridged,
    notifiable: union(notifiable),
    contested: union(contested),
  };
}

/** A hold ends at its limit, or with the alert's next post. */
function holdsOf(
  posts: readonly Post[],
  conditions: Conditions,
): Pick<AlertHistory, 'held' | 'bridged'> {
  const held: Interval[] = [];
  const bridged: Interval[] = [];
  const accepted = posts.filter((each) => isDurable(each, conditions));
  for (const [i, post] of accepted.entries()) {
    const holdMs = post.firing ? conditions.holdMs(post) : 0;
    const { firing = false, acceptedMs = Infinity } = accepted[i + 1] ?? {};
    const limitMs = conditions.expiryMs(post) + holdMs;
    if (holdMs === 0 || acceptedMs < post.endsAtMs) continue;
    const period: Interval = [post.endsAtMs, Math.min(acceptedMs, limitMs)];
    held.push(period);
    if (firing && acceptedMs < limitMs) bridged.push(period);
  }
  return { held, bridged };
}

function interruptionsOf(
  id: string,
  posts: readonly Post[],
  plan: Plan,
): Pick<AlertHistory, 'forgotten' | 'interrupted'> {
  const forgotten: Interval[] = [];
  const interrupted: Interval[] = [];
  for (const sender of plan.senders) {
    const problems = sender.alerts.find((each) => each.id === id)?.firing ?? [];
    const own = posts.filter(({ senderName }) => senderName === sender.name);
    for (const [fromMs] of restartsOf(plan, sender)) {
      if (own.findLast(({ sentMs }) => sentMs <= fromMs)?.firing !== true) continue;
      const { acceptedMs: postedMs = Infinity } =
        own.find(({ sentMs, acceptedMs }) => sentMs > fromMs && acceptedMs !== undefined) ?? {};
      forgotten.push([fromMs, postedMs]);
      const [, endMs] = containing(problems, fromMs) ?? [];
      if (endMs !== undefined) interrupted.push([fromMs, Math.min(endMs, postedMs)]);
    }
  }
  return { forgotten: union(forgotten), interrupted: union(interrupted) };
}

function laterStarts(periods: readonly Interval[]): number[] {
  return periods.slice(1).map(([fromMs]) => fromMs);
}

function afterResolutions(posts: readonly Post[]): number[] {
  return posts
    .filter(({ firing }, i) => firing && posts[i - 1]?.firing === false)
    .map(({ sentMs }) => sentMs);
}

/**
 * If the requests without a response were lost, the alert has expired between two accepted ones. If they were only delayed, as
 * by a pause, they can fire it again as soon as it has expired.
 */
function afterExpiries(posts: readonly Post[]): number[] {
  const firing = posts.filter((each) => each.firing);
  const accepted = firing.filter(({ acceptedMs }) => acceptedMs !== undefined);
  return accepted.slice(1).flatMap(({ sentMs }, i) => {
    const expiredMs = Math.max(...accepted.slice(0, i + 1).map(({ endsAtMs }) => endsAtMs));
    if (sentMs <= expiredMs) return [];
    const isDelayed = firing.some((each) => each.sentMs < sentMs && expiredMs < each.endsAtMs);
    return isDelayed ? [expiredMs, sentMs] : [sentMs];
  });
}

function missingHeartbeat(
  heartbeats: readonly Post[],
  { plan, downtimes, conditions, contract }: Circumstances,
): FiringHistory {
  const durable = heartbeats
    .filter((post) => hasRightClock(plan, post.replica) || !mayResolve(post, contract.skew.aheadMs))
    .filter((post) => isDurable(post, conditions));
  const firstMs = durable[0]?.acceptedMs ?? Infinity;
  const possibly = without(
    [heartbeats[0]?.sentMs ?? Infinity, Infinity],
    durable.map((post) => [
      sharedMs(post, conditions) + HEARTBEAT_LAG_MS,
      post.sentMs + HEARTBEAT_TIMEOUT_MS,
    ]),
  ).filter(([, toMs]) => toMs > firstMs + HEARTBEAT_LAG_MS);
  // A paused replica cannot know how long a heartbeat has waited in its socket.
  const readMs = ({ replica, sentMs }: Post): number =>
    containing(conditions.periodsOf('freeze', replica), sentMs)?.[1] ?? sentMs;
  const overdue = without(
    [firstMs, Infinity],
    heartbeats.map((post) => [post.sentMs, readMs(post) + HEARTBEAT_TIMEOUT_MS + HEARTBEAT_LAG_MS]),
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
  // From `heartbeat-monitoring.md`: a pause of the host has the same grace period. In a cluster, a peer reports the sender.
  const pauses = conditions
    .periodsOf('freeze')
    .map(([fromMs, toMs]): Interval => [fromMs, toMs + HEARTBEAT_TIMEOUT_MS + HEARTBEAT_LAG_MS]);
  const certainly = union(
    overdue.map(([fromMs, toMs]) => {
      const graces = union([...pauses, ...(isAnyReplicaWarm(fromMs) ? [] : startups)]);
      return [containing(graces, fromMs)?.[1] ?? fromMs, toMs];
    }),
  );
  return {
    firing: { certainly, possibly },
    refiringsMs: laterStarts(possibly),
    held: [],
    bridged: [],
    notifiable: certainly,
    contested: [],
  };
}
