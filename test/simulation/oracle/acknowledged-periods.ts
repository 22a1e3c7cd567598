// When an alert is acknowledged.
import { containing, type Interval, overlapsAny, union } from '../intervals.ts';
import type { AcknowledgementRequest } from '../observations.ts';
import type { Periods } from './alert-history.ts';
import { type Circumstances, deliveriesOf } from './evidence.ts';
import { REPLICATION_MS } from './fault-periods.ts';
import { hasSurvived } from './mute-periods.ts';

export interface Acknowledged extends Periods {
  /** When an acknowledgement may have ended: from its earliest end until all replicas know. */
  readonly ends: readonly Interval[];
  /** Those of `ends` that certainly restart paging, because the alert still fires and has no other acknowledgement. */
  readonly restarts: readonly Interval[];
}

export function acknowledgedPeriods(
  id: string,
  firing: Periods,
  circumstances: Circumstances,
): Acknowledged {
  const all = circumstances.acknowledgements
    .filter(({ ids, acknowledged = ids }) => acknowledged.includes(id))
    .map((request) => periodsOf(request, id, firing, circumstances));
  const restarts = all.filter(
    (each) =>
      each.certainly[1] === each.end[0] &&
      each.certainly[0] < each.certainly[1] &&
      (containing(firing.certainly, each.end[0])?.[1] ?? 0) > each.end[1] &&
      !overlapsAny(
        each.end,
        all.filter((other) => other !== each).map(({ possibly }) => possibly),
      ),
  );
  return {
    certainly: union(all.map(({ certainly }) => certainly)),
    possibly: union(all.map(({ possibly }) => possibly)),
    ends: all.map(({ end }) => end),
    restarts: restarts.map(({ end }) => end),
  };
}

function periodsOf(
  request: AcknowledgementRequest,
  id: string,
  firing: Periods,
  circumstances: Circumstances,
): { readonly certainly: Interval; readonly possibly: Interval; readonly end: Interval } {
  const { sentMs, acceptedMs = Infinity } = request;
  const end = endOf(request, circumstances);
  // It also covers later episodes, unless the team was notified of a resolution in between.
  const resolution = deliveriesOf(circumstances, 'team/0', id).find(
    ({ resolved, atMs }) =>
      resolved.includes(id) && atMs > acceptedMs && !containing(firing.possibly, atMs),
  );
  const [, firingEndMs = 0] = containing(firing.certainly, sentMs - REPLICATION_MS) ?? [];
  const fromMs = hasSurvived(request, circumstances) ? acceptedMs : Infinity;
  return {
    certainly: [fromMs, Math.min(firingEndMs, end[0])],
    possibly: [sentMs, Math.min(resolution?.atMs ?? Infinity, end[1])],
    end,
  };
}

/** A request without a response may be read until the faults end. */
function endOf(
  { sentMs, acceptedMs, withdrawal }: AcknowledgementRequest,
  circumstances: Circumstances,
): Interval {
  const { plan, contract, conditions } = circumstances;
  const forMs = plan.settings.acknowledgeForMs ?? Infinity;
  const readMs =
    acceptedMs ?? Math.max(sentMs, ...plan.faults.map((each) => each.atMs + each.forMs));
  const isWithdrawn = withdrawal !== undefined && hasSurvived(withdrawal, circumstances);
  return [
    Math.min(sentMs + forMs - contract.skewMs, withdrawal?.sentMs ?? Infinity),
    Math.min(
      readMs + forMs + contract.skewMs,
      isWithdrawn ? conditions.knownToAllMs(withdrawal.acceptedMs) : Infinity,
    ),
  ];
}
