import { randomUUID } from 'node:crypto';
import { DAY_MS, HOUR_MS } from '../../src/base/duration.ts';
import type { AcceleratedServer, Configuration } from './accelerated-server.ts';

/** At a rate of 1. The replacements, with repeats and mass resolutions, make about 5,000 notifications a day. */
const FIRING_ALERTS = 500;
const REPLACEMENTS_PER_DAY = 4500;
const TEAMS = 25;
const ALERT_NAMES = [
  'KubePodCrashLooping',
  'CPUThrottlingHigh',
  'KubeContainerWaiting',
  '磁盘空间不足',
];
/** Every tenth alert is grouped by its pod, so that group keys change too. */
const GROUPED_BY_POD = 10;
/** Routes that reloads have inserted. The oldest is removed, so that the configuration stays level. */
const INSERTED_ROUTES = 3;
const SILENCED_HOSTS = 20;
const STORM_BATCH = 500;
const SOURCE_ALERTS = 5;
export const SOURCE = 'grafana';

interface PodAlert {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly generatorURL: string;
  readonly startsAt: string;
}

/** The default intervals, one route for each team, and before them those of the latest reloads. */
export function configuration(receiverUrl: string, reloads = 0): Configuration {
  const inserted = Array.from({ length: INSERTED_ROUTES }, (_, i) => ({
    matchers: [`service="new-${reloads - i}"`],
  }));
  const teams = Array.from({ length: TEAMS }, (_, i) => ({ matchers: [`namespace="team-${i}"`] }));
  const byPod = { matchers: ['grouping="pod"'], group_by: ['alertname', 'pod'] };
  // Moves the routes of the teams with every reload.
  const routes = [byPod, ...inserted.slice(reloads % INSERTED_ROUTES), ...teams];
  return {
    main: {
      route: { receiver: 'team', group_by: ['alertname', 'namespace'], routes },
      receivers: [{ name: 'team', webhook_configs: [{ url: receiverUrl }] }],
    },
    extensions: { acknowledge: { link_key_file: 'link.key' } },
  };
}

/** What Prometheus and people send to a server of the usual size. */
export class Workload {
  readonly #server: AcceleratedServer;
  readonly #rate: number;
  readonly #firing: PodAlert[];
  #pods = 0;
  #owedReplacements = 0;
  #hosts = 0;
  #sourceAlerts: readonly object[] = [];

  constructor(server: AcceleratedServer, rate: number) {
    this.#server = server;
    this.#rate = rate;
    this.#firing = Array.from({ length: FIRING_ALERTS * rate }, (_, slot) => this.#podAlert(slot));
  }

  /** Replaces the pods that are due after `elapsedMs`, and resends the others. */
  async churn(elapsedMs: number): Promise<void> {
    this.#owedReplacements += (REPLACEMENTS_PER_DAY * this.#rate * elapsedMs) / DAY_MS;
    const count = Math.floor(this.#owedReplacements);
    this.#owedReplacements -= count;
    await this.#replace(count);
  }

  /** As when a node returns: Prometheus gives all these alerts the same end. */
  async resolveMost(): Promise<void> {
    await this.#replace(Math.floor(0.8 * this.#firing.length));
  }

  /** Silences one pod for two hours. */
  async silence(): Promise<void> {
    const { pod = '' } = this.#firing[this.#pods % this.#firing.length]?.labels ?? {};
    await this.#expectOk('/api/v2/silences', silenceOf(this.#server, pod, 'alice', 2 * HOUR_MS));
  }

  /** Silences new hosts for two hours, with the regular expression that Spicerack writes. Returns the silence's ID. */
  async silenceHosts(): Promise<string> {
    const hosts = Array.from({ length: SILENCED_HOSTS }, () => `worker${this.#hosts++}`);
    const value = `^(${hosts.join('|')})(\\..+)?(:[0-9]+)?$`;
    const response = await this.#expectOk('/api/v2/silences', {
      ...silenceOf(this.#server, 'hosts', 'carol', 2 * HOUR_MS),
      matchers: [{ name: 'pod', value, isRegex: true }],
    });
    return (JSON.parse(response) as { silenceID: string }).silenceID;
  }

  /** Resolves the source's alerts, and fires new ones. */
  async churnSource(): Promise<void> {
    const resolved = this.#sourceAlerts.map((alert) => ({ ...alert, status: 'resolved' }));
    this.#sourceAlerts = Array.from({ length: SOURCE_ALERTS }, () => ({
      status: 'firing',
      labels: { alertname: 'HighLatency', instance: `web${this.#hosts++}` },
    }));
    const alerts = [...resolved, ...this.#sourceAlerts];
    await this.#expectOk(`/api/ext/v1/sources/${SOURCE}`, { alerts });
  }

  /** Fires `count` alerts that time out after an hour. */
  async storm(count: number): Promise<void> {
    for (let serial = 0; serial < count; serial += STORM_BATCH)
      await this.#expectOk('/api/v2/alerts', stormAlerts(this.#server, serial, STORM_BATCH));
  }

  /** Acknowledges the alerts of one team. */
  async acknowledge(): Promise<void> {
    const filter = encodeURIComponent(`namespace="team-${this.#pods % TEAMS}"`);
    const found = JSON.parse(await this.#server.get(`/api/v2/alerts?filter=${filter}`)) as {
      fingerprint: string;
    }[];
    const alerts = found.slice(0, 5).map(({ fingerprint }) => fingerprint);
    await this.#expectOk('/api/ext/v1/acknowledgements', { by: 'alice', alerts });
  }

  async #replace(count: number): Promise<void> {
    const changed: (PodAlert & { endsAt?: string })[] = [];
    const [endedAt, endsAt] = [this.#server.time(), this.#server.time(3 * HOUR_MS)];
    for (let i = 0; i < count; i++) {
      // A prime, so that consecutive replacements are in different groups.
      const slot = (this.#pods * 37) % this.#firing.length;
      const next = this.#podAlert(slot);
      const ended = this.#firing.splice(slot, 1, next);
      changed.push(...ended.map((alert) => ({ ...alert, endsAt: endedAt })));
    }
    const alerts = [...changed, ...this.#firing].map((alert) => ({ endsAt, ...alert }));
    await this.#expectOk('/api/v2/alerts', alerts);
  }

  #podAlert(slot: number): PodAlert {
    const alertname = ALERT_NAMES[Math.floor(slot / TEAMS) % ALERT_NAMES.length] ?? '';
    const grouping = slot % GROUPED_BY_POD === 0 ? 'pod' : 'namespace';
    const labels = { alertname, namespace: `team-${slot % TEAMS}`, grouping };
    return podAlert(labels, this.#pods++, this.#server.time());
  }

  async #expectOk(path: string, body: object): Promise<string> {
    const { status, text } = await this.#server.post(path, body);
    if (status >= 300) throw new Error(`POST ${path}: ${status} ${text}`);
    return text;
  }
}

/** An alert of kube-prometheus-stack about a pod that has not existed before. */
export function podAlert(labels: PodAlert['labels'], serial: number, startsAt: string): PodAlert {
  const uid = randomUUID();
  const pod = `worker-${uid.slice(0, 8)}-${serial}`;
  return {
    labels: {
      ...labels,
      pod,
      uid,
      container: 'worker',
      job: 'kube-state-metrics',
      severity: 'warning',
    },
    annotations: {
      summary: 'Pod is crash looping.',
      description: `Pod ${labels['namespace']}/${pod} (worker) is in waiting state (reason: "CrashLoopBackOff").`,
      runbook_url: 'https://runbooks.example.org/runbooks/kubernetes/kubepodcrashlooping',
    },
    generatorURL:
      'http://prometheus.example.org/graph?g0.expr=max_over_time%28kube_pod_container_status_waiting_reason%7Breason%3D%22CrashLoopBackOff%22%7D%5B5m%5D%29+%3E%3D+1&g0.tab=1',
    startsAt,
  };
}

/** New alerts in 100 groups, which time out after an hour. */
export function stormAlerts(server: AcceleratedServer, first: number, count: number): object[] {
  return Array.from({ length: count }, (_, i) => {
    const labels = { alertname: 'Storm', namespace: `storm-${(first + i) % 100}` };
    return { ...podAlert(labels, first + i, server.time()), endsAt: server.time(HOUR_MS) };
  });
}

/** The body of a request that silences one pod. */
export function silenceOf(
  server: AcceleratedServer,
  pod: string,
  createdBy: string,
  durationMs: number,
): object {
  const labels = { job: 'kube-state-metrics', container: 'worker', pod };
  return {
    matchers: Object.entries(labels).map(([name, value]) => ({ name, value, isRegex: false })),
    startsAt: server.time(),
    endsAt: server.time(durationMs),
    createdBy,
    comment: `Deployment of ${pod}`,
  };
}

/** Creates silences as fast as a script can. Returns how many were created before the first rejection. */
export async function runSilenceScript(server: AcceleratedServer, limit: number): Promise<number> {
  const create = async (): Promise<boolean> => {
    const silence = silenceOf(server, `worker-${randomUUID().slice(0, 13)}`, 'deploy', 8 * HOUR_MS);
    return (await server.post('/api/v2/silences', silence)).status === 200;
  };
  let created = 0;
  for (let sent = 0; sent === created && sent < limit; sent += 50)
    created += (await Promise.all(Array.from({ length: 50 }, create))).filter(Boolean).length;
  return created;
}
