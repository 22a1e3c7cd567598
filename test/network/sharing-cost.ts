// Measures the CPU, memory and peer traffic of replicas that receive an alert storm and then its resends.
//
//     npm run bench:sharing                     # as root, on Linux; five minutes for each of eight cases
//     npm run bench:sharing -- --alerts=50000 --replicas=3 --feed=all tocsin /path/to/another/tocsin
//
// The sender uses the batch size and timing of Prometheus. No notification is sent.
import { Agent } from 'node:http';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { BATCH } from '../bench/alerts.ts';
import { httpRequest } from '../support/http.ts';
import type { ServerProgram } from '../support/servers.ts';
import { ALERT_NAME, volumeLabels } from './alerts.ts';
import { insideNetwork, programNamed } from './inside.ts';
import { NetworkLab } from './lab.ts';
import { GOSSIP, LabCluster } from './replicas.ts';
import { markdownTable } from './table.ts';

const RESEND_INTERVAL_MS = 60_000;
/** An alert lives for this many intervals, so a replica that misses the resends renews each alert once. */
const RESENDS = 4;
const ALERTS_PER_RULE = 250;
const MB = 1e6;
const CONFIG = `
route: { receiver: none, group_by: [alertname], group_wait: 1h }
receivers: [{ name: none }]
`;

const FIGURES = {
  stormCpu: 'Storm: CPU per replica (ms)',
  resendCpu: 'Resends: CPU per replica (ms per minute)',
  memory: 'Resident memory per replica, mean after each minute (MB)',
  peakMemory: 'Resident memory per replica, peak (MB)',
  stormTraffic: 'Storm: peer traffic of the cluster (kB)',
  resendTraffic: 'Resends: peer traffic of the cluster (kB per minute)',
  firing: 'Firing alerts per replica at the end',
} as const;
type Figures = Record<keyof typeof FIGURES, number>;

interface Case {
  readonly program: ServerProgram;
  readonly alerts: number;
  readonly replicas: number;
  /** Which replicas receive the alerts: `all` or `one`. */
  readonly feed: string;
}

/** The cost of one minute. CPU and memory are means over the replicas. */
interface Sample {
  readonly cpuMs: number;
  readonly residentBytes: number;
  readonly trafficBytes: number;
}

/** Posts the same alerts repeatedly, as Prometheus does. */
class Sender {
  readonly #urls: readonly string[];
  readonly #count: number;
  readonly #agent = new Agent({ keepAlive: true });
  /** The time of each rule's first evaluation. */
  readonly #startsAt: string[] = [];

  constructor(urls: readonly string[], count: number) {
    this.#urls = urls;
    this.#count = count;
  }

  async postAll(): Promise<void> {
    for (let at = 0; at < this.#count; at += BATCH) {
      const endsAt = new Date(Date.now() + RESENDS * RESEND_INTERVAL_MS).toISOString();
      const length = Math.min(BATCH, this.#count - at);
      const body = JSON.stringify(Array.from({ length }, (_, i) => this.#alert(at + i, endsAt)));
      await Promise.all(this.#urls.map((url) => this.#post(url, body)));
    }
  }

  #alert(n: number, endsAt: string): object {
    const rule = Math.floor(n / ALERTS_PER_RULE);
    return {
      labels: { alertname: `${ALERT_NAME}${rule}`, severity: 'critical', ...volumeLabels(n) },
      annotations: { summary: `卷 ${n} 即将写满`, runbook_url: 'https://runbooks.example/volumes' },
      startsAt: (this.#startsAt[rule] ??= new Date().toISOString()),
      endsAt,
      generatorURL: `http://prometheus.example:9090/graph?g0.expr=volume_full_${rule}`,
    };
  }

  async #post(url: string, body: string): Promise<void> {
    const { status, text } = await httpRequest(`${url}/api/v2/alerts`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body,
      agent: this.#agent,
      timeoutMs: RESEND_INTERVAL_MS,
    });
    if (status !== 200) throw new Error(`failed to post alerts: ${status} ${text}`);
  }
}

async function sampleMinute(
  lab: NetworkLab,
  replicas: LabCluster,
  sender: Sender,
): Promise<Sample> {
  const trafficBytes = async (): Promise<number> => {
    const { udp, tcp } = await lab.traffic(GOSSIP);
    return udp.bytes + tcp.bytes;
  };
  const [cpuBefore, trafficBefore] = [replicas.cpuSeconds(), await trafficBytes()];
  await Promise.all([sender.postAll(), wait(RESEND_INTERVAL_MS)]);
  return {
    cpuMs: (1000 * (replicas.cpuSeconds() - cpuBefore)) / lab.count,
    residentBytes: replicas.residentBytes('VmRSS') / lab.count,
    trafficBytes: (await trafficBytes()) - trafficBefore,
  };
}

function mean(samples: readonly Sample[], field: keyof Sample): number {
  return samples.reduce((sum, sample) => sum + sample[field], 0) / samples.length;
}

async function measure({ program, alerts, replicas: count, feed }: Case): Promise<Figures> {
  const lab = new NetworkLab(count);
  try {
    await using replicas = new LabCluster(lab, CONFIG);
    await replicas.startAll(program);
    const urls = (feed === 'all' ? lab.hosts() : [1]).map((host) => replicas.url(host));
    const sender = new Sender(urls, alerts);
    const storm = await sampleMinute(lab, replicas, sender);
    const resends: Sample[] = [];
    for (let i = 0; i < RESENDS; i++) resends.push(await sampleMinute(lab, replicas, sender));
    return {
      stormCpu: storm.cpuMs,
      resendCpu: mean(resends, 'cpuMs'),
      memory: mean([storm, ...resends], 'residentBytes') / MB,
      peakMemory: replicas.residentBytes('VmHWM') / count / MB,
      stormTraffic: storm.trafficBytes / 1000,
      resendTraffic: mean(resends, 'trafficBytes') / 1000,
      firing: (await replicas.metric('alertmanager_alerts')) / count,
    };
  } finally {
    lab.close();
  }
}

function parseCases(): Case[] {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      alerts: { type: 'string', multiple: true, default: ['5000', '50000'] },
      replicas: { type: 'string', multiple: true, default: ['3', '7'] },
      feed: { type: 'string', multiple: true, default: ['all', 'one'] },
    },
  });
  const programs = (positionals.length > 0 ? positionals : ['tocsin']).map(programNamed);
  const cases: Case[] = [];
  for (const alerts of values.alerts.map(Number))
    for (const replicas of values.replicas.map(Number))
      for (const feed of values.feed)
        for (const program of programs) cases.push({ program, alerts, replicas, feed });
  return cases;
}

await insideNetwork(async () => {
  const columns = new Map<string, Figures>();
  for (const each of parseCases()) {
    const name = `${each.program.name}, ${each.alerts} alerts, ${each.feed} of ${each.replicas}`;
    columns.set(name, await measure(each));
    console.log(`\n${markdownTable(FIGURES, columns)}`);
  }
  return 0;
});
