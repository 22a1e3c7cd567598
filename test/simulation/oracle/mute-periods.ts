// When a group is muted: by silences, inhibition or its route's time interval.
import { type Interval, union } from '../intervals.ts';
import type { ClientRequest, Silence } from '../observations.ts';
import { METRIC_ALERT_NAME } from '../plan/alerts.ts';
import type { PlannedSilence } from '../plan/plan.ts';
import type { Periods } from './alert-history.ts';
import type { Circumstances } from './evidence.ts';
import { REPLICATION_MS } from './fault-periods.ts';

/** From `planned-silences/README.md`: a removed planned silence expires within this time after its last replica has stopped. */
const RETRACTION_MS = 90_000;

/** `inhibitor` is when the inhibiting alert of the group's cluster fires. */
export function mutePeriods(
  group: string,
  inhibitor: Periods | undefined,
  circumstances: Circumstances,
): Periods {
  const { plan, silences, contract, conditions } = circumstances;
  const { muteInterval } = plan.settings;
  const isMetric = group.startsWith(`${METRIC_ALERT_NAME}/`);
  const all = [
    ...plan.plannedSilences
      .filter((each) => each.group === group)
      .map((each) => plannedPeriods(each, circumstances)),
    ...silences
      .filter((each) => each.group === group)
      .map((each) => silencePeriods(each, circumstances)),
    ...(isMetric && muteInterval ? [{ certainly: [muteInterval], possibly: [muteInterval] }] : []),
  ];
  if (isMetric && inhibitor !== undefined)
    all.push({
      certainly: inhibitor.certainly.flatMap((period) => conditions.whileConnected(period)),
      possibly: inhibitor.possibly.map(([fromMs, toMs]) => [fromMs, conditions.knownToAllMs(toMs)]),
    });
  const { skewMs } = contract;
  return {
    certainly: union(
      all
        .flatMap(({ certainly }) => certainly)
        .map(([fromMs, toMs]) => [fromMs + skewMs, toMs - skewMs]),
    ),
    possibly: union(
      union(all.flatMap(({ possibly }) => possibly)).map(([fromMs, toMs]) => [
        fromMs - skewMs,
        toMs + skewMs,
      ]),
    ),
  };
}

/** When the time interval of a group's route may mute it, on any replica's clock. */
export function offHoursOf(group: string, { plan, contract }: Circumstances): Interval[] {
  const { muteInterval } = plan.settings;
  if (muteInterval === undefined || !group.startsWith(`${METRIC_ALERT_NAME}/`)) return [];
  return [[muteInterval[0] - contract.skewMs, muteInterval[1] + contract.skewMs]];
}

function plannedPeriods(
  { during, change }: PlannedSilence,
  { plan, downtimes }: Circumstances,
): Periods {
  const rollout = downtimes.filter(({ kind }) => kind === 'rollout');
  const startedMs = rollout[0]?.fromMs ?? Infinity;
  const finishedMs = rollout[plan.replicas - 1]?.toMs ?? Infinity;
  const [fromMs, toMs] = during;
  if (change === 'kept') return { certainly: [during], possibly: [during] };
  if (change === 'added')
    return {
      certainly: [[Math.max(fromMs, finishedMs), toMs]],
      possibly: [[Math.max(fromMs, startedMs), toMs]],
    };
  return {
    certainly: [[fromMs, Math.min(toMs, startedMs)]],
    possibly: [[fromMs, Math.min(toMs, finishedMs + RETRACTION_MS)]],
  };
}

function silencePeriods({ requests }: Silence, circumstances: Circumstances): Periods {
  const { conditions, contract } = circumstances;
  const [creation] = requests;
  if (creation === undefined) return { certainly: [], possibly: [] };
  const expiry = requests.find(({ kind }) => kind === 'expire');
  const extensions = requests.filter(({ kind }) => kind === 'extend');
  const knownMs = (request: ClientRequest | undefined): number =>
    request !== undefined && hasSurvived(request, circumstances)
      ? conditions.knownToAllMs(request.acceptedMs)
      : Infinity;
  // Of concurrent extensions, any may win.
  const isExtended = extensions.some((each) => knownMs(each) < creation.endsAtMs);
  const endMs = isExtended
    ? Math.min(...extensions.map(({ endsAtMs }) => endsAtMs))
    : creation.endsAtMs;
  const isLastEdit =
    contract.skewMs === 0 && extensions.every(({ acceptedMs }) => acceptedMs !== undefined);
  const latestEndMs = Math.max(...requests.map(({ endsAtMs }) => endsAtMs));
  const possibly: Interval = [
    creation.sentMs,
    Math.min(latestEndMs, isLastEdit ? knownMs(expiry) : Infinity),
  ];
  return {
    // The five seconds of `earliestFlushMs` include the replication.
    certainly: [[knownMs(creation) - REPLICATION_MS, Math.min(endMs, expiry?.sentMs ?? Infinity)]],
    possibly: [possibly],
  };
}

/** A change is on the disk of its replica when the response is sent, and reaches the peers soon after. */
export function hasSurvived<T extends ClientRequest>(
  request: T,
  { plan, conditions }: Circumstances,
): request is T & { readonly acceptedMs: number } {
  const { replica, acceptedMs } = request;
  if (acceptedMs === undefined) return false;
  const crash = conditions.crashOf(replica, [
    acceptedMs,
    conditions.replicatedMs(acceptedMs) + REPLICATION_MS,
  ]);
  return crash === undefined || plan.replicas === 1;
}
