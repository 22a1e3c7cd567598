import { Cluster, type ReplicaSettings } from '../support/cluster.ts';
import { eventually } from '../support/eventually.ts';
import type { Replica } from '../support/replica.ts';
import type { ServerProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { untilFlushed, untilGroupsDeleted } from './flushes.ts';
import { type Kind, programOf, WAIT_MS } from './replica.ts';

const config = (url: string): string => `
route: { receiver: hook, group_by: [alertname], group_wait: 1s, group_interval: 10s, repeat_interval: 1h }
receivers: [{ name: hook, webhook_configs: [{ url: '${url}' }] }]
`;
/** The peer timeout: the wait per position in the sending order. Gossip must arrive within it. */
const PEER_TIMEOUT_MS = 3000;
/** Settles in 5 s instead of 10. */
const FLAGS = [
  `--cluster.peer-timeout=${PEER_TIMEOUT_MS}ms`,
  '--cluster.gossip-interval=100ms',
  '--cluster.reconnect-interval=2s',
  '--log.level=debug',
];
const NOTIFIED_MS = 60_000;
/** Matches either program's log lines about flushes, notifications and membership changes. */
const CLUES = /msg="?(flushing|peer (joined|left)|gossip settled|Notify success)|received=Notify/;

/** A loopback cluster of Tocsin and Alertmanager replicas, and the notifications that it sends. */
export class InteropCluster extends Cluster {
  readonly sink: WebhookSink;

  private constructor(sink: WebhookSink) {
    super(config(sink.url()), FLAGS);
    this.sink = sink;
  }

  /** An empty cluster. */
  static async create(): Promise<InteropCluster> {
    return new InteropCluster(await WebhookSink.start());
  }

  /** Calls `use` with an empty cluster, and stops all replicas afterwards. */
  static async with(use: (cluster: InteropCluster) => Promise<void>): Promise<void> {
    await using cluster = await InteropCluster.create();
    await use(cluster);
  }

  override start(
    program: Kind | ServerProgram,
    settings?: Partial<ReplicaSettings>,
  ): Promise<Replica> {
    return super.start(typeof program === 'string' ? programOf(program) : program, settings);
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await super[Symbol.asyncDispose]();
    await this.sink.close();
  }

  /** Checks that silences created on each replica, and expired on possibly another, reach all replicas. */
  async exchangeSilences(comment = 'interop'): Promise<void> {
    const ids = await Promise.all(
      this.replicas.map((replica) => replica.silence('team', 'x', comment)),
    );
    await this.allHave('active', ids);
    for (const [index, id] of ids.entries())
      await this.replicas[(index + 1) % this.replicas.length]?.expire(id);
    await this.allHave('expired', ids);
  }

  /** Creates a silence on the replica at this index. */
  async silenceFrom(position: number): Promise<string> {
    const replica = this.replicas[position];
    if (replica === undefined) throw new Error(`there is no replica ${position}`);
    return replica.silence('team', 'x');
  }

  /** Waits until every replica has these silences in this state. */
  async allHave(state: string, ids: readonly string[]): Promise<void> {
    await eventually(() => this.hasSilences(state, ids), `${state} silences everywhere`, WAIT_MS);
  }

  async post(alertnames: readonly string[], endsAt?: string): Promise<void> {
    await this.postAlerts(alertnames.map((alertname) => ({ labels: { alertname }, endsAt })));
  }

  /** Fires and then resolves these groups, and expects exactly one notification for each change. */
  async notifyOnce(alertnames: readonly string[]): Promise<void> {
    await this.post(alertnames);
    await this.notifiedOnce('firing', alertnames);
    await this.post(alertnames, new Date().toISOString());
    await this.notifiedOnce('resolved', alertnames);
  }

  /** Waits until each group is notified, and then until every replica has finished its own flush. */
  async notifiedOnce(status: string, alertnames: readonly string[]): Promise<void> {
    const notified = (): string[] =>
      this.notified(status).filter((name) => alertnames.includes(name));
    await this.sink.waitUntil(() => new Set(notified()).size === alertnames.length, NOTIFIED_MS);
    if (status === 'firing') {
      for (const name of alertnames) await untilFlushed(this.replicas, name);
    } else {
      const resolved = this.notified('resolved');
      const firing = new Set(this.notified('firing').filter((name) => !resolved.includes(name)));
      await untilGroupsDeleted(this.replicas, firing.size);
    }
    const expected = [...alertnames].sort();
    if (notified().join() !== expected.join()) throw new Error(this.#story(status, expected));
  }

  /** Diagnostics for a duplicate or missing notification: each replica's sends and membership changes. */
  #story(status: string, expected: readonly string[]): string {
    const deliveries = this.sink.deliveries.map(({ atMs, payload }) => {
      const { groupLabels, externalURL } = payload;
      const port = new URL(externalURL).port;
      return `${new Date(atMs).toISOString()} ${payload.status} ${groupLabels['alertname'] ?? ''} by ${port}`;
    });
    const views = this.started.flatMap(({ kind, server }) => [
      `${kind} ${new URL(server.url).port}:`,
      ...server.program.output.split('\n').filter((line) => CLUES.test(line)),
    ]);
    return [`${status} is not notified once: ${expected.join(', ')}`, ...deliveries, ...views].join(
      '\n',
    );
  }

  /** The notified groups, sorted, with one entry per notification. */
  notified(status: string): string[] {
    return this.sink.deliveries
      .filter(({ payload }) => payload.status === status)
      .map(({ payload }) => payload.groupLabels['alertname'] ?? '')
      .sort();
  }
}
