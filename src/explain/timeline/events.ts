import { TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import type { FlushedFact } from '../../history/timeline/alert-fact.ts';
import { NOTIFY_REASONS } from '../../contract/history.ts';
import { EVENT_KINDS, type TimelineEvent } from '../../contract/timeline.ts';
import { type Attempt, integrationKey, kindOf } from './attempts.ts';
import { couldNotify, type Evidence, isPreviousEscalation } from './deliveries.ts';

export function sortEvents(events: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const rankOf = ({ kind, status }: TimelineEvent): number =>
    EVENT_KINDS.indexOf(kind) + (status === 'resolved' ? EVENT_KINDS.length : 0);
  return events.toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at) || rankOf(a) - rankOf(b));
}

export function isSkipped({ kind }: TimelineEvent): boolean {
  return kind === 'deduplicated' || kind === 'omitted';
}

/**
 * One event per run of attempts, so that retries and repeats do not bury the first notification. A success
 * ends a run of failures, and a failure ends a run of repeats. The end of an acknowledgement, a reassignment and a return end both.
 */
export function attemptEvents(
  attempts: readonly Attempt[],
  acknowledgements: readonly TimelineEvent[],
  moveTimesMs: readonly number[] = [],
): readonly TimelineEvent[] {
  const endsMs = acknowledgements
    .filter(({ kind }) => kind === 'unacknowledged')
    .map(({ at }) => Date.parse(at))
    // A reassignment ends the acknowledgement, and is the cause of both.
    .filter(
      (endMs) =>
        !moveTimesMs.some((atMs) => endMs >= atMs && endMs <= atMs + 2 * TIME_TOLERANCE_MS),
    );
  const startsMs = [...endsMs, ...moveTimesMs].sort((a, b) => a - b);
  const periods = Map.groupBy(attempts, ({ atMs }) => startsMs.findLast((each) => each <= atMs));
  return [...periods].flatMap(([startMs, own]) => {
    if (startMs === undefined) return periodEvents(own, 'fired');
    return periodEvents(own, endsMs.includes(startMs) ? 'unacknowledged' : 'moved');
  });
}

function periodEvents(
  attempts: readonly Attempt[],
  start: 'fired' | 'unacknowledged' | 'moved',
): readonly TimelineEvent[] {
  const isResumed = start !== 'fired';
  return [...Map.groupBy(attempts, integrationKey).values()].flatMap((own) => {
    const runs: Attempt[][] = [];
    const open = new Map<string, Attempt[]>();
    let wasSent = false;
    let isPreviousSent = false;
    let previousCall: Attempt['call'];
    for (const attempt of own) {
      const isSent = kindOf(attempt) === 'sent';
      if (isSent !== isPreviousSent || attempt.call !== previousCall) open.clear();
      const key = `${kindOf(attempt)} ${attempt.status}`;
      const run = open.get(key) ?? [];
      if (run.push(attempt) === 1) runs.push(run);
      if (!isSent || wasSent) open.set(key, run);
      wasSent ||= isSent;
      isPreviousSent = isSent;
      previousCall = attempt.call;
    }
    const events = runs.flatMap(runEvent);
    const first = events.find(({ kind }) => kind === 'sent');
    // After a call that did not ring, the log gives a repeat as the reason of the first notification.
    if (!isResumed && first?.call !== undefined && first.reason === 'repeat interval elapsed')
      return events.with(events.indexOf(first), { ...first, reason: 'first notification' });
    if (!isResumed || first?.reason !== 'repeat interval elapsed' || first.status !== 'firing')
      return events;
    // After a reassignment or a return, its own event gives the reason.
    const { reason: _repeat, ...restarted } = first;
    return events.with(
      events.indexOf(first),
      start === 'moved' ? restarted : { ...first, resumed: true },
    );
  });
}

function runEvent(run: readonly Attempt[]): readonly TimelineEvent[] {
  const [first] = run;
  if (first === undefined) return [];
  const last = run.reduce((a, b) => (b.lastAtMs >= a.lastAtMs ? b : a));
  const { receiver, integration, index, status, atMs } = first;
  const { error, warning, digest, call } = last;
  const count = run.reduce((sum, each) => sum + each.count, 0);
  const reason = NOTIFY_REASONS.find((one) => run.every((each) => each.reason === one));
  const sentBy = [...new Set(run.flatMap(({ sender }) => sender ?? []))];
  const areSendersKnown = run.every((each) => kindOf(each) === 'sent' && each.sender !== undefined);
  return [
    {
      kind: kindOf(first),
      ...timesOf(atMs, last.lastAtMs),
      receiver,
      integration,
      index,
      status,
      ...(count > 0 && { count }),
      ...(reason !== undefined && { reason }),
      ...(error !== undefined && { error }),
      ...(warning !== undefined && { warning }),
      ...(digest !== undefined && { digest }),
      ...(call !== undefined && { call }),
      ...(areSendersKnown && { sentBy }),
    },
  ];
}

interface MutedRun {
  readonly muted: NonNullable<FlushedFact['muted']>;
  readonly receivers: string[];
  readonly groupIds: Set<string>;
  readonly atMs: number;
  lastAtMs: number;
}

/** One event per run of muted flushes. A silence or inhibition applies to all receivers, which share its event. */
export function muteEvents(flushes: readonly FlushedFact[]): readonly TimelineEvent[] {
  const runs: MutedRun[] = [];
  const open = new Map<string, MutedRun>();
  for (const { receiver, groupId, muted, atMs, lastAtMs, progress } of flushes) {
    if (progress === 'running') continue;
    if (muted === undefined) {
      open.delete(receiver);
      continue;
    }
    const isSame = (run: MutedRun | undefined): run is MutedRun =>
      run?.muted.by === muted.by && run.muted.ids.join() === muted.ids.join();
    const isShared = muted.by === 'silence' || muted.by === 'inhibition';
    const others = isShared ? runs.filter(({ receivers }) => !receivers.includes(receiver)) : [];
    let run = [open.get(receiver), ...others.toReversed()].find(isSame);
    if (run === undefined)
      runs.push((run = { muted, receivers: [], groupIds: new Set(), atMs, lastAtMs }));
    if (!run.receivers.includes(receiver)) run.receivers.push(receiver);
    if (groupId !== undefined) run.groupIds.add(groupId);
    run.lastAtMs = Math.max(run.lastAtMs, lastAtMs);
    open.set(receiver, run);
  }
  return runs.map((run) => {
    const { muted, receivers, atMs, lastAtMs } = run;
    return {
      kind: 'muted',
      ...timesOf(atMs, lastAtMs),
      ...muteEnd(run, flushes),
      muted,
      receivers,
    };
  });
}

/** Only the muted groups prove the end: a time interval does not mute other routes to the same receiver. */
function muteEnd(
  { groupIds, lastAtMs }: MutedRun,
  flushes: readonly FlushedFact[],
): Pick<TimelineEvent, 'until'> {
  const next = flushes.find(
    ({ groupId, atMs }) => groupId !== undefined && groupIds.has(groupId) && atMs > lastAtMs,
  );
  if (next?.status !== 'firing' || next.muted !== undefined) return {};
  return { until: toTimestamp(next.atMs) };
}

/** One event per receiver: the first flush that sent nothing because it still had the previous firing. */
export function deduplicationEvents({
  flushes,
  attempts,
  inherited,
}: Evidence): readonly TimelineEvent[] {
  const stale = inherited.filter(({ isPreviousFiring }) => isPreviousFiring);
  return [...Map.groupBy(stale, ({ receiver }) => receiver)].flatMap(([receiver, entries]) => {
    const flush = flushes.find((each) => each.receiver === receiver && couldNotify(each));
    if (flush === undefined) return [];
    const attempted = new Set(
      attempts.filter(({ atMs }) => atMs <= flush.lastAtMs).map(integrationKey),
    );
    if (entries.every((entry) => attempted.has(integrationKey(entry)))) return [];
    const event = { kind: 'deduplicated', at: toTimestamp(flush.atMs), receiver } as const;
    const betweenFlushes = entries.every(({ resolution }) => resolution === 'between flushes');
    return [{ ...event, ...(betweenFlushes && { betweenFlushes }) }];
  });
}

/**
 * One event per receiver, at the first flush of its escalation group. There is none if that group had already
 * notified: the history then lacks the escalation, and the group was recreated from the notification log.
 */
export function escalationEvents(evidence: Evidence): readonly TimelineEvent[] {
  const { flushes, attempts, startsMs } = evidence;
  const routed = new Set(flushes.filter((each) => !each.escalation).map((each) => each.receiver));
  const escalated = attempts.filter(
    ({ receiver, isEscalation = !routed.has(receiver), status, atMs }) =>
      isEscalation && status === 'firing' && atMs > startsMs,
  );
  const events = new Map<string, TimelineEvent>();
  const current = flushes.filter((each) => !isPreviousEscalation(each, evidence));
  for (const { receiver, escalation, onCall, atMs } of current) {
    if (escalation === undefined || events.has(receiver)) continue;
    if (escalated.some((each) => each.receiver === receiver && each.atMs < atMs)) continue;
    events.set(receiver, {
      kind: 'escalated',
      at: toTimestamp(atMs),
      receiver,
      ...(onCall?.member !== undefined && { person: onCall.member }),
      escalation,
    });
  }
  return [...events.values()];
}

/** One event per change of a receiver's on-call member, and one if the alert fired during a gap. */
export function handoverEvents(flushes: readonly FlushedFact[]): readonly TimelineEvent[] {
  const members = new Map<string, string | undefined>();
  return flushes.flatMap(({ receiver, onCall, atMs }) => {
    if (onCall === undefined) return [];
    const { member } = onCall;
    const previousMember = members.get(receiver);
    const isNews = members.has(receiver) ? member !== previousMember : member === undefined;
    members.set(receiver, member);
    if (!isNews) return [];
    return {
      kind: 'handover',
      at: toTimestamp(atMs),
      receiver,
      ...(member !== undefined && { member }),
      ...(previousMember !== undefined && { previousMember }),
    };
  });
}

/** A run shorter than this is shown as one moment. */
const MIN_RUN_MS = 1000;

function timesOf(atMs: number, lastAtMs: number): Pick<TimelineEvent, 'at' | 'lastAt'> {
  return {
    at: toTimestamp(atMs),
    ...(lastAtMs - atMs >= MIN_RUN_MS && { lastAt: toTimestamp(lastAtMs) }),
  };
}
