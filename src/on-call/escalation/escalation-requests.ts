import { Injectable } from '@nestjs/common';
import { type Alert, TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../../alerts/firing/firing.ts';
import { Clock } from '../../base/clock.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { Records } from '../../cluster/records/records.ts';
import { type Acknowledgement, isInEffect } from '../acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { isOfFiring, scopeOf } from '../acknowledgements/coverage.ts';
import type { Route } from '../../routing/tree/route.ts';
import { stepIdOf } from './chain.ts';
import type { Reassignment } from './reassignment-kind.ts';
import { Reassignments } from './reassignments.ts';
import { ESCALATION_REQUEST_KIND, type EscalationRequest, requestKey } from './request-kind.ts';

export interface AlertStep {
  readonly alert: Alert;
  /** An escalation route. */
  readonly route: Route;
}

export interface ReassignedAlert extends Pick<Reassignment, 'isHome'> {
  readonly alert: Alert;
}

/** The replicated requests to escalate now. Outlives reloads. */
@Injectable()
export class EscalationRequests {
  readonly #records: RecordCollection<EscalationRequest>;
  #listener: ((alerts: readonly string[]) => void) | undefined;
  #revision = 0;

  constructor(
    records: Records,
    private readonly reassignments: Reassignments,
    private readonly acknowledgements: Acknowledgements,
    private readonly clock: Clock,
  ) {
    this.#records = records.collection(ESCALATION_REQUEST_KIND);
    this.#records.onMerge((request) => this.#notify([request]));
    reassignments.onChange((changed) => this.#notify(changed));
  }

  /** Increases when any replica has saved a request or a reassignment. */
  get revision(): number {
    return this.#revision;
  }

  get isEmpty(): boolean {
    return this.#records.size === 0;
  }

  /** Calls `listener` with the fingerprints of the affected alerts when `revision` increases. */
  onChange(listener: (alerts: readonly string[]) => void): void {
    this.#listener = listener;
  }

  /** The request for the alert's current firing, even if it has been canceled. */
  find({ alert, route }: AlertStep): EscalationRequest | undefined {
    const request = this.#records.get(requestKey(alert.labels.fingerprint, stepIdOf(route)));
    return request && hadBegunBy(firingOf(alert), request.firedBeforeMs) ? request : undefined;
  }

  isDue(step: AlertStep): boolean {
    const request = this.find(step);
    if (request === undefined || request.atMs <= this.#reassignedAtMs(step.alert)) return false;
    return this.acknowledgementsOf(step.alert).every(
      (each) => request.acknowledgements.includes(each.id) && !isInEffect(each, this.clock.now()),
    );
  }

  /** Applies the alerts' requests to a step that has been renamed. */
  copy(alerts: readonly Alert[], fromStep: string, step: string): void {
    for (const { labels } of alerts) {
      const request = this.#records.get(requestKey(labels.fingerprint, fromStep));
      if (request !== undefined) this.#records.put({ ...request, step }, this.clock.now());
    }
  }

  /** Who ended the acknowledgement by escalating one of its alerts. A request also lists those that had ended earlier. */
  requesterOf({ id, endedAtMs = -Infinity }: Acknowledgement): string | undefined {
    const requests = [...this.#records.values(), ...this.reassignments.values()];
    for (const { acknowledgements, atMs, by } of requests)
      if (acknowledgements.includes(id) && atMs <= endedAtMs + TIME_TOLERANCE_MS) return by;
    return undefined;
  }

  /** The acknowledgements of the alert's current firing, including those that have ended. */
  acknowledgementsOf(alert: Alert): readonly Acknowledgement[] {
    return this.acknowledgements
      .naming(alert.labels.fingerprint)
      .filter((each) => isOfFiring(each, alert));
  }

  async save(
    steps: readonly AlertStep[],
    details: Pick<EscalationRequest, 'digest' | 'by'>,
  ): Promise<void> {
    const nowMs = this.clock.now();
    const requests = steps.map(({ alert, route }): EscalationRequest => {
      const step = stepIdOf(route);
      const previousMs = this.#records.get(requestKey(alert.labels.fingerprint, step))?.atMs ?? 0;
      return { ...this.#fieldsOf(alert, nowMs, previousMs), step, ...details };
    });
    await this.#records.save(requests, nowMs);
    this.#notify(requests);
  }

  /** Also cancels the alerts' earlier requests. */
  reassign(
    alerts: readonly ReassignedAlert[],
    details: Pick<Reassignment, 'digest' | 'by' | 'target' | 'note'>,
  ): Promise<void> {
    const nowMs = this.clock.now();
    return this.reassignments.save(
      alerts.map(({ alert, isHome }) => {
        const previousMs = this.reassignments.naming(alert.labels).at(-1)?.atMs ?? 0;
        return {
          ...this.#fieldsOf(alert, nowMs, previousMs),
          ...details,
          isHome,
          hasReturned: isHome,
        };
      }),
    );
  }

  /** The request follows `previousMs` and the alert's reassignment, even if the clocks that wrote them are ahead. */
  #fieldsOf(
    alert: Alert,
    nowMs: number,
    previousMs: number,
  ): Omit<EscalationRequest, 'step' | 'digest' | 'by'> {
    return {
      fingerprint: alert.labels.fingerprint,
      firedBeforeMs: scopeOf([alert], nowMs, 0).firedBeforeMs,
      acknowledgements: this.acknowledgementsOf(alert).map(({ id }) => id),
      atMs: Math.max(Math.floor(nowMs), previousMs + 1, this.#reassignedAtMs(alert) + 1),
    };
  }

  #reassignedAtMs(alert: Alert): number {
    return this.reassignments.currentOf(alert)?.atMs ?? 0;
  }

  #notify(changed: readonly Pick<EscalationRequest, 'fingerprint'>[]): void {
    this.#revision++;
    this.#listener?.(changed.map(({ fingerprint }) => fingerprint));
  }
}
