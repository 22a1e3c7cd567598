import { Injectable } from '@nestjs/common';
import type { FiringsResponse, FiringSummary } from '../../contract/firings.ts';
import type { Timeline } from '../../contract/timeline.ts';
import { ActiveGroups } from '../../on-call/readers/active-groups.ts';
import type { FiringQuery } from '../../history/history-store.ts';
import { summaryWithObject, subjectOf } from '../../labels/alert-subject.ts';
import { Pairs } from '../../labels/pairs.ts';
import { PastAlerts, pastAlertView } from '../history/past-alerts.ts';
import { unavailablePeersField } from '../history/unavailable-peers.ts';
import { TimelineService } from './timeline.service.ts';

/** Per request with a `person`. Each firing costs a timeline query. */
const MAX_SEARCHED = 500;

type Outcome = Pick<FiringSummary, 'recipients' | 'acknowledgements' | 'incomplete'>;

/** Lists firings with a summary of each timeline, so that a row cannot contradict the alert's page. */
@Injectable()
export class FiringsService {
  constructor(
    private readonly past: PastAlerts,
    private readonly timelines: TimelineService,
    private readonly groups: ActiveGroups,
  ) {}

  /**
   * `person` selects the firings that have them as a recipient. Only a timeline shows that, so the search stops at the first
   * page with a match. @throws CodedError `unavailable`
   */
  async list(query: FiringQuery, person?: string): Promise<FiringsResponse> {
    if (person === undefined) return this.#page(query);
    const peers = new Set<string>();
    for (let { before } = query, searched = query.limit; ; searched += query.limit) {
      const { firings: all, next, unavailablePeers = [] } = await this.#page({ ...query, before });
      for (const peer of unavailablePeers) peers.add(peer);
      const firings = all.filter(({ recipients }) =>
        recipients.some((each) => each.person === person),
      );
      if (firings.length > 0 || next === undefined || searched >= MAX_SEARCHED)
        return {
          firings,
          ...(next !== undefined && { next }),
          ...unavailablePeersField([...peers]),
        };
      before = next;
    }
  }

  async #page(query: FiringQuery): Promise<FiringsResponse> {
    const { rows, next, unavailablePeers } = await this.past.find(query);
    const peers = new Set(unavailablePeers);
    const firings = new Map<string, FiringSummary>();
    const groups = this.groups.memoized();
    // Sequential, because concurrent queries would queue at each peer's store and time out.
    for (const row of rows) {
      const alert = this.past.alertOf(row);
      const timeline = await this.timelines.timeline(alert.labels, row.startsMs, groups);
      for (const peer of timeline?.unavailablePeers ?? []) peers.add(peer);
      // Replicas can record different starts for one firing, which the timeline merges.
      firings.set(`${row.fingerprint} ${timeline?.startsAt ?? row.startsMs}`, {
        ...pastAlertView(row),
        ...(timeline?.endsAt !== undefined && { endsAt: timeline.endsAt }),
        ...(timeline?.expiry && { expiry: timeline.expiry }),
        summary: summaryWithObject(alert, Pairs.of({})),
        reporterLabels: subjectOf(alert).reporterLabels,
        ...outcomeOf(timeline),
      });
    }
    return {
      firings: [...firings.values()],
      ...(next !== undefined && { next }),
      ...unavailablePeersField([...peers]),
    };
  }
}

function outcomeOf(timeline: Timeline | undefined): Outcome {
  if (timeline === undefined) return { recipients: [], acknowledgements: [], incomplete: true };
  const { receivers, events, gaps } = timeline;
  const isWithdrawn = (user: string | undefined): boolean =>
    events.findLast(
      ({ kind, by, owner }) =>
        user !== undefined && (kind === 'acknowledged' ? by : owner) === user,
    )?.kind === 'unacknowledged';
  return {
    recipients: receivers.flatMap(({ receiver, step, via, integrations }) =>
      integrations.map(({ person, method, state }) => ({
        receiver,
        ...(step !== undefined && { step }),
        ...(via !== undefined && { via }),
        ...(person !== undefined && { person }),
        ...(method !== undefined && { method }),
        state,
      })),
    ),
    acknowledgements: events
      .filter(({ kind }) => kind === 'acknowledged')
      .filter(({ by }, i, all) => all.findIndex((other) => other.by === by) === i)
      .map(({ at, by, comment }) => ({
        at,
        ...(by && { by }),
        ...(comment && { comment }),
        ...(isWithdrawn(by) && { withdrawn: true }),
      })),
    ...(gaps.length > 0 && { incomplete: true }),
  };
}
