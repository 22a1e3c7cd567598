import type { Steps } from '../../base/time-slices.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { type Integration, nameOf } from '../../notify/notifier.ts';
import type { Flush, FlushReport } from '../../notify/flush.ts';
import type { NotificationPipeline } from '../../notify/notification-pipeline.ts';
import { type DeliveryProblem, deliveryProblems, type ProblemSource } from './delivery-problems.ts';
import type { Dispatcher } from './dispatcher.ts';

export interface IntegrationHealth {
  readonly integration: Integration;
  /** Undefined unless the integration has been failing long enough to be reported. */
  readonly failingSinceMs: number | undefined;
  readonly lastSuccessAtMs: number | undefined;
  readonly lastError: string | undefined;
  /** When the flush with `lastError` ended. Undefined while there are problems. */
  readonly lastErrorAtMs?: number | undefined;
  /** The earliest retry among its groups. Undefined while one is due or in progress. */
  readonly nextRetryAtMs?: number | undefined;
  /** When a test last succeeded on this replica, if after `failingSinceMs`. Set by `ReceiverMonitor`. */
  readonly testSucceededAtMs?: number | undefined;
  /** Set while a notification waits for a pause that its destination has requested. */
  readonly pausedUntilMs: number | undefined;
  /** When the oldest attempt in progress began, if it has taken unusually long. */
  readonly attemptStartedAtMs?: number | undefined;
  /** When a call was placed whose outcome is overdue. Set by `ReceiverMonitor`. */
  readonly unreportedCallAtMs?: number | undefined;
  /** The firing alerts that were due but not delivered, from the first failed attempt. */
  readonly undelivered: ReadonlySet<LabelSet>;
}

/** Also describes an event webhook that no route uses, which has no running integration. */
export type ReportedHealth = Omit<IntegrationHealth, 'integration'> & {
  readonly integration: Pick<Integration, 'receiver' | 'name' | 'index'>;
};

/** The parts of the active configuration that health is computed from. */
export interface HealthSource extends ProblemSource {
  readonly dispatcher: Pick<Dispatcher, 'liveGroups' | 'flushNow'>;
  readonly integrations: ReadonlyMap<string, readonly Integration[]>;
  readonly pipeline: Pick<NotificationPipeline, 'log' | 'states'>;
}

/** The outcomes of an integration's completed flushes. */
interface IntegrationState {
  readonly lastSuccessAtMs?: number;
  readonly lastError?: string;
  readonly lastErrorAtMs?: number;
  readonly hasSucceededSinceError?: boolean;
}

/**
 * Reports which integrations are failing, since when, and which alerts are undelivered. Failures
 * and alerts are read from the live groups, so they survive a restart and resolved alerts are never listed.
 */
export class ReceiverHealth {
  readonly #states = new Map<string, IntegrationState>();

  record({ route }: Flush, { integrations }: FlushReport, nowMs: number): void {
    for (const outcome of integrations) {
      const { integration: name, index } = outcome;
      const key = nameOf({ receiver: route.receiver, name, index });
      const update = (changes: IntegrationState): void =>
        void this.#states.set(key, { ...this.#states.get(key), ...changes });
      if (outcome.kind === 'sent')
        update({ lastSuccessAtMs: outcome.finishedAtMs, hasSucceededSinceError: true });
      // A cancellation by shutdown or reload says nothing about the integration.
      if (outcome.kind !== 'failed' || outcome.failure === 'contextCanceled') continue;
      // A notification that only waited must not hide the error that paused its destination.
      if (outcome.attempts > 0)
        update({ lastError: outcome.message, lastErrorAtMs: nowMs, hasSucceededSinceError: false });
    }
  }

  /** The health of every integration that a route uses, in configuration order. */
  *at(nowMs: number, source: HealthSource): Steps<readonly IntegrationHealth[]> {
    const integrations = [...source.integrations.values()].flat();
    const found = new Map<Integration, DeliveryProblem[]>(integrations.map((each) => [each, []]));
    const retries = new Map<Integration, number>();
    for (const each of [...source.dispatcher.liveGroups()]) {
      for (const problem of deliveryProblems(each, nowMs, source)) {
        const { integration } = problem;
        found.get(integration)?.push(problem);
        const atMs =
          source.pipeline.states.retryAtMs(integration, each.group.key) ?? each.nextFlushAtMs;
        retries.set(integration, Math.min(atMs, retries.get(integration) ?? Infinity));
      }
      yield;
    }
    return integrations.map((integration) => {
      const state = this.#states.get(nameOf(integration)) ?? {};
      const problems = (found.get(integration) ?? []).sort((a, b) => a.sinceMs - b.sinceMs);
      const isFailing = problems.some(({ isReportable }) => isReportable);
      const retryAtMs = retries.get(integration) ?? nowMs;
      return {
        integration,
        failingSinceMs: isFailing ? problems[0]?.sinceMs : undefined,
        lastSuccessAtMs: state.lastSuccessAtMs,
        lastError: lastErrorOf(problems, state),
        lastErrorAtMs: problems.length === 0 ? state.lastErrorAtMs : undefined,
        nextRetryAtMs: retryAtMs > nowMs ? retryAtMs : undefined,
        pausedUntilMs: source.pipeline.states.pausedUntilMs(integration),
        attemptStartedAtMs: source.pipeline.states.slowest(integration)?.startedAtMs,
        undelivered: new Set(
          problems.flatMap(({ undelivered }) => undelivered.map(({ labels }) => labels)),
        ),
      };
    });
  }
}

/** Selects the error to report. While there are problems, it ignores a past error that a success has followed. */
function lastErrorOf(
  problems: readonly DeliveryProblem[],
  { lastError, hasSucceededSinceError }: IntegrationState,
): string | undefined {
  if (problems.length === 0) return lastError;
  return (
    problems.find(({ isRequestError }) => isRequestError)?.error ??
    (hasSucceededSinceError === true ? undefined : lastError) ??
    problems.find(({ error }) => error !== undefined)?.error
  );
}
