import type { Steps } from '../../base/time-slices.ts';
import type { AlertHash } from '../../labels/alert-hash.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { type Integration, nameOf } from '../../notify/notifier.ts';
import { hasHash } from '../../notify/log/hash-list.ts';
import {
  type Flush,
  type FlushPreview,
  type FlushReport,
  shouldNotify,
} from '../../notify/flush.ts';
import type { NotificationPipeline } from '../../notify/notification-pipeline.ts';
import type { Dispatcher } from './dispatcher.ts';
import { failureOf, type FlushFailure } from './group-failures.ts';
import type { LiveGroup } from './live-group.ts';

/** A retryable failure is reported after this many flushes or this long, which hides transient errors. */
const REPORT_AFTER_FLUSHES = 2;
export const REPORT_AFTER_MS = 2 * 60_000;

export interface IntegrationHealth {
  readonly integration: Integration;
  /** Undefined unless the integration has been failing long enough to be reported. */
  readonly failingSinceMs: number | undefined;
  /** Not persisted across restarts. */
  readonly lastSuccessAtMs: number | undefined;
  readonly lastError: string | undefined;
  /** Set while a notification waits for a pause that its destination has requested. */
  readonly pausedUntilMs: number | undefined;
  /** The firing alerts that were due but not delivered. */
  readonly undelivered: ReadonlySet<LabelSet>;
}

/** The parts of the active configuration that health is computed from. */
export interface HealthSource {
  readonly dispatcher: Pick<Dispatcher, 'liveGroups' | 'flushNow'>;
  readonly integrations: ReadonlyMap<string, readonly Integration[]>;
  readonly preview: (flush: Flush, dedupAtMs: number) => FlushPreview;
  readonly pipeline: Pick<NotificationPipeline, 'pausedUntilMs'>;
}

interface GroupFailure {
  readonly sinceMs: number;
  readonly message: string | undefined;
  readonly isReportable: boolean;
  readonly undelivered: readonly LabelSet[];
}

interface IntegrationState {
  lastSuccessAtMs: number | undefined;
  lastError: string | undefined;
}

/**
 * Reports which integrations are failing, since when, and which alerts are undelivered. Failures
 * and alerts are read from the live groups, so they survive a restart and resolved alerts are never listed.
 */
export class ReceiverHealth {
  readonly #hash: AlertHash;
  readonly #states = new Map<string, IntegrationState>();

  constructor(hash: AlertHash) {
    this.#hash = hash;
  }

  record({ route }: Flush, { integrations }: FlushReport): void {
    for (const outcome of integrations) {
      const state = this.#stateOf(
        nameOf({ receiver: route.receiver, name: outcome.integration, index: outcome.index }),
      );
      if (outcome.kind === 'sent') state.lastSuccessAtMs = outcome.finishedAtMs;
      // A cancellation by shutdown or reload says nothing about the integration.
      if (outcome.kind !== 'failed' || outcome.failure === 'contextCanceled') continue;
      // A notification that only waited must not hide the error that paused its destination.
      if (outcome.attempts > 0) state.lastError = outcome.message;
    }
  }

  /** The health of every integration that a route uses, in configuration order. */
  *at(nowMs: number, source: HealthSource): Steps<readonly IntegrationHealth[]> {
    const integrations = [...source.integrations.values()].flat();
    const found = new Map<Integration, GroupFailure[]>(integrations.map((each) => [each, []]));
    for (const each of [...source.dispatcher.liveGroups()]) {
      for (const [integration, failure] of this.#failuresOf(each, nowMs, source))
        found.get(integration)?.push(failure);
      yield;
    }
    return integrations.map((integration) => {
      const state = this.#states.get(nameOf(integration));
      const failures = found.get(integration) ?? [];
      const isReportable = failures.some((failure) => failure.isReportable);
      return {
        integration,
        failingSinceMs: isReportable
          ? Math.min(...failures.map(({ sinceMs }) => sinceMs))
          : undefined,
        lastSuccessAtMs: state?.lastSuccessAtMs,
        lastError:
          state?.lastError ?? failures.find(({ message }) => message !== undefined)?.message,
        pausedUntilMs: source.pipeline.pausedUntilMs(integration),
        undelivered: new Set(
          isReportable ? failures.flatMap(({ undelivered }) => undelivered) : [],
        ),
      };
    });
  }

  /**
   * The integrations that failed the group's last flush, or for which a long flush is still
   * pending.
   */
  *#failuresOf(
    { group, flushingSinceMs }: LiveGroup,
    nowMs: number,
    { dispatcher, integrations, preview }: HealthSource,
  ): IterableIterator<readonly [Integration, GroupFailure]> {
    const isLong = flushingSinceMs !== undefined && nowMs - flushingSinceMs >= REPORT_AFTER_MS;
    const failureAt = ({ name, index }: Integration): FlushFailure | undefined =>
      failureOf(group.failures, name, index);
    const affected = (integrations.get(group.route.options.receiver) ?? []).filter(
      (integration) => isLong || failureAt(integration) !== undefined,
    );
    if (affected.length === 0) return;
    const next = preview(dispatcher.flushNow(group), nowMs);
    // Alerts that are muted by now would not be sent anyway.
    if (next.alerts.length === 0) return;
    for (const integration of affected) {
      const decision = next.integrations.find((each) => each.integration === integration);
      const { reason = 'none', last, failing } = decision ?? {};
      if (!shouldNotify(reason)) continue;
      // With min_interval, a long flush is no sign of a failure.
      if (integration.hasMinInterval && (failing ?? failureAt(integration)) === undefined) continue;
      const {
        sinceMs = flushingSinceMs ?? nowMs,
        flushes = 0,
        message,
        isPermanent = false,
      } = failureAt(integration) ?? {};
      yield [
        integration,
        {
          sinceMs,
          message,
          isReportable:
            isPermanent ||
            isLong ||
            flushes >= REPORT_AFTER_FLUSHES ||
            nowMs - sinceMs >= REPORT_AFTER_MS,
          undelivered: next.alerts
            .filter(({ status }) => status === 'firing')
            .map(({ alert }) => alert.labels)
            .filter((labels) => last === undefined || !hasHash(last.firing, this.#hash(labels))),
        },
      ];
    }
  }

  #stateOf(name: string): IntegrationState {
    let state = this.#states.get(name);
    if (state === undefined) {
      state = { lastSuccessAtMs: undefined, lastError: undefined };
      this.#states.set(name, state);
    }
    return state;
  }
}
