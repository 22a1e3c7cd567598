import { Injectable } from '@nestjs/common';
import { type Alert, firingSinceOf, TIME_TOLERANCE_MS } from '../../../alerts/alert.ts';
import { Clock } from '../../../base/clock.ts';
import { ActiveGroups } from '../../../generation/active-groups.ts';
import { Router } from '../../../generation/router.ts';
import type { Flush } from '../../../notify/flush.ts';
import type { OutgoingCall } from '../../../receivers/calls/call-links.ts';
import type { AggregationGroup } from '../../../routing/dispatch/aggregation-group.ts';
import { Acknowledgements } from '../../acknowledgements/acknowledgements.ts';
import { AnswerLinks } from '../../acknowledgements/answer-links.ts';
import { fitsInclusions } from '../../acknowledgements/capacity.ts';
import { linkedGroup } from '../../acknowledgements/links.ts';
import { planInclusions, routingOf } from './plan-inclusions.ts';

/** Decides whether a call offers key 2: only once an incident pages again after an acknowledgement. */
@Injectable()
export class AnsweredIncidents {
  /** Groups that have had an acknowledged alert. Not stored: losing it only postpones the offer. */
  readonly #answered = new WeakSet<AggregationGroup>();

  constructor(
    private readonly acknowledgements: Acknowledgements,
    private readonly groups: ActiveGroups,
    private readonly clock: Clock,
    router: Router,
    links: AnswerLinks,
  ) {
    router.onFlush((flush) => this.#onFlush(flush));
    links.useInclusionOffer((call) => this.#isOffered(call));
  }

  #isOffered({ alerts, groupKeys }: OutgoingCall): boolean {
    if (this.acknowledgements.size === 0) return false;
    const groups = this.groups.current;
    const incidents = new Set(
      alerts
        .flatMap(({ labels }) => routingOf(labels, groups.routes).incidents)
        .flatMap(({ route, labels }) => groups.get(route, labels)?.group ?? []),
    );
    const isAnswered = (group: AggregationGroup): boolean =>
      this.#answered.has(group) ||
      [...group.alerts()].some((alert) => this.#wasAcknowledged(alert));
    if (![...incidents].some(isAnswered)) return false;
    const scope = { groups: new Set(groupKeys.map(linkedGroup)) };
    const planned = planInclusions(alerts, groups.routes, scope, this.clock.now());
    return planned.length > 0 && fitsInclusions(planned);
  }

  #onFlush({ alerts, route, claimKey }: Flush): void {
    if (this.acknowledgements.size === 0 || claimKey !== undefined) return;
    const hasEnded = alerts.every(({ status }) => status === 'resolved');
    const found = alerts.find(({ alert }) => hasEnded || this.#wasAcknowledged(alert));
    if (found === undefined) return;
    const live = this.groups.current.of(found.alert.labels);
    const group = live.find((each) => each.group.route.id === route.id)?.group;
    if (group === undefined) return;
    if (hasEnded) this.#answered.delete(group);
    else this.#answered.add(group);
  }

  /** Unlike coverage, this holds after the acknowledgement has ended, and after a flush has ended the firing. */
  #wasAcknowledged(alert: Alert): boolean {
    const { labels } = alert;
    if (!this.acknowledgements.mayName(labels)) return false;
    return this.acknowledgements
      .naming(labels.fingerprint)
      .some(({ firedBeforeMs }) => firedBeforeMs + TIME_TOLERANCE_MS >= firingSinceOf(alert));
  }
}
