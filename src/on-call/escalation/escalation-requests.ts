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
import { ESCALATION_REQUEST_KIND, type EscalationRequest, requestKey } from './request-kind.ts';

export interface AlertStep {
  readonly alert: Alert;
  /** An escalation route. */
  readonly route: Route;
}

/** The replicated requests to escalate now. Outlives reloads. */
@Injectable()
export class EscalationRequests {
  readonly #records: RecordCollection<EscalationRequest>;
  #listener: (() => void) | undefined;
  #revision = 0;

  constructor(
    records: Records,
    private readonly acknowledgements: Acknowledgements,
    private readonly clock: Clock,
  ) {
    this.#records = records.collection(ESCALATION_REQUEST_KIND);
    this.#records.onMerge(() => this.#notify());
  }

  /** Increases when any replica has saved a request. */
  get revision(): number {
    return this.#revision;
  }

  get isEmpty(): boolean {
    return this.#records.size === 0;
  }

  /** Calls `listener` when any replica has saved a request. */
  onChange(listener: () => void): void {
    this.#listener = listener;
  }

  /** The request for the alert's current firing, even if it has been canceled. */
  find({ alert, route }: AlertStep): EscalationRequest | undefined {
    const request = this.#records.get(requestKey(alert.labels.fingerprint, stepIdOf(route)));
    return request && hadBegunBy(firingOf(alert), request.firedBeforeMs) ? request : undefined;
  }

  isDue(step: AlertStep): boolean {
    const request = this.find(step);
    if (request === undefined) return false;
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
    for (const { acknowledgements, atMs, by } of this.#records.values())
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
      const { fingerprint } = alert.labels;
      const step = stepIdOf(route);
      const previousMs = this.#records.get(requestKey(fingerprint, step))?.atMs ?? 0;
      return {
        fingerprint,
        step,
        firedBeforeMs: scopeOf([alert], nowMs, 0).firedBeforeMs,
        acknowledgements: this.acknowledgementsOf(alert).map(({ id }) => id),
        ...details,
        atMs: Math.max(Math.floor(nowMs), previousMs + 1),
      };
    });
    await this.#records.save(requests, nowMs);
    this.#notify();
  }

  #notify(): void {
    this.#revision++;
    this.#listener?.();
  }
}
