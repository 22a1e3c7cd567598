import { createServer, type Server as HttpServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { getJson, postJson } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { Postgres } from '../support/postgres.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

const SECOND = 1000;
/** Alerts are resent periodically, as by Prometheus. */
const RESEND_MS = 15 * SECOND;
const PAGE = 1000;
const REPLICAS = 3;

/** The size of a trial and the duration of its faults, in milliseconds. */
export interface TrialOptions {
  /** How the replicas share state. */
  readonly by: 'gossip' | 'database';
  readonly groups: number;
  readonly pauseMs: number;
  readonly downtimeMs: number;
  /** Timeout for all notifications to be sent. */
  readonly limitMs: number;
}

/** The outcome of posting one alert to each group during a fault. */
export interface Outcome {
  readonly what: string;
  readonly due: number;
  readonly unsent: number;
  /** Duplicate notifications. */
  readonly superfluous: number;
  /** Time from posting until the slowest group was first notified. */
  readonly slowestMs: number;
}

/** Receives notifications and detects duplicates. */
class Receiver {
  /** The notified rounds, by group. */
  readonly #known = new Map<string, Set<string>>();
  readonly #server: HttpServer;
  superfluous = 0;
  lastNewsMs = 0;

  private constructor(server: HttpServer) {
    this.#server = server;
  }

  static async start(): Promise<Receiver> {
    const server = createServer((request, response) => {
      const chunks: Buffer[] = [];
      request.on('data', (chunk: Buffer) => chunks.push(chunk));
      request.on('end', () => {
        receiver.#hear(Buffer.concat(chunks).toString());
        response.end();
      });
    });
    const receiver = new Receiver(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    return receiver;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/`;
  }

  /** How many groups were notified of a round. */
  count(round: string): number {
    return [...this.#known.values()].filter((rounds) => rounds.has(round)).length;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  #hear(text: string): void {
    const { alerts } = JSON.parse(text) as {
      alerts: readonly { labels: Readonly<Record<string, string>> }[];
    };
    let isNews = false;
    for (const { labels } of alerts) {
      const { alertname = '', round = '' } = labels;
      const known = this.#known.get(alertname) ?? new Set();
      isNews ||= !known.has(round);
      this.#known.set(alertname, known.add(round));
    }
    if (isNews) this.lastNewsMs = Date.now();
    else this.superfluous++;
  }
}

/** Three real replicas. Every group gets a new alert for each injected fault. */
export class Trial {
  readonly #options: TrialOptions;
  readonly #receiver: Receiver;
  readonly #postgres: Postgres | undefined;
  readonly #gossip: readonly number[];
  readonly #directory = mkdtempSync(join(tmpdir(), 'tocsin-trial-'));
  readonly #servers: (Server | undefined)[] = [];
  /** Replicas with a request still in flight. */
  readonly #busy = new Set<Server>();
  readonly #rounds: string[] = [];
  #resending: NodeJS.Timeout | undefined;

  private constructor(
    options: TrialOptions,
    receiver: Receiver,
    postgres: Postgres | undefined,
    gossip: readonly number[],
  ) {
    this.#options = options;
    this.#receiver = receiver;
    this.#postgres = postgres;
    this.#gossip = gossip;
  }

  static async start(options: TrialOptions): Promise<Trial> {
    const ports = await Promise.all(Array.from({ length: REPLICAS }, freePort));
    const postgres = options.by === 'database' ? await Postgres.start() : undefined;
    const trial = new Trial(options, await Receiver.start(), postgres, ports);
    for (let i = 0; i < REPLICAS; i++) await trial.#start(i);
    await trial.#settled();
    trial.#resending = setInterval(() => trial.#send(trial.#rounds), RESEND_MS);
    return trial;
  }

  /** Creates the groups, then injects each fault in turn, or only those whose name contains `wanted`. */
  async *run(wanted = ''): AsyncGenerator<Outcome> {
    const { pauseMs, downtimeMs } = this.#options;
    const nothing = (): Promise<void> => Promise.resolve();
    yield await this.#round('nothing, and the groups are new', nothing);
    if ('nothing'.includes(wanted)) yield await this.#round('nothing', nothing);
    if ('killed'.includes(wanted)) yield await this.#killed();
    if ('paused'.includes(wanted)) yield await this.#paused(pauseMs);
    if (this.#postgres !== undefined && 'database'.includes(wanted))
      yield* this.#databaseRounds(this.#postgres, downtimeMs);
  }

  async #killed(): Promise<Outcome> {
    const outcome = await this.#round('one is killed', async () => {
      const [server] = this.#servers;
      this.#servers[0] = undefined;
      await wait(2 * SECOND);
      server?.program.signal('SIGKILL');
      await server?.stop();
    });
    await this.#start(0);
    await this.#settled();
    return outcome;
  }

  #paused(pauseMs: number): Promise<Outcome> {
    return this.#round(`one is paused for ${pauseMs / SECOND} s`, async () => {
      await wait(2 * SECOND);
      this.#servers[1]?.program.signal('SIGSTOP');
      await wait(pauseMs);
      this.#servers[1]?.program.signal('SIGCONT');
    });
  }

  async *#databaseRounds(postgres: Postgres, downtimeMs: number): AsyncGenerator<Outcome> {
    yield await this.#round(`the database is stopped for ${downtimeMs / SECOND} s`, async () => {
      await postgres.kill();
      await wait(downtimeMs);
      await postgres.resume();
    });
    await postgres.kill();
    await postgres.save();
    await postgres.resume();
    await wait(5 * SECOND);
    yield await this.#round('the database goes back by 10 s', async () => {
      await wait(10 * SECOND);
      await postgres.kill();
      await postgres.restore();
      await postgres.resume();
    });
  }

  async stop(): Promise<void> {
    clearInterval(this.#resending);
    for (const server of this.#servers) server?.program.signal('SIGCONT');
    for (const server of this.#servers) await server?.stop();
    await this.#postgres?.stop();
    this.#receiver.close();
    rmSync(this.#directory, { recursive: true, force: true });
  }

  /** Posts an alert to each group, then injects a fault. */
  async #round(what: string, goWrong: () => Promise<void>): Promise<Outcome> {
    const { groups, limitMs } = this.#options;
    const receiver = this.#receiver;
    const round = String(this.#rounds.length);
    const before = receiver.superfluous;
    const beganMs = Date.now();
    this.#rounds.push(round);
    this.#send([round]);
    await goWrong();
    while (receiver.count(round) < groups && Date.now() < beganMs + limitMs) await wait(100);
    const slowestMs = receiver.lastNewsMs - beganMs;
    // Wait for unexpected duplicates.
    await wait(25 * SECOND);
    const unsent = groups - receiver.count(round);
    return { what, due: groups, unsent, superfluous: receiver.superfluous - before, slowestMs };
  }

  #send(rounds: readonly string[]): void {
    const { groups } = this.#options;
    const alerts = rounds.flatMap((round) =>
      Array.from({ length: groups }, (_, i) => ({ labels: { alertname: `a${i}`, round } })),
    );
    for (const server of this.#servers) {
      if (server === undefined || this.#busy.has(server)) continue;
      this.#busy.add(server);
      void this.#sendTo(server, alerts).finally(() => this.#busy.delete(server));
    }
  }

  async #sendTo({ url }: Server, alerts: readonly unknown[]): Promise<void> {
    for (let at = 0; at < alerts.length; at += PAGE)
      await postJson(`${url}/api/v2/alerts`, alerts.slice(at, at + PAGE)).catch(() => undefined);
  }

  async #start(i: number): Promise<void> {
    const addresses = this.#gossip.map((port) => `127.0.0.1:${port}`);
    const peers = addresses.map((address) => `--cluster.peer=${address}`);
    this.#servers[i] = await startServer({
      program: tocsinProgram(),
      readyMs: 60 * SECOND,
      config: `
route: { receiver: all, group_by: [alertname], group_wait: 1s, group_interval: 10s }
receivers: [{ name: all, webhook_configs: [{ url: '${this.#receiver.url}', send_resolved: false }] }]
`,
      // With a database, replicas need no persistent disk.
      ...(this.#postgres === undefined
        ? {
            flags: [`--cluster.listen-address=${addresses[i] ?? ''}`, ...peers],
            storage: join(this.#directory, String(i)),
          }
        : { flags: [`--storage.url=${this.#postgres.url()}`] }),
    });
  }

  /** Resolves when all see each other. */
  async #settled(): Promise<void> {
    for (const server of this.#servers) {
      const isReady = async (): Promise<boolean> => {
        const { cluster } = (await getJson(`${server?.url ?? ''}/api/v2/status`)) as {
          readonly cluster: { readonly status: string; readonly peers: readonly unknown[] };
        };
        return cluster.status === 'ready' && cluster.peers.length === REPLICAS;
      };
      while (!(await isReady())) await wait(200);
    }
  }
}
