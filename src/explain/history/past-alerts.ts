import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../alerts/alert-store.ts';
import { type Alert, displayedStartOf, isResolvedAt } from '../../alerts/alert.ts';
import { Clock } from '../../base/clock.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { ClusterHistory, type ClusterPage } from '../../history/cluster/cluster-history.ts';
import type { FiringQuery, RecordedFiring } from '../../history/history-store.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { Pairs } from '../../labels/pairs.ts';
import { parseTexts } from '../../labels/pairs-json.ts';
import type { Matcher } from '../../labels/matchers/matcher.ts';
import type { PastAlert } from '../../contract/history.ts';
import { orUnavailable } from './or-unavailable.ts';

/** How many firing periods are searched for resolved alerts. */
const MAX_SEARCHED = 200;

/** A query that matches every firing period. */
export const ANY_FIRING: Omit<FiringQuery, 'limit'> = {
  fromMs: -Infinity,
  toMs: Infinity,
  fingerprint: undefined,
  conditions: [],
  before: undefined,
};

/** Alerts from the history, with their end corrected by the alert store. An undefined `endsMs` means firing. */
@Injectable()
export class PastAlerts {
  readonly #startedAtMs: number;

  constructor(
    private readonly history: ClusterHistory,
    private readonly store: AlertStore,
    private readonly interner: LabelInterner,
    private readonly clock: Clock,
  ) {
    this.#startedAtMs = clock.now();
  }

  /** Latest start first. @throws CodedError `unavailable` */
  async find(query: FiringQuery): Promise<ClusterPage<RecordedFiring, string>> {
    const { rows, ...page } = await orUnavailable(this.history.firings(query));
    const ended = rows.map((row) => ({ ...row, endsMs: this.#endOf(row) }));
    return { ...page, rows: ended };
  }

  /** The most recent state of an alert. @throws CodedError `unavailable` */
  async last(fingerprint: string): Promise<Alert | undefined> {
    const { rows } = await this.find({ ...ANY_FIRING, fingerprint, limit: 1 });
    return rows.map((row) => this.alertOf(row))[0];
  }

  /** Distinct resolved alerts that match, latest start first. @throws CodedError `unavailable` */
  async resolved(matchers: readonly Matcher[], limit: number): Promise<readonly RecordedFiring[]> {
    const conditions = matchers.map(({ operator, name, value }) => ({ operator, name, value }));
    const { rows } = await this.find({ ...ANY_FIRING, conditions, limit: MAX_SEARCHED });
    const seen = new Set<string>();
    const last = rows.filter(({ fingerprint }) => seen.size < seen.add(fingerprint).size);
    return last.filter(({ endsMs }) => endsMs !== undefined).slice(0, limit);
  }

  alertOf({ labels, annotations, url, startsMs, endsMs = startsMs }: RecordedFiring): Alert {
    return {
      labels: this.interner.intern(parseTexts(labels)),
      annotations: Pairs.of(parseTexts(annotations)),
      startsAtMs: startsMs,
      startsAtDetail: undefined,
      endsAtMs: endsMs,
      endsAtDetail: undefined,
      updatedAtMs: endsMs,
      generatorUrl: url,
      timeout: false,
    };
  }

  /**
   * Without a recorded end, an alert is still firing, has timed out, or resolved while Tocsin was down. An alert that
   * is firing here has not ended, even if a replica that stopped receiving it recorded an end.
   */
  #endOf({ labels, startsMs, endsMs }: RecordedFiring): number | undefined {
    const stored = this.store.get(this.interner.intern(parseTexts(labels)));
    const isFiring = stored !== undefined && !isResolvedAt(stored, this.clock.now());
    if (isFiring)
      return endsMs !== undefined && displayedStartOf(stored) >= endsMs ? endsMs : undefined;
    if (endsMs !== undefined || stored !== undefined) return endsMs ?? stored?.endsAtMs;
    return this.history.knowsWhatFires ? Math.max(startsMs, this.#startedAtMs) : undefined;
  }
}

export function pastAlertView(firing: RecordedFiring): PastAlert {
  const { fingerprint, labels, annotations, url, startsMs, endsMs } = firing;
  return {
    fingerprint,
    labels: parseTexts(labels),
    annotations: parseTexts(annotations),
    ...(url === '' ? {} : { generatorURL: url }),
    startsAt: toTimestamp(startsMs),
    ...(endsMs === undefined ? {} : { endsAt: toTimestamp(endsMs) }),
  };
}
