import { Injectable } from '@nestjs/common';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { Clock, type Timer } from '../../base/clock.ts';
import { DAY_MS } from '../../base/duration.ts';
import type { Commit, Reloadable } from '../../base/reloadable.ts';
import { type Acknowledgement, expiryMs, isInEffect } from '../acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { Router } from '../../generation/router.ts';
import type { OnCallGeneration } from '../readers/on-call-generation.ts';

/** Flushes an alert's groups as soon as its acknowledgement ends, so that paging restarts. Must be committed after the router. */
@Injectable()
export class AcknowledgementEnds implements Reloadable<unknown> {
  #timer: Timer | undefined;
  #isStarted = false;
  #endedIds: ReadonlySet<string> = new Set();
  readonly #listeners: ((ended: Acknowledgement) => void)[] = [];

  constructor(
    private readonly router: Router<OnCallGeneration>,
    private readonly acknowledgements: Acknowledgements,
    private readonly clock: Clock,
  ) {
    // Deferred, so that a batch of records from a peer causes one check.
    acknowledgements.onNewVersion(() => this.#checkAfter(0));
  }

  /** Calls `listener` on every replica at an expiry or withdrawal, and at startup for all earlier ones. */
  onEnd(listener: (ended: Acknowledgement) => void): void {
    this.#listeners.push(listener);
  }

  prepare(): Commit {
    return () => {
      this.#isStarted = true;
      this.#check();
    };
  }

  /** Handles all earlier ends again, as at startup. Call it when stored groups are merged. */
  catchUp(): void {
    this.#endedIds = new Set();
    this.#check();
  }

  #checkAfter(delayMs: number): void {
    this.#timer?.cancel();
    if (this.#isStarted && delayMs < Infinity)
      this.#timer = this.clock.after(Math.min(delayMs, DAY_MS), () => this.#check());
  }

  #check(): void {
    const nowMs = this.clock.now();
    const { active = [], ended = [] } = Object.groupBy(this.acknowledgements.all, (each) =>
      isInEffect(each, nowMs) ? 'active' : 'ended',
    );
    this.#checkAfter(Math.min(...active.map(expiryMs)) - nowMs);
    const newlyEnded = new Set(ended.filter(({ id }) => !this.#endedIds.has(id)));
    this.#endedIds = new Set(ended.map(({ id }) => id));
    if (newlyEnded.size === 0) return;
    const { dispatcher, onCall } = this.router.generation;
    const isRestarted = (alert: Alert): boolean =>
      !isResolvedAt(alert, nowMs) &&
      this.acknowledgements.endedOf(alert, nowMs).some((each) => newlyEnded.has(each));
    dispatcher.flushEarly(
      (group) =>
        onCall.restartsPaging(group.route.options.receiver, group.route.origin !== undefined) &&
        [...group.alerts()].some(isRestarted),
    );
    for (const each of newlyEnded) for (const listener of this.#listeners) listener(each);
  }
}
