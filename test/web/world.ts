import { getJson, postJson } from '../support/http.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

type Texts = Readonly<Record<string, string>>;

/** An alert as Prometheus would post it. */
export interface PostedAlert {
  readonly labels: Texts;
  readonly annotations?: Texts;
  readonly startsAt?: string;
  readonly endsAt?: string;
  readonly generatorURL?: string;
}

/** Optional overrides. */
export interface WorldOptions {
  readonly config?: (sink: WebhookSink) => string;
  readonly flags?: readonly string[];
  /** The route prefix set by the flags. */
  readonly prefix?: string;
  readonly port?: number;
  readonly readyMs?: number;
}

/**
 * A Tocsin with a webhook and everything that the web UI can show: routes, inhibition and an always-muting interval.
 */
export class World {
  readonly server: Server;
  readonly sink: WebhookSink;

  private constructor(server: Server, sink: WebhookSink) {
    this.server = server;
    this.sink = sink;
  }

  static async start(options: WorldOptions = {}): Promise<World> {
    const { config = configOf, ...serverOptions } = options;
    const sink = await WebhookSink.start();
    const program = tocsinProgram();
    const server = await startServer({ program, config: config(sink), ...serverOptions });
    return new World(server, sink);
  }

  /** The URL of a page, such as `#/alerts`. */
  at(hash: string): string {
    return `${this.server.url}/${hash}`;
  }

  async post(alerts: readonly PostedAlert[]): Promise<void> {
    const { url, program } = this.server;
    const { status, text } = await postJson(`${url}/api/v2/alerts`, alerts).catch(
      async (cause: unknown) => {
        const { code, signal } = await program.stop();
        throw new Error(`no response; exit status ${code ?? signal}\n${program.output}`, { cause });
      },
    );
    if (status !== 200) throw new Error(`the alerts were refused: ${status} ${text}`);
  }

  /** Creates a silence and returns its ID. */
  async silence(
    matchers: Texts,
    {
      hours = 2,
      startsInHours = 0,
      comment = 'storage is being replaced',
      createdBy = 'ada',
      annotations = {},
    } = {},
  ): Promise<string> {
    const start = Date.now() + startsInHours * 3_600_000;
    const { status, text } = await postJson(`${this.server.url}/api/v2/silences`, {
      matchers: Object.entries(matchers).map(([name, value]) => ({
        name,
        value,
        isRegex: false,
        isEqual: true,
      })),
      startsAt: new Date(start).toISOString(),
      endsAt: new Date(start + hours * 3_600_000).toISOString(),
      comment,
      createdBy,
      annotations,
    });
    if (status !== 200) throw new Error(`the silence was refused: ${status} ${text}`);
    return (JSON.parse(text) as { silenceID: string }).silenceID;
  }

  /** Acknowledges all alerts of a name. */
  async acknowledge(
    alertname: string,
    { by = 'ada', comment = '' }: { readonly by?: string; readonly comment?: string } = {},
  ): Promise<void> {
    const filter = encodeURIComponent(`alertname="${alertname}"`);
    const found = await getJson(`${this.server.url}/api/v2/alerts?filter=${filter}`);
    const alerts = (found as readonly { readonly fingerprint: string }[]).map(
      ({ fingerprint }) => fingerprint,
    );
    const url = `${this.server.url}/api/ext/v1/acknowledgements`;
    const { status, text } = await postJson(url, { alerts, by, comment });
    if (status !== 201) throw new Error(`the acknowledgement was refused: ${status} ${text}`);
  }

  async stop(): Promise<void> {
    await this.server.stop();
    await this.sink.close();
  }
}

export function configOf(sink: WebhookSink): string {
  // A spec can take longer than the default `resolve_timeout` on a busy host.
  return `global: { resolve_timeout: 1h }
route:
  receiver: team
  group_by: [alertname, cluster]
  group_wait: 1s
  group_interval: 5s
  repeat_interval: 1h
  routes:
    - matchers: ['severity="critical"']
      receiver: on-call
      routes:
        - matchers: ['service=~"db|cache"']
          receiver: database
          repeat_interval: 2h
    - matchers: ['team="night"']
      receiver: team
      mute_time_intervals: [always]
time_intervals:
  - name: always
    time_intervals: [{times: [{start_time: '00:00', end_time: '24:00'}]}]
inhibit_rules:
  - source_matchers: ['alertname="ClusterDown"']
    target_matchers: ['severity="warning"']
    equal: [cluster]
receivers:
  - name: team
    webhook_configs: [{url: "${sink.url('/team')}"}]
  - name: on-call
    webhook_configs: [{url: "${sink.url('/on-call')}"}]
  - name: database
    webhook_configs: [{url: "${sink.url('/database')}"}]
`;
}

/** A few alerts of every state. */
export const SOME_ALERTS: readonly PostedAlert[] = [
  ...['web-1', 'web-2', 'web-3'].map((instance) => ({
    labels: { alertname: 'InstanceDown', cluster: 'eu', instance, severity: 'critical' },
    annotations: {
      summary: `${instance} does not answer`,
      runbook: 'See https://runbooks.example/down for what to do.',
    },
    generatorURL: 'http://prometheus.example/graph?g0.expr=up',
  })),
  {
    labels: {
      alertname: 'DiskFull',
      cluster: 'us',
      instance: 'db-1',
      severity: 'critical',
      service: 'db',
    },
    annotations: { summary: 'db-1 has 1 % of its disk left' },
  },
  {
    labels: { alertname: 'ClusterDown', cluster: 'asia', severity: 'critical' },
    annotations: { summary: 'the whole cluster is away' },
  },
  {
    labels: { alertname: 'HighLatency', cluster: 'asia', instance: 'web-9', severity: 'warning' },
    annotations: { summary: 'slow' },
  },
  {
    labels: { alertname: 'BackupLate', cluster: 'eu', severity: 'info', team: 'night' },
    annotations: { summary: 'the backup of last night is missing' },
  },
];
