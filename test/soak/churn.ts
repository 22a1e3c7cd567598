import { ALERT_NAME, volumeLabels } from '../network/alerts.ts';
import type { Ledger } from '../network/ledger.ts';

export const GROUPS_PER_SECOND = 4;
/** The alerts of a group start one after another, so that groups are also notified of partial changes. */
const ALERT_OFFSETS_SECONDS = [0, 20, 40];
export const ALERTS_PER_MINUTE = 60 * GROUPS_PER_SECOND * ALERT_OFFSETS_SECONDS.length;

const FIRING_SECONDS = 180;
/** Like Prometheus, the sender repeats an alert every minute, also after it has resolved. */
const SENT_AT_AGES_SECONDS = [0, 60, 120, 180, 240];
/** Prometheus sets the end of a firing alert to four times the resend delay. */
const VALID_SECONDS = 240;

/** The time from the start of a group until its last alert is sent for the last time. */
export const GROUP_SECONDS = Math.max(...ALERT_OFFSETS_SECONDS) + Math.max(...SENT_AT_AGES_SECONDS);

/** A sender whose label sets never recur, so that any state kept per alert or group accumulates. */
export class Churn {
  readonly #ledger: Ledger;
  readonly #startMs: number;
  readonly #seconds: number;

  /** New groups start during the first `seconds` after `startMs`. */
  constructor(ledger: Ledger, startMs: number, seconds: number) {
    this.#ledger = ledger;
    this.#startMs = startMs;
    this.#seconds = seconds;
  }

  /** The alerts to post in this second of the run. Enters their changes in the ledger. */
  due(second: number): object[] {
    return SENT_AT_AGES_SECONDS.flatMap((age) =>
      ALERT_OFFSETS_SECONDS.flatMap((offset) =>
        this.#groupsStartingAt(second - age - offset).map((group) => {
          const labels = {
            alertname: ALERT_NAME,
            source: `prometheus-shard-${offset}`,
            ...volumeLabels(group),
          };
          if (age === 0) this.#ledger.sent(labels, 'firing');
          if (age === FIRING_SECONDS) this.#ledger.sent(labels, 'resolved');
          return this.#alert(labels, second - age, age);
        }),
      ),
    );
  }

  #groupsStartingAt(second: number): number[] {
    if (second < 0 || second >= this.#seconds) return [];
    return Array.from({ length: GROUPS_PER_SECOND }, (_, i) => second * GROUPS_PER_SECOND + i);
  }

  #alert(labels: Readonly<Record<string, string>>, startSecond: number, age: number): object {
    const timestamp = (seconds: number): string =>
      new Date(this.#startMs + (startSecond + seconds) * 1000).toISOString();
    return {
      labels,
      annotations: { summary: `卷 ${labels['volume'] ?? ''} 即将写满，已持续 ${age} 秒` },
      startsAt: timestamp(0),
      endsAt: timestamp(age < FIRING_SECONDS ? age + VALID_SECONDS : FIRING_SECONDS),
      generatorURL: 'http://prometheus.monitoring.svc:9090/graph?g0.expr=volume_full+%3D%3D+1',
    };
  }
}
