import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { cpuSeconds, type MemoryField, residentBytes } from '../bench/proc.ts';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { ChildProgram, untilReady } from '../support/process.ts';
import type { ServerProgram } from '../support/servers.ts';
import type { NetworkLab } from './lab.ts';

const WEB = 9093;
/** The gossip port, for UDP and TCP. */
export const GOSSIP = 9094;
const LOOK_EVERY_MS = 10;
const STARTUP_TIMEOUT_MS = 60_000;

interface Status {
  readonly cluster: { readonly status: string; readonly peers: readonly unknown[] };
}

/** One replica on each host of a lab. They gossip unless the flags include `--storage.url`. */
export class Replicas {
  readonly #lab: NetworkLab;
  readonly #program: ServerProgram;
  readonly #flags: readonly string[];
  readonly #folder = mkdtempSync(join(tmpdir(), 'tocsin-network-'));
  readonly #running = new Map<number, ChildProgram>();
  readonly #started: ChildProgram[] = [];

  constructor(lab: NetworkLab, program: ServerProgram, config: string, flags: readonly string[]) {
    this.#lab = lab;
    this.#program = program;
    this.#flags = flags;
    this.writeFile('config.yml', config);
  }

  url(host: number): string {
    return `http://${this.#lab.address(host)}:${WEB}`;
  }

  /** Starts all replicas, and resolves when the cluster has settled. */
  async startAll(program = this.#program): Promise<void> {
    for (const host of this.#lab.hosts()) await this.start(host, program);
    await this.untilSettled();
  }

  async untilSettled(): Promise<void> {
    const hosts = this.#lab.hosts();
    for (const host of hosts) {
      const isSettled = async (): Promise<boolean> =>
        (await this.members(host)) === hosts.length && (await this.settled(host));
      await timeUntil(`replica ${host} has settled`, isSettled, STARTUP_TIMEOUT_MS);
    }
  }

  /** Starts a host's replica on its existing data, and resolves when it is ready. */
  async start(host: number, { name, command, args } = this.#program): Promise<void> {
    const child = new ChildProgram({
      name: `${name} ${host}`,
      command: 'ip',
      args: [
        ...['netns', 'exec', this.#lab.namespace(host), command, ...args],
        `--config.file=${join(this.#folder, 'config.yml')}`,
        `--storage.path=${join(this.#folder, String(host))}`,
        `--web.listen-address=${this.#lab.address(host)}:${WEB}`,
        `--web.external-url=${this.url(host)}`,
        ...this.#gossipFlags(host),
        ...this.#flags,
      ],
      cwd: this.#folder,
    });
    this.#running.set(host, child);
    this.#started.push(child);
    await untilReady(child, `${this.url(host)}/-/ready`, STARTUP_TIMEOUT_MS);
  }

  /** Stops a host's replica with SIGTERM. */
  async stop(host: number): Promise<void> {
    await this.#terminate(host, 'SIGTERM');
  }

  /** Deletes the data of a stopped replica. */
  eraseDisk(host: number): void {
    rmSync(join(this.#folder, String(host)), { recursive: true });
  }

  /** Writes a file to the replicas' working directory. */
  writeFile(name: string, text: string): void {
    writeFileSync(join(this.#folder, name), text);
  }

  /** Kills a host's replica without notifying its peers. */
  async kill(host: number): Promise<void> {
    await this.#terminate(host, 'SIGKILL');
  }

  /** Freezes a host's replica, whose connections stay open, and resolves when it runs again. */
  async pause(host: number, durationMs: number): Promise<void> {
    const child = this.#running.get(host);
    child?.signal('SIGSTOP');
    await wait(durationMs);
    child?.signal('SIGCONT');
  }

  /** The logs of all replicas that were started, including those that have exited. */
  logs(): string {
    return this.#started.map(({ name, output }) => `${name}:\n${output}`).join('\n');
  }

  /** How many members a replica sees, itself included. */
  async members(host: number): Promise<number> {
    return (await this.#status(host)).cluster.peers.length;
  }

  async settled(host: number): Promise<boolean> {
    return (await this.#status(host)).cluster.status === 'ready';
  }

  async silence(host: number, comment: string): Promise<string> {
    const now = Date.now();
    const answer = await postJson(`${this.url(host)}/api/v2/silences`, {
      matchers: [{ name: 'comment', value: comment, isRegex: false, isEqual: true }],
      startsAt: new Date(now).toISOString(),
      endsAt: new Date(now + 3_600_000).toISOString(),
      createdBy: 'network',
      comment,
    });
    if (answer.status !== 200) throw new Error(answer.text);
    return (JSON.parse(answer.text) as { silenceID: string }).silenceID;
  }

  async expire(host: number, id: string): Promise<void> {
    await httpRequest(`${this.url(host)}/api/v2/silence/${id}`, { method: 'DELETE' });
  }

  /** The state of a silence on a replica, or undefined if it is unknown there. */
  async silenceState(host: number, id: string): Promise<string | undefined> {
    const { status, text } = await httpRequest(`${this.url(host)}/api/v2/silence/${id}`);
    if (status !== 200) return undefined;
    return (JSON.parse(text) as { status: { state: string } }).status.state;
  }

  /** Sends alerts to every replica, as Prometheus does. */
  async post(alerts: readonly unknown[]): Promise<void> {
    await Promise.all(
      Array.from(this.#running.keys(), (host) =>
        postJson(`${this.url(host)}/api/v2/alerts`, alerts),
      ),
    );
  }

  /** Total CPU seconds of all replicas. */
  cpuSeconds(): number {
    return Array.from(this.#running.values(), ({ pid }) => cpuSeconds(pid)).reduce(
      (sum, each) => sum + each,
      0,
    );
  }

  /** Total resident memory of all replicas. */
  residentBytes(field: MemoryField): number {
    return [...this.#running.values()].reduce((sum, { pid }) => sum + residentBytes(pid, field), 0);
  }

  /** The sum of a metric over all replicas. */
  async metric(name: string): Promise<number> {
    let sum = 0;
    for (const host of this.#running.keys()) {
      const { text } = await httpRequest(`${this.url(host)}/metrics`);
      for (const [, value] of text.matchAll(new RegExp(`^${name}(?:{.*})? (\\S+)$`, 'gm')))
        sum += Number(value);
    }
    return sum;
  }

  async close(): Promise<void> {
    for (const host of this.#running.keys()) await this.kill(host);
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #terminate(host: number, signal: NodeJS.Signals): Promise<void> {
    const child = this.#running.get(host);
    child?.signal(signal);
    await child?.exited;
    this.#running.delete(host);
  }

  #gossipFlags(host: number): string[] {
    if (this.#flags.some((flag) => flag.startsWith('--storage.url='))) return [];
    const address = (each: number): string => `${this.#lab.address(each)}:${GOSSIP}`;
    return [
      `--cluster.listen-address=${address(host)}`,
      ...this.#lab.hosts().map((peer) => `--cluster.peer=${address(peer)}`),
    ];
  }

  async #status(host: number): Promise<Status> {
    return (await getJson(`${this.url(host)}/api/v2/status`)) as Status;
  }
}

/** How long it takes until `holds`, milliseconds; fails after `limitMs`. */
export async function timeUntil(
  what: string,
  holds: () => Promise<boolean>,
  limitMs: number,
): Promise<number> {
  const begin = performance.now();
  while (performance.now() - begin < limitMs) {
    if (await holds()) return performance.now() - begin;
    await wait(LOOK_EVERY_MS);
  }
  throw new Error(`${what}: not within ${limitMs} ms`);
}
