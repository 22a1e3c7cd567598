import { Injectable } from '@nestjs/common';
import type { PastAlert } from '../../contract/history.ts';
import type { ReviewSort } from '../../contract/review-options.ts';
import type { ReviewResponse } from '../../contract/review.ts';
import type { TimelineGap } from '../../contract/timeline.ts';
import { firstInSteps } from '../../base/sort-in-steps.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { databaseZone } from '../../go/zones/zones.ts';
import { ClusterHistory, type ClusterPage } from '../../history/cluster/cluster-history.ts';
import type { RecordedAudit } from '../../history/history-store.ts';
import type { HistoryGap } from '../../history/markers.ts';
import { Calendar, dateOfDay } from '../../history/review/calendar.ts';
import { ClusterTallies } from '../../history/review/cluster-tallies.ts';
import type { TallyQuery } from '../../history/review/tally.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { ANY_AUDIT, HistoryService } from '../history/history.service.ts';
import { orUnavailable } from '../history/or-unavailable.ts';
import { ANY_FIRING, PastAlerts, pastAlertView } from '../history/past-alerts.ts';
import { unavailablePeersField } from '../history/unavailable-peers.ts';
import { acknowledgementTimes } from './acknowledgement-times.ts';
import { type CountedFiring, rankRows, reviewPeople, reviewRows } from './review-rows.ts';

const AUDIT_PAGE_SIZE = 1000;
const MAX_AUDIT_PAGES = 20;
/** Older gaps are reported as one per reason. */
const MAX_GAPS = 5;

export interface ReviewQuery extends TallyQuery {
  readonly sort: ReviewSort;
  readonly limit: number;
  /** How many of the counted firings to list. */
  readonly firings?: number;
}

/** Ranks the alerts of a period by their firings and notifications, across all replicas. */
@Injectable()
export class ReviewService {
  constructor(
    private readonly tallies: ClusterTallies,
    private readonly history: ClusterHistory,
    private readonly service: HistoryService,
    private readonly past: PastAlerts,
    private readonly acknowledgements: Acknowledgements,
    private readonly slices: TimeSlices,
  ) {}

  /** @throws CodedError `unavailable` */
  async review({
    sort,
    limit,
    firings: listed = 0,
    ...query
  }: ReviewQuery): Promise<ReviewResponse> {
    const { fromMs, toMs, timeZone } = query;
    const [{ tallies, unavailablePeers }, audit, departed] = await orUnavailable(
      Promise.all([
        this.tallies.read(query),
        this.#auditedAcknowledgements(fromMs),
        this.service.departedPeers(fromMs),
      ]),
    );
    const acknowledged = await this.slices.run(
      acknowledgementTimes(this.acknowledgements.all, audit.rows),
    );
    const calendar = new Calendar(databaseZone(timeZone), query.workingHours);
    const { total, rows, firings } = await this.slices.run(
      reviewRows({ query, calendar, tallies, acknowledged }),
    );
    const people = reviewPeople(tallies);
    const gaps = tallies.flatMap((tally) => tally.gaps);
    const isIncomplete = acknowledged.isIncomplete || audit.next !== undefined;
    return {
      from: toTimestamp(fromMs),
      to: toTimestamp(toMs),
      timeZone,
      days: total.dailyFirings.map((_, i) => dateOfDay(calendar.dayOf(fromMs) + i)),
      total,
      rows: rankRows(rows, sort).slice(0, limit),
      rowCount: rows.length,
      ...(listed > 0 && { firings: await this.#latestFirings(firings, listed) }),
      ...(people.length > 0 && { people }),
      gaps: gapViews(gaps.filter((gap) => (gap.fromMs ?? -Infinity) <= toMs)),
      ...(isIncomplete && { acknowledgementsIncomplete: true }),
      ...departed,
      ...unavailablePeersField([...new Set([...unavailablePeers, ...audit.unavailablePeers])]),
    };
  }

  async #latestFirings(
    all: readonly CountedFiring[],
    limit: number,
  ): Promise<readonly PastAlert[]> {
    const latest = await this.slices.run(
      firstInSteps(all, limit, (a, b) => b.startsMs - a.startsMs),
    );
    const found: PastAlert[] = [];
    // Sequential, because concurrent queries would queue at each peer's store and time out.
    for (const { fingerprint, startsMs } of latest) {
      const span = { fromMs: startsMs, toMs: startsMs };
      const { rows } = await this.past.find({ ...ANY_FIRING, ...span, fingerprint, limit: 1 });
      found.push(...rows.map(pastAlertView));
    }
    return found;
  }

  /** Reads up to the present, because a firing may be acknowledged after the period. */
  async #auditedAcknowledgements(fromMs: number): Promise<ClusterPage<RecordedAudit>> {
    const query = {
      ...ANY_AUDIT,
      fromMs,
      actions: ['alerts acknowledged'],
      limit: AUDIT_PAGE_SIZE,
    };
    const pages: ClusterPage<RecordedAudit>[] = [];
    let before: number | undefined;
    do {
      const page = await this.history.audit({ ...query, before });
      pages.push(page);
      before = page.next;
    } while (before !== undefined && pages.length < MAX_AUDIT_PAGES);
    return {
      rows: pages.flatMap(({ rows }) => rows),
      next: before,
      unavailablePeers: pages.flatMap(({ unavailablePeers }) => unavailablePeers),
    };
  }
}

/** Oldest first. Of the open-ended gaps, keeps the latest per reason. */
function gapViews(gaps: readonly HistoryGap[]): readonly TimelineGap[] {
  const views = gaps
    .toSorted((a, b) => a.toMs - b.toMs)
    .map(({ reason, fromMs, toMs }, i) => ({
      reason,
      ...(fromMs !== undefined && i >= gaps.length - MAX_GAPS && { from: toTimestamp(fromMs) }),
      to: toTimestamp(toMs),
    }));
  return [...new Map(views.map((gap) => [`${gap.reason} ${gap.from ?? ''}`, gap])).values()];
}
