// The alerts of a large outage, sent as Prometheus sends them. Times are seconds since the start of the storm.
import { Agent } from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import type { Ledger } from '../network/ledger.ts';
import { httpRequest } from '../support/http.ts';
import { type BenchAlert, PROMETHEUS_LIFETIME_MS } from './alerts.ts';

/** Two flushes after the last change. */
const STORM_SECONDS = 320;
const WAVES = 12;
const WAVE_INTERVAL_SECONDS = 5;
/** Prometheus resends at the first evaluation after a minute, and evaluates every 15 seconds here. */
const RESEND_SECONDS = 75;
/** The defaults of Prometheus's notifier. */
const NOTIFIER = { capacity: 10_000, batchSize: 256, timeoutMs: 10_000 };

/** One period in which an alert fires. */
export interface Episode {
  readonly labels: BenchAlert['labels'];
  /** Counts the alert's episodes from 1. */
  readonly number: number;
  /** Whether it starts a group, and so is due after `group_wait`. */
  readonly startsGroup: boolean;
  readonly startSeconds: number;
  readonly endSeconds: number;
  /** When the alert's next episode starts. */
  readonly nextSeconds: number;
}

/**
 * Half of the groups fire in the first minute and resolve while the others fire. A third of the former fire again. Of the
 * latter, a third resolve, and a third get another alert.
 */
export function stormEpisodes(groups: number): Episode[] {
  return Array.from({ length: groups }, (_, group) => groupEpisodes(group)).flat();
}

function groupEpisodes(group: number): Episode[] {
  const pair = Math.floor(group / 2);
  const offsetSeconds = (pair % WAVES) * WAVE_INTERVAL_SECONDS;
  const variant = Math.floor(pair / WAVES) % 3;
  const alert = (pod: string, ...periods: readonly (readonly [number, number])[]): Episode[] =>
    periods.map(([startSeconds, endSeconds], i) => ({
      labels: labelsOf(group, pod),
      number: i + 1,
      startsGroup: pod === 'a',
      startSeconds: offsetSeconds + startSeconds,
      endSeconds: offsetSeconds + endSeconds,
      nextSeconds: offsetSeconds + (periods[i + 1]?.[0] ?? Infinity),
    }));
  if (group % 2 === 0) {
    const first = variant === 0 ? alert('a', [0, 45], [105, Infinity]) : alert('a', [0, 45]);
    return [...first, ...alert('b', [15, 45])];
  }
  const endSeconds = variant === 0 ? 135 : Infinity;
  return [
    ...alert('a', [60, endSeconds]),
    ...alert('b', [75, endSeconds]),
    ...(variant === 1 ? alert('c', [105, Infinity]) : []),
  ];
}

/** The ledger identifies a group by `volume`, and its alerts by `source`. */
function labelsOf(group: number, pod: string): Episode['labels'] {
  return {
    alertname: 'MountFailed',
    volume: `storage-${group}`,
    source: `service-${group}-7d9f8b6c5-${pod}`,
    namespace: 'shop',
    job: 'kube-state-metrics',
    severity: 'critical',
    prometheus: 'monitoring/k8s',
  };
}

/** Sends every alert to every port. Resolves with the number of alerts that were not accepted, summed over the ports. */
export async function sendStorm(
  episodes: readonly Episode[],
  ports: readonly number[],
  ledger: Ledger,
): Promise<number> {
  const queues = ports.map((port) => new SendQueue(port));
  const startMs = Date.now();
  for (let seconds = 0; seconds < STORM_SECONDS; seconds++) {
    const due = episodes.filter((each) => isDue(each, seconds));
    for (const { labels, number, startSeconds, endSeconds } of due) {
      if (seconds === startSeconds) ledger.sent(labels, 'firing', number);
      if (seconds === endSeconds) ledger.sent(labels, 'resolved', number);
    }
    const alerts = due.map((each) => alertOf(each, startMs, seconds));
    for (const queue of queues) queue.add(alerts);
    await wait(Math.max(0, startMs + (seconds + 1) * 1000 - Date.now()));
  }
  const dropped = await Promise.all(queues.map((each) => each.close()));
  return dropped.reduce((sum, count) => sum + count, 0);
}

function isDue({ startSeconds, endSeconds, nextSeconds }: Episode, seconds: number): boolean {
  if (seconds < startSeconds || seconds >= nextSeconds) return false;
  return (seconds - (seconds < endSeconds ? startSeconds : endSeconds)) % RESEND_SECONDS === 0;
}

function alertOf(episode: Episode, startMs: number, seconds: number): BenchAlert {
  const { labels, number, startSeconds, endSeconds } = episode;
  const endMs = seconds < endSeconds ? seconds * 1000 + PROMETHEUS_LIFETIME_MS : endSeconds * 1000;
  return {
    labels,
    annotations: {
      episode: String(number),
      summary: 'A pod cannot mount its volume.',
      runbook_url: 'https://runbooks.example/mount-failed',
    },
    startsAt: new Date(startMs + startSeconds * 1000).toISOString(),
    endsAt: new Date(startMs + endMs).toISOString(),
    generatorURL: 'http://prometheus.example:9090/graph?g0.expr=volume_mounted+%3D%3D+0&g0.tab=1',
  };
}

/** Prometheus's queue for one target: one request at a time, without retries. An overflow drops the oldest alerts. */
export class SendQueue {
  readonly #url: string;
  readonly #agent = new Agent({ keepAlive: true });
  #queued: BenchAlert[] = [];
  #drained = Promise.resolve();
  #dropped = 0;

  constructor(port: number) {
    this.#url = `http://127.0.0.1:${port}/api/v2/alerts`;
  }

  add(alerts: readonly BenchAlert[]): void {
    const all = [...this.#queued, ...alerts];
    this.#queued = all.slice(-NOTIFIER.capacity);
    this.#dropped += all.length - this.#queued.length;
    this.#drained = this.#drained.then(() => this.#drain());
  }

  /** Waits for the request in flight. Resolves with the number of alerts that were dropped by a failure or an overflow. */
  async close(): Promise<number> {
    this.#queued = [];
    await this.#drained;
    this.#agent.destroy();
    return this.#dropped;
  }

  async #drain(): Promise<void> {
    while (this.#queued.length > 0) {
      const batch = this.#queued.splice(0, NOTIFIER.batchSize);
      const response = await httpRequest(this.#url, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify(batch),
        agent: this.#agent,
        timeoutMs: NOTIFIER.timeoutMs,
      }).catch(() => undefined);
      if (response?.status !== 200) this.#dropped += batch.length;
    }
  }
}
