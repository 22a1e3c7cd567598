import type { AlertStore } from '../../alerts/alert-store.ts';
import type { AlertsMetrics } from '../../alerts/alerts.metrics.ts';
import type { Clock } from '../../base/clock.ts';
import type { Logger } from '../../base/logger.ts';
import type { Steps } from '../../base/time-slices.ts';
import type { LabelInterner } from '../../labels/interner.ts';
import { decodeAlerts } from './decode-alerts.ts';
import { ApiError } from '../http/api-error.ts';

export interface IntakeOptions {
  readonly store: AlertStore;
  readonly interner: LabelInterner;
  readonly metrics: AlertsMetrics;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly isValidLabelName: (name: string) => boolean;
}

/** Alerts stored per step, between checks of the time slice. */
const BATCH_SIZE = 64;

/** Decodes and stores the body of `POST /api/v2/alerts`. */
export class AlertIntake {
  readonly #options: IntakeOptions;

  constructor(options: IntakeOptions) {
    this.#options = options;
  }

  get store(): AlertStore {
    return this.#options.store;
  }

  /**
   * Stores nothing until the whole body is decoded.
   * @throws ApiError if the body is malformed, or with one line per invalid alert; the valid alerts are still stored
   */
  *acceptInSteps(body: string, resolveTimeoutMs: number): Steps<void> {
    const { clock, store, metrics } = this.#options;
    const nowMs = clock.now();
    const options = { ...this.#options, resolveTimeoutMs };
    const { valid, problems, firing, resolved } = yield* decodeAlerts(body, nowMs, options);
    metrics.received(firing, resolved);
    for (let at = 0; at < valid.length; at += BATCH_SIZE) {
      store.put(valid.slice(at, at + BATCH_SIZE), nowMs);
      yield;
    }
    this.#rejectInvalid(problems);
  }

  /** @throws ApiError if any alert is invalid */
  #rejectInvalid(problems: readonly string[]): void {
    if (problems.length === 0) return;
    const { metrics, logger } = this.#options;
    metrics.invalid(problems.length);
    const err = problems.join('\n');
    const request = { component: 'api', path: '/alerts', method: 'POST' };
    logger.error('Failed to validate alerts', { ...request, err });
    throw ApiError.plain(400, err);
  }
}
