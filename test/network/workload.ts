import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { Prometheus, prometheusProgram } from '../e2e/prometheus.ts';
import { httpRequest, postJson } from '../support/http.ts';
import { ALERT_NAME, volumeLabels } from './alerts.ts';
import { type Ledger, SOURCE } from './ledger.ts';

const WAVES = 4;
const WAVE_INTERVAL_MS = 10_000;
/** Longer than the lifetime of an alert that is not resent: four times the resend delay. */
export const FIRING_MS = 100_000;
const RESEND_DELAY = '20s';
const SOURCE_CONNECTIONS = 8;
const SOURCE_ATTEMPTS = 60;
const SOURCE_RETRY_MS = 1000;

export const EXTENSIONS = `sources: [{ name: ${SOURCE}, kind: json, service: zabbix }]`;

const RULES = `
groups:
  - name: storage
    rules:
      - alert: ${ALERT_NAME}
        expr: volume_full == 1
        labels: { severity: critical }
        annotations: { summary: '卷 {{ $labels.volume }} 即将写满' }
`;

export interface WorkloadOptions {
  readonly groups: number;
  /** The base URLs that receive every alert. */
  readonly urls: readonly string[];
  /** Alertmanager has no sources, so it gets their alerts through API v2. */
  readonly sourceApi: 'source' | 'v2';
  readonly ledger: Ledger;
}

/**
 * The senders. Each group has an alert from Prometheus, and every second group has another from Zabbix, which posts a
 * problem and its recovery once each. The groups fire in waves and resolve in waves.
 */
export class Workload {
  readonly #options: WorkloadOptions;
  readonly #firing = new Set<number>();
  readonly #exporter: Server = createServer((_, response) => response.end(this.#metrics()));
  #prometheus: Prometheus | undefined;
  #failedSourceRequests = 0;

  constructor(options: WorkloadOptions) {
    this.#options = options;
  }

  get failedSourceRequests(): number {
    return this.#failedSourceRequests;
  }

  async start(): Promise<void> {
    const command = prometheusProgram();
    if (command === undefined) throw new Error('Prometheus is not installed');
    await new Promise<void>((resolve) => this.#exporter.listen(0, '127.0.0.1', resolve));
    this.#prometheus = await Prometheus.start(command, this.#config(), RULES, RESEND_DELAY);
    await this.#prometheus.untilValue('up', '1', 60_000);
  }

  /** Resolves when the last alert has ended. */
  async run(): Promise<void> {
    const size = Math.ceil(this.#options.groups / WAVES);
    const all = Array.from({ length: this.#options.groups }, (_, group) => group);
    await Promise.all(
      Array.from({ length: WAVES }, async (_, wave) => {
        const groups = all.slice(wave * size, (wave + 1) * size);
        await wait(wave * WAVE_INTERVAL_MS);
        await Promise.all([this.#change(groups, 'firing'), wait(FIRING_MS)]);
        await this.#change(groups, 'resolved');
      }),
    );
  }

  /** How many alerts Prometheus has failed to send. It does not retry them before the next resend. */
  async droppedAlerts(): Promise<number> {
    const { text } = await httpRequest(`${this.#prometheus?.url ?? ''}/metrics`);
    return Number(/^prometheus_notifications_dropped_total (\S+)$/m.exec(text)?.[1]);
  }

  async stop(): Promise<void> {
    await this.#prometheus?.stop();
    this.#exporter.close();
    this.#exporter.closeAllConnections();
  }

  async #change(groups: readonly number[], status: 'firing' | 'resolved'): Promise<void> {
    const { ledger } = this.#options;
    for (const group of groups) {
      if (status === 'firing') this.#firing.add(group);
      else this.#firing.delete(group);
      ledger.sent(volumeLabels(group), status);
    }
    const queue = groups.filter((group) => group % 2 === 0).values();
    await Promise.all(
      Array.from({ length: SOURCE_CONNECTIONS }, async () => {
        for (const group of queue) {
          ledger.sent({ ...volumeLabels(group), source: SOURCE }, status);
          await this.#postUntilAccepted(group, status === 'firing');
        }
      }),
    );
  }

  /** Like Zabbix, retries only a request that failed. */
  async #postUntilAccepted(group: number, isFiring: boolean): Promise<void> {
    const { urls, sourceApi } = this.#options;
    const [path, body] =
      sourceApi === 'source'
        ? [`/api/ext/v1/sources/${SOURCE}`, zabbixEvent(group, isFiring)]
        : ['/api/v2/alerts', [postableAlert(group, isFiring)]];
    for (let attempt = 0; attempt < SOURCE_ATTEMPTS; attempt++) {
      const results = await Promise.allSettled(urls.map((url) => postJson(url + path, body)));
      if (results.some((each) => each.status === 'fulfilled' && each.value.status === 200)) return;
      this.#failedSourceRequests++;
      await wait(SOURCE_RETRY_MS);
    }
    throw new Error(`the source's alert of group ${group} was rejected ${SOURCE_ATTEMPTS} times`);
  }

  #metrics(): string {
    return Array.from(this.#firing, (group) => {
      const pairs = Object.entries(volumeLabels(group)).map(([name, text]) => `${name}="${text}"`);
      return `volume_full{${pairs.join(',')}} 1\n`;
    }).join('');
  }

  #config(): string {
    const targets = this.#options.urls.map((url) => new URL(url).host);
    return `
global: { scrape_interval: 5s, evaluation_interval: 7s }
rule_files: [rules.yml]
alerting: { alertmanagers: [{ static_configs: [{ targets: ${JSON.stringify(targets)} }] }] }
scrape_configs:
  - job_name: volumes
    honor_labels: true
    static_configs: [{ targets: ['127.0.0.1:${(this.#exporter.address() as AddressInfo).port}'] }]
`;
  }
}

function zabbixEvent(group: number, isFiring: boolean): object {
  const tags = Object.entries(volumeLabels(group)).map(([tag, value]) => ({ tag, value }));
  return {
    event_id: String(group + 1),
    event_value: isFiring ? '1' : '0',
    event_name: '磁盘写入延迟过高',
    event_nseverity: '4',
    event_tags: JSON.stringify(tags),
  };
}

function postableAlert(group: number, isFiring: boolean): object {
  return {
    labels: { alertname: '磁盘写入延迟过高', source: SOURCE, ...volumeLabels(group) },
    endsAt: new Date(Date.now() + (isFiring ? 3_600_000 : 0)).toISOString(),
  };
}
