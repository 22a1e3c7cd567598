import type { Clock } from '../../base/clock.ts';
import { type FlushedAlert, type Integration, nameOf } from '../notifier.ts';
import type { Subject } from '../pending-notification.ts';

/** An attempt is reported as slow after this long. Reporting shorter ones would make the views flicker. */
const SLOW_AFTER_MS = 3000;

/** An attempt that is waiting for the response of its service. */
export interface AttemptInProgress {
  readonly alerts: readonly FlushedAlert[];
  /** Wall-clock milliseconds. */
  readonly startedAtMs: number;
  readonly monotonicMs: number;
}

/** Tracks the attempts of this replica that have not ended, because the history has only those that have. Survives reloads. */
export class AttemptsInProgress {
  readonly #clock: Clock;
  /** By integration name and group key, oldest first. A group has several only after a reload. */
  readonly #attempts = new Map<string, Map<string, readonly AttemptInProgress[]>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The names of the integrations that have an attempt in progress. */
  get integrations(): readonly string[] {
    return [...this.#attempts.keys()];
  }

  /** Tracks an attempt. Returns a function to call when the attempt has ended. */
  begin({ target, flush: { groupKey } }: Subject, alerts: readonly FlushedAlert[]): () => void {
    const clock = this.#clock;
    const attempt = { alerts, startedAtMs: clock.now(), monotonicMs: clock.monotonic() };
    const byGroup = this.#attempts.get(target.name) ?? new Map<string, AttemptInProgress[]>();
    byGroup.set(groupKey, [...(byGroup.get(groupKey) ?? []), attempt]);
    this.#attempts.set(target.name, byGroup);
    return () => {
      const others = byGroup.get(groupKey)?.filter((each) => each !== attempt) ?? [];
      if (others.length > 0) byGroup.set(groupKey, others);
      else byGroup.delete(groupKey);
      if (byGroup.size === 0) this.#attempts.delete(target.name);
    };
  }

  /** The oldest attempt of an integration, or of one of its groups. Undefined unless it has taken unusually long. */
  slowest(integration: Integration, groupKey?: string): AttemptInProgress | undefined {
    const byGroup = this.#attempts.get(nameOf(integration));
    if (byGroup === undefined) return undefined;
    const attempts = groupKey === undefined ? [...byGroup.values()].flat() : byGroup.get(groupKey);
    const oldest = attempts?.reduce((a, b) => (b.monotonicMs < a.monotonicMs ? b : a));
    const isSlow = oldest && this.#clock.monotonic() - oldest.monotonicMs >= SLOW_AFTER_MS;
    return isSlow ? oldest : undefined;
  }
}
