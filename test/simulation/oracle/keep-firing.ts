// From the manual: `keep_firing` does what `keep_firing_for` does in the sender. The checks therefore judge the posts that such a
// sender would have made.
import { HEARTBEAT_ID } from '../configuration.ts';
import type { Observations, Post } from '../observations.ts';

export function withKeptAlerts(observations: Observations): Observations {
  const { keepFiringMs } = observations.plan.settings;
  if (keepFiringMs === undefined) return observations;
  const posts = [...Map.groupBy(observations.posts, ({ id }) => id)]
    .flatMap(([id, own]) =>
      id === HEARTBEAT_ID ? own : keptPosts(own, keepFiringMs, observations.plan.replicas > 1),
    )
    .filter(({ sentMs }) => sentMs <= observations.plan.endMs)
    .sort((a, b) => a.sentMs - b.sentMs);
  return { ...observations, posts };
}

/** Turns the recoveries of one alert into firing posts, and adds a resolution at the end of each period. */
function keptPosts(posts: readonly Post[], forMs: number, hasPeers: boolean): Post[] {
  const result: Post[] = [];
  let lastFiring: Post | undefined;
  /** The accepted recoveries since then, as firing posts. */
  let kept: Post[] = [];
  const resolveBy = (atMs: number): void => {
    const endsAtMs = kept[0]?.endsAtMs ?? Infinity;
    if (endsAtMs > atMs) return;
    const times = { sentMs: endsAtMs, acceptedMs: endsAtMs, endsAtMs };
    const latest = new Map(kept.map((each) => [`${each.senderName} ${each.replica}`, each]));
    for (const each of latest.values()) result.push({ ...each, ...times, firing: false });
    kept = [];
    lastFiring = undefined;
  };
  for (const post of posts) {
    resolveBy(post.sentMs);
    if (post.firing && post.acceptedMs !== undefined) {
      lastFiring = post;
      kept = [];
    }
    // From `clustering.md`: a cluster ignores a resolution that ends before the latest firing's start.
    if (hasPeers && !post.firing && post.endsAtMs < (lastFiring?.startsAtMs ?? 0)) continue;
    const isFiring = kept.length > 0 || post.sentMs < (lastFiring?.endsAtMs ?? 0);
    const endsAtMs = kept[0]?.endsAtMs ?? recoveryMs(post, lastFiring) + forMs;
    if (post.firing || !isFiring || endsAtMs <= post.sentMs) {
      result.push(post);
      continue;
    }
    const firing = { ...post, firing: true, endsAtMs };
    result.push(firing);
    if (post.acceptedMs !== undefined) kept.push(firing);
  }
  resolveBy(Number.MAX_VALUE);
  return result;
}

function recoveryMs({ sender, sentMs, acceptedMs, endsAtMs }: Post, lastFiring?: Post): number {
  if (sender === 'source') return acceptedMs ?? sentMs;
  return Math.max(endsAtMs, lastFiring?.sentMs ?? 0);
}
