import { rmSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { cpuSeconds, type MemoryField, residentBytes } from '../bench/proc.ts';
import { Cluster } from '../support/cluster.ts';
import { httpRequest } from '../support/http.ts';
import type { Replica } from '../support/replica.ts';
import type { ServerProgram } from '../support/servers.ts';
import type { NetworkLab } from './lab.ts';

const WEB = 9093;
/** The gossip port, for UDP and TCP. */
export const GOSSIP = 9094;
const LOOK_EVERY_MS = 10;
const STARTUP_TIMEOUT_MS = 60_000;

/** A cluster with one replica on each host of a lab. */
export class LabCluster extends Cluster {
  readonly #lab: NetworkLab;

  constructor(lab: NetworkLab, config: string, flags: readonly string[] = []) {
    super(config, flags);
    this.#lab = lab;
  }

  url(host: number): string {
    return `http://${this.#lab.address(host)}:${WEB}`;
  }

  /** The replica that runs on a host. */
  on(host: number): Replica {
    const found = this.replicas.find(({ server }) => server.url === this.url(host));
    if (found === undefined) throw new Error(`no replica runs on host ${host}`);
    return found;
  }

  /** Starts all replicas, and resolves when the cluster has settled. */
  async startAll(program: ServerProgram): Promise<void> {
    for (const host of this.#lab.hosts()) await this.startOn(host, program);
    await this.together();
  }

  /** Starts a host's replica on its existing data, and resolves when it is ready. */
  async startOn(host: number, { name, command, args }: ServerProgram): Promise<void> {
    const gossipOf = (each: number): string => `${this.#lab.address(each)}:${GOSSIP}`;
    const inNamespace = ['netns', 'exec', this.#lab.namespace(host), command, ...args];
    await this.start(
      { name, command: 'ip', args: inNamespace },
      {
        host: this.#lab.address(host),
        port: WEB,
        gossip: gossipOf(host),
        peers: this.#lab.hosts().map(gossipOf),
        storage: this.storage(String(host)),
        flags: [`--web.external-url=${this.url(host)}`, ...this.flags],
        readyMs: STARTUP_TIMEOUT_MS,
      },
    );
  }

  /** Deletes the data of a stopped replica. */
  eraseDisk(host: number): void {
    rmSync(this.storage(String(host)), { recursive: true });
  }

  /** Freezes a host's replica, whose connections stay open, and resolves when it runs again. */
  async pause(host: number, durationMs: number): Promise<void> {
    const { program } = this.on(host).server;
    program.signal('SIGSTOP');
    await wait(durationMs);
    program.signal('SIGCONT');
  }

  /** The logs of all replicas that were started, including those that have exited. */
  logs(): string {
    return this.started
      .map(({ kind, server }) => `${kind} ${server.url}:\n${server.program.output}`)
      .join('\n');
  }

  /** Total CPU seconds of all replicas. */
  cpuSeconds(): number {
    return this.replicas.reduce((sum, { server }) => sum + cpuSeconds(server.program.pid), 0);
  }

  /** Total resident memory of all replicas. */
  residentBytes(field: MemoryField): number {
    return this.replicas.reduce(
      (sum, { server }) => sum + residentBytes(server.program.pid, field),
      0,
    );
  }

  /** The sum of a metric over all replicas. */
  async metric(name: string): Promise<number> {
    let sum = 0;
    for (const { server } of this.replicas) {
      const { text } = await httpRequest(`${server.url}/metrics`);
      for (const [, value] of text.matchAll(new RegExp(`^${name}(?:{.*})? (\\S+)$`, 'gm')))
        sum += Number(value);
    }
    return sum;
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
