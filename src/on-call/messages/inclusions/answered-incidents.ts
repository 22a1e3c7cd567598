import { Injectable } from '@nestjs/common';
import { type Alert, firingSinceOf, TIME_TOLERANCE_MS } from '../../../alerts/alert.ts';
import { Clock } from '../../../base/clock.ts';
import type { RecordCollection } from '../../../cluster/records/record-collection.ts';
import { Records } from '../../../cluster/records/records.ts';
import { ActiveGroups } from '../../readers/active-groups.ts';
import { Router } from '../../../generation/router.ts';
import type { Flush } from '../../../notify/flush.ts';
import { groupId } from '../../../routing/tree/group-id.ts';
import type { OutgoingCall } from '../../../receivers/calls/call-links.ts';
import { Acknowledgements } from '../../acknowledgements/acknowledgements.ts';
import { AnswerLinks } from '../../acknowledgements/answer-links.ts';
import { fitsInclusions } from '../../acknowledgements/capacity.ts';
import { linkedGroup } from '../../acknowledgements/links.ts';
import { ANSWERED_ENDS, ANSWERED_KIND, type AnsweredRecord } from './answered-kind.ts';
import {
  canInclude,
  type Incident,
  isLinked,
  planInclusions,
  routingOf,
} from './plan-inclusions.ts';

/** Decides whether a call offers key 2: for one incident, name and severity, once it pages again after an acknowledgement. */
@Injectable()
export class AnsweredIncidents {
  readonly #records: RecordCollection<AnsweredRecord>;

  constructor(
    private readonly acknowledgements: Acknowledgements,
    private readonly groups: ActiveGroups,
    private readonly clock: Clock,
    router: Router,
    links: AnswerLinks,
    records: Records,
  ) {
    this.#records = records.collection(ANSWERED_KIND, ANSWERED_ENDS);
    router.onFlush((flush) => this.#onFlush(flush));
    links.useInclusionOffer((call) => this.#isOffered(call));
  }

  #isOffered({ alerts, groupKeys }: OutgoingCall): boolean {
    if (this.acknowledgements.size === 0) return false;
    const { routes } = this.groups.current;
    // The call names one alert and only counts the others, so they must not widen what the key includes.
    const [first] = alerts;
    const planned = planInclusions(alerts, routes, {}, this.clock.now());
    if (first === undefined || planned.length !== 1 || !fitsInclusions(planned)) return false;
    if (!alerts.every((alert) => canInclude(alert, routes))) return false;
    const routing = routingOf(first.labels, routes);
    if (!isLinked(routing, new Set(groupKeys.map(linkedGroup)))) return false;
    return routing.incidents.some((incident) => this.#isAnswered(incident));
  }

  #isAnswered({ route, labels, groupKey }: Incident): boolean {
    if (this.#records.get(groupId(route.id, groupKey))?.isAnswered === true) return true;
    const alerts = this.groups.current.get(route, labels)?.group.alerts() ?? [];
    return [...alerts].some((alert) => this.#wasAcknowledged(alert));
  }

  /** Remembers an acknowledged alert, which leaves its group when it resolves. */
  #onFlush({ alerts, route, groupKey, paging }: Flush): void {
    if (this.acknowledgements.size === 0 || paging === undefined || paging.step?.cause) return;
    const group = groupId(route.id, groupKey);
    const known = this.#records.get(group);
    const wasAnswered = known?.isAnswered === true;
    const isAnswered =
      alerts.some(({ status }) => status === 'firing') &&
      (wasAnswered || alerts.some(({ alert }) => this.#wasAcknowledged(alert)));
    if (isAnswered === wasAnswered) return;
    const nowMs = Math.floor(this.clock.now());
    this.#records.put({ group, isAnswered, atMs: Math.max(nowMs, (known?.atMs ?? 0) + 1) }, nowMs);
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
