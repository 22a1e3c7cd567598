import { overlaps, overlapsAny, type Interval } from './intervals.ts';
import { isolations, processAt, wrongClock } from './tolerated-causes.ts';
import type { Delivery, TraceView } from './trace-view.ts';

/** Maximum time for a post to reach every replica. */
const POST_MS = 100;

/** Why a replica could not know that an alert had resolved; undefined if it had to know. */
export function staleFiringCause(
  view: TraceView,
  id: string,
  first: Delivery,
  second: Delivery,
): string | undefined {
  if (wrongClock(view, first, second) !== undefined) return 'clock skew';
  const { replica } = second.sender;
  const lastPost = view.trace.arrivals.findLast(
    (each) => each.replica === replica && each.id === id && each.atMs <= second.beganMs,
  );
  const process = processAt(view, replica, second.beganMs);
  const heard = lastPost?.firing === false && lastPost.atMs >= (process?.fromMs ?? 0);
  if (heard) return staleSnapshotCause(view, second, lastPost.atMs);
  if (isUnshared(view, id, first, second) && missedPosts(view, first, second))
    return 'member without alert sharing';
  const since: Interval = [first.tickMs - view.trace.plan.settings.groupIntervalMs, second.beganMs];
  if (overlapsAny(since, isolations(view))) return 'partition';
  const comes = view.trace.arrivals.some(
    (each) =>
      each.replica === replica &&
      each.id === id &&
      each.atMs > second.beganMs &&
      each.atMs < second.beganMs + POST_MS,
  );
  return comes ? 'resolution in flight' : undefined;
}

/** Whether replica 0 poses as an Alertmanager, and is the sender of `second` or the only one to get the resolution. */
function isUnshared({ trace }: TraceView, id: string, first: Delivery, second: Delivery): boolean {
  if (trace.plan.order !== 'sorted') return false;
  const posts = trace.arrivals.filter(
    (each) => each.id === id && each.replica !== 0 && each.atMs < first.beganMs,
  );
  return second.sender.replica === 0 || posts.at(-1)?.firing === true;
}

/** Whether posts to the sender of `second` were lost within one resend interval before `first`. */
function missedPosts(view: TraceView, first: Delivery, second: Delivery): boolean {
  const since: Interval = [first.tickMs - view.trace.plan.settings.resendMs, second.beganMs];
  const { replica } = second.sender;
  return view
    .faults('posts are lost')
    .some(
      ({ fault, interval }) =>
        (('replica' in fault ? fault.replica : undefined) ?? replica) === replica &&
        overlaps(since, interval),
    );
}

/** Why a replica sent a snapshot from before a resolution that it had received. */
function staleSnapshotCause(
  view: TraceView,
  second: Delivery,
  resolvedMs: number,
): string | undefined {
  // An alert that resolves during the peer wait is sent as firing, unless a peer's log entry arrives in time.
  const isCutOff = overlapsAny([second.beganMs, second.beganMs], isolations(view));
  if (second.tickMs < resolvedMs && isCutOff) return 'partition';
  const freezes = view.trace.freezes[second.sender.replica] ?? [];
  const wasPaused = freezes.some(
    ({ fromMs, toMs }) => fromMs < second.beganMs && second.beganMs < toMs + 1000,
  );
  return wasPaused ? 'process pause' : undefined;
}
