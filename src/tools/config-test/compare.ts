import type { NotificationFailure, TestNotification } from './runner.ts';

export interface Difference extends NotificationFailure {
  /** The position in `expect`. Undefined for an unexpected notification. */
  readonly index: number | undefined;
}

export interface SentNotification extends TestNotification {
  readonly atMs: number;
  /** Set for a shift notice. */
  readonly schedule?: string;
}

/**
 * The differences, earliest first; a missing notification without a time comes last. Order matters within a receiver,
 * except among notifications at the same time. `actual` must be sorted by time.
 */
export function compareNotifications(
  expected: readonly TestNotification[],
  actual: readonly SentNotification[],
): Difference[] {
  const unmatched = Map.groupBy(actual, contentOf);
  const take = (wanted: TestNotification, fromMs: number): SentNotification | undefined => {
    const candidates = unmatched.get(contentOf(wanted)) ?? [];
    const index = candidates.findIndex(
      ({ atMs }) => atMs >= fromMs && atMs === (wanted.atMs ?? atMs),
    );
    return index < 0 ? undefined : candidates.splice(index, 1)[0];
  };
  const lastMsByReceiver = new Map<string, number>();
  const notInOrder = [...expected.entries()].filter(([, wanted]) => {
    const match = take(wanted, lastMsByReceiver.get(wanted.receiver) ?? 0);
    if (match !== undefined) lastMsByReceiver.set(wanted.receiver, match.atMs);
    return match === undefined;
  });
  const differences = notInOrder.map(([index, wanted]): Difference => {
    const match = take(wanted, 0);
    return { kind: match ? 'out of order' : 'missing', notification: match ?? wanted, index };
  });
  for (const notification of [...unmatched.values()].flat())
    differences.push({ kind: 'unexpected', notification, index: undefined });
  return differences.sort((a, b) => timeOf(a) - timeOf(b));
}

/** Omits the shift notices of the schedules from which `expected` lists none, so that a test is independent of other teams. */
export function withoutUnlistedNotices(
  expected: readonly TestNotification[],
  actual: readonly SentNotification[],
): readonly SentNotification[] {
  const unmatched = Map.groupBy(actual, contentOf);
  const listed = new Set<string | undefined>();
  for (const wanted of expected) {
    const candidates = unmatched.get(contentOf(wanted)) ?? [];
    const index = candidates.findIndex(({ atMs }) => atMs === wanted.atMs);
    listed.add(candidates.splice(Math.max(index, 0), 1)[0]?.schedule);
  }
  return actual.filter(({ schedule }) => schedule === undefined || listed.has(schedule));
}

/** Equal for notifications that differ only in their time. */
export function contentOf({ receiver, member, by, firing, resolved }: TestNotification): string {
  return JSON.stringify([receiver, member, by, firing.toSorted(), resolved.toSorted()]);
}

/**
 * The alerts of the first difference. Those that it does not share with its counterpart come first: if `[a, b]` was
 * expected and `[a]` was sent, `b` needs the explanation.
 */
export function affectedAlerts([first, ...others]: readonly Difference[]): readonly string[] {
  if (first === undefined) return [];
  const { receiver, firing, resolved } = first.notification;
  const counterpart = others.find(
    ({ kind, notification }) => kind !== first.kind && notification.receiver === receiver,
  )?.notification;
  const alerts = [...firing, ...resolved];
  if (counterpart === undefined) return alerts;
  return [
    ...symmetricDifference(firing, counterpart.firing),
    ...symmetricDifference(resolved, counterpart.resolved),
    ...alerts,
  ];
}

export function symmetricDifference(a: readonly string[], b: readonly string[]): string[] {
  return [...a.filter((name) => !b.includes(name)), ...b.filter((name) => !a.includes(name))];
}

function timeOf({ notification }: Difference): number {
  return notification.atMs ?? Number.MAX_SAFE_INTEGER;
}
