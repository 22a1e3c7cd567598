// The part of a recorded flush that holds the outcome for each of its alerts.
import type { MutedBy } from '../alerts/muting.ts';
import type { LabelSet } from '../labels/label-set.ts';
import type { MutedRecord } from '../notify/flush.ts';
import type {
  AttemptOutcome,
  FlushTrace,
  LogEvidence,
  TracedAttempts,
} from '../notify/flush-trace.ts';
import type { FlushedAlert } from '../notify/notifier.ts';
import { type PositionSet, positionSet } from './position-set.ts';

/** Limit on the distinct mute decisions per flush. Further alerts keep their reason, but no IDs. */
const MAX_DECISIONS = 200;
const MAX_IDS = 20;

/** The alerts of a notification, as positions in the flush's list of fingerprints. */
export interface NotifiedAlerts {
  readonly integration: string;
  readonly index: number;
  /** See `Calls.outcomeOf`. */
  readonly callId?: string;
  readonly firing?: PositionSet;
  readonly resolved?: PositionSet;
  /** The alerts in `firing` and `resolved` that the request did not list. */
  readonly omitted?: PositionSet;
}

export interface RecordedAttempts extends NotifiedAlerts {
  readonly outcome: AttemptOutcome;
  readonly count: number;
  readonly firstAtMs: number;
  readonly lastAtMs: number;
  readonly error?: string;
}

/** A notification log entry that the flush read. It survives the history of the replica that wrote it. */
export interface RecordedEvidence extends NotifiedAlerts {
  readonly atMs: number;
  readonly sender?: string;
  readonly isUnconfirmed?: true;
}

export interface RecordedMute {
  readonly by: MutedBy;
  readonly ids: readonly string[];
  /** Absent if a time interval muted all alerts that no other entry lists. */
  readonly alerts?: PositionSet;
}

/** Stored as JSON, so later releases must remain able to read it. */
export interface AlertOutcomes {
  readonly attempts?: readonly RecordedAttempts[];
  readonly logged?: readonly RecordedEvidence[];
  readonly muted?: readonly RecordedMute[];
  /** The ID that the step had when it was last notified, if its team or schedule has been renamed since. */
  readonly renamedFrom?: string;
}

/** `listed` are the alerts whose fingerprints are stored with the flush, in that order. */
export function alertOutcomes(
  listed: readonly LabelSet[],
  { attempts, evidence }: Pick<FlushTrace, 'attempts' | 'evidence'>,
  muted: readonly MutedRecord[],
): AlertOutcomes {
  const positions = new Map(listed.map((labels, position) => [labels, position]));
  const logged = evidence.filter(({ isCombined }) => isCombined !== true);
  const renamedFrom = evidence.find(
    ({ inheritedFrom, integration: { stepId } }) =>
      stepId !== undefined && inheritedFrom !== undefined && inheritedFrom !== stepId,
  )?.inheritedFrom;
  return {
    ...(attempts.length > 0 && {
      attempts: attempts.map((each) => recordedAttempts(each, positions)),
    }),
    ...(logged.length > 0 && { logged: distinctEvidence(logged, listed) }),
    ...(renamedFrom !== undefined && { renamedFrom }),
    ...(muted.length > 0 && { muted: recordedMutes(muted, positions) }),
  };
}

function recordedAttempts(
  { integration, alerts, omitted = [], error, ...attempts }: TracedAttempts,
  positions: ReadonlyMap<LabelSet, number>,
): RecordedAttempts {
  const found = { firing: [] as number[], resolved: [] as number[] };
  for (const { alert, status } of alerts) {
    const position = positions.get(alert.labels);
    if (position !== undefined) found[status].push(position);
  }
  const omittedPositions = omitted.flatMap(({ alert }) => positions.get(alert.labels) ?? []);
  return {
    integration: integration.name,
    index: integration.index,
    ...attempts,
    ...(error !== undefined && { error }),
    ...byStatus(found),
    ...(omittedPositions.length > 0 && { omitted: positionSet(omittedPositions) }),
  };
}

/** A flush reads a log entry again after any change, such as a renewal, which is not another notification. */
function distinctEvidence(
  evidence: readonly LogEvidence[],
  listed: readonly LabelSet[],
): readonly RecordedEvidence[] {
  const all = evidence.map((each) => recordedEvidence(each, listed));
  if (all.length === 1) return all;
  return [...new Map(all.map((each) => [JSON.stringify(each), each])).values()];
}

function recordedEvidence(evidence: LogEvidence, listed: readonly LabelSet[]): RecordedEvidence {
  const found = { firing: [] as number[], resolved: [] as number[] };
  const omitted: number[] = [];
  for (const [position, labels] of listed.entries()) {
    const status = evidence.statusOf(labels);
    if (status !== undefined) found[status].push(position);
    if (status === 'firing' && evidence.isOmitted(labels)) omitted.push(position);
  }
  return {
    integration: evidence.integration.name,
    index: evidence.position,
    atMs: evidence.atMs,
    ...(evidence.sender !== undefined && { sender: evidence.sender }),
    ...(evidence.call && { callId: evidence.call.id }),
    ...(evidence.isUnconfirmed && { isUnconfirmed: true }),
    ...byStatus(found),
    ...(omitted.length > 0 && { omitted: positionSet(omitted) }),
  };
}

function byStatus({
  firing,
  resolved,
}: Record<FlushedAlert['status'], readonly number[]>): Pick<NotifiedAlerts, 'firing' | 'resolved'> {
  return {
    ...(firing.length > 0 && { firing: positionSet(firing) }),
    ...(resolved.length > 0 && { resolved: positionSet(resolved) }),
  };
}

function recordedMutes(
  muted: readonly MutedRecord[],
  positions: ReadonlyMap<LabelSet, number>,
): readonly RecordedMute[] {
  const decisions = new Map<string, { by: MutedBy; ids: readonly string[]; found: number[] }>();
  const wholeFlush: RecordedMute[] = [];
  for (const { labels, by, ids: allIds } of muted) {
    let ids = allIds.slice(0, MAX_IDS);
    if (labels === undefined) wholeFlush.push({ by, ids });
    const position = labels && positions.get(labels);
    if (position === undefined) continue;
    if (decisions.size >= MAX_DECISIONS && !decisions.has([by, ...ids].join('\n'))) ids = [];
    const key = [by, ...ids].join('\n');
    const decision = decisions.get(key) ?? { by, ids, found: [] };
    decision.found.push(position);
    decisions.set(key, decision);
  }
  const own = Array.from(decisions.values(), ({ by, ids, found }) => ({
    by,
    ids,
    alerts: positionSet(found),
  }));
  return [...own, ...wholeFlush];
}
