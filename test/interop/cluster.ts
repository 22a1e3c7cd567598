import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/eventually.ts';
import { httpRequest } from '../support/http.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { type Kind, Replica, type ReplicaOptions, WAIT_MS, untilTogether } from './replica.ts';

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
export class InteropCluster {
  /** In the order in which they started. */
  readonly replicas: Replica[] = [];
  /** Replicas that were stopped or killed. */
  readonly #gone: Replica[] = [];
  readonly sink: WebhookSink;
  readonly directory: string;
  /** Settings shared by all replicas. */
  flags: readonly string[] = FLAGS;

  private constructor(sink: WebhookSink, directory: string) {
    this.sink = sink;
    this.directory = directory;
  }

  /** Calls `use` with an empty cluster, and stops all replicas afterwards. */
  static async with(use: (cluster: InteropCluster) => Promise<void>): Promise<void> {
    const directory = await mkdtemp(join(tmpdir(), 'tocsin-interop-'));
    const cluster = new InteropCluster(await WebhookSink.start(), directory);
    try {
      await use(cluster);
    } finally {
      await Promise.allSettled(cluster.replicas.map((replica) => replica.stop()));
      await cluster.sink.close();
      await rm(directory, { recursive: true, force: true });
    }
  }

  /** The configuration of every replica. */
  get config(): string {
    return config(this.sink.url());
  }

  /** Starts a replica that joins the running ones. */
  async start(kind: Kind, more: Partial<Omit<ReplicaOptions, 'kind'>> = {}): Promise<Replica> {
    const peers = [...this.replicas];
    const options = { kind, config: this.config, peers, flags: this.flags, ...more };
    const replica = await Replica.start(options);
    this.replicas.push(replica);
    return replica;
  }

  /** A data directory that outlives a replica. */
  storage(name: string): string {
    return join(this.directory, name);
  }

  stop(replica: Replica): Promise<void> {
    this.#forget(replica);
    return replica.stop();
  }

  kill(replica: Replica): Promise<void> {
    this.#forget(replica);
    return replica.kill();
  }

  /** Waits until every replica lists exactly the running members. */
  together(): Promise<void> {
    return untilTogether(this.replicas);
  }

  /** Checks that silences created on each replica, and expired on possibly another, reach all replicas. */
  async exchangeSilences(comment = 'interop'): Promise<void> {
    const ids = await Promise.all(
      this.replicas.map((replica) => replica.silence('team', 'x', comment)),
    );
    await this.allHave('active', ids);
    await Promise.all(
      ids.map(async (id, made) => {
        const other = this.replicas[(made + 1) % this.replicas.length];
        const url = `${other?.server.url ?? ''}/api/v2/silence/${id}`;
        expect((await httpRequest(url, { method: 'DELETE' })).status).toBe(200);
      }),
    );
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
    for (const replica of this.replicas) {
      const what = `${ids.length} silences ${state} at ${replica.kind} ${replica.gossip}`;
      await eventually(
        async () => {
          const seen = await replica.silences(state);
          return ids.every((id) => seen.includes(id));
        },
        what,
        WAIT_MS,
      );
    }
  }

  async post(alertnames: readonly string[], endsAt?: string): Promise<void> {
    const alerts = alertnames.map((alertname) => ({ labels: { alertname }, endsAt }));
    await Promise.all(this.replicas.map((replica) => replica.post(alerts)));
  }

  /** Fires and then resolves these groups, and expects exactly one notification for each change. */
  async notifyOnce(alertnames: readonly string[]): Promise<void> {
    await this.post(alertnames);
    await this.notifiedOnce('firing', alertnames);
    await this.post(alertnames, new Date().toISOString());
    await this.notifiedOnce('resolved', alertnames);
  }

  /** Waits until each group is notified, and then until every replica's peer wait has elapsed. */
  async notifiedOnce(status: string, alertnames: readonly string[]): Promise<void> {
    const notified = (): string[] =>
      this.notified(status).filter((name) => alertnames.includes(name));
    await this.sink.waitUntil(() => new Set(notified()).size === alertnames.length, NOTIFIED_MS);
    await wait(this.turnsMs);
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
    const views = [...this.#gone, ...this.replicas].flatMap(({ kind, server }) => [
      `${kind} ${new URL(server.url).port}:`,
      ...server.program.output.split('\n').filter((line) => CLUES.test(line)),
    ]);
    return [`${status} is not notified once: ${expected.join(', ')}`, ...deliveries, ...views].join(
      '\n',
    );
  }

  /** Time after the first notification by which a duplicate from the last replica would have arrived. */
  get turnsMs(): number {
    return (this.replicas.length - 1) * PEER_TIMEOUT_MS + 2000;
  }

  /** The notified groups, sorted, with one entry per notification. */
  notified(status: string): string[] {
    return this.sink.deliveries
      .filter(({ payload }) => payload.status === status)
      .map(({ payload }) => payload.groupLabels['alertname'] ?? '')
      .sort();
  }

  #forget(replica: Replica): void {
    this.#gone.push(...this.replicas.splice(this.replicas.indexOf(replica), 1));
  }
}
