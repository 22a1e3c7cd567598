import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from './eventually.ts';
import { Replica, type ReplicaOptions } from './replica.ts';
import type { ServerProgram } from './servers.ts';

/** With slack for a busy machine. */
const SETTLE_TIMEOUT_MS = 90_000;

export type ReplicaSettings = Omit<ReplicaOptions, 'program'>;

/** Processes of Tocsin or Alertmanager that form a cluster. Disposing of it stops them and deletes their data. */
export class Cluster {
  /** The running replicas, in the order in which they started. */
  readonly replicas: Replica[] = [];
  /** Includes those that were stopped or killed. */
  readonly started: Replica[] = [];
  /** For files that the replicas share. */
  readonly directory = mkdtempSync(join(tmpdir(), 'tocsin-cluster-'));
  config: string;
  flags: readonly string[];

  /** The defaults of every replica. */
  constructor(config: string, flags: readonly string[] = []) {
    this.config = config;
    this.flags = flags;
  }

  /** Starts a replica that joins the running ones, and resolves when it is ready. */
  async start(program: ServerProgram, settings: Partial<ReplicaSettings> = {}): Promise<Replica> {
    const { config, flags } = this;
    const peers = this.replicas.map(({ gossip }) => gossip);
    const replica = await Replica.start({ program, config, flags, peers, ...settings });
    this.replicas.push(replica);
    this.started.push(replica);
    return replica;
  }

  /** A data directory that outlives a replica. */
  storage(name: string): string {
    return join(this.directory, name);
  }

  stop(replica: Replica): Promise<void> {
    this.#remove(replica);
    return replica.stop();
  }

  kill(replica: Replica): Promise<void> {
    this.#remove(replica);
    return replica.kill();
  }

  /** Waits until every running replica has settled, and lists exactly the running ones. */
  async together(): Promise<void> {
    const namesOf = (members: readonly { readonly name: string }[]): string =>
      String(members.map(({ name }) => name).sort());
    const isSettled = async (): Promise<boolean> => {
      const views = await Promise.all(this.replicas.map((replica) => replica.cluster()));
      const running = namesOf(views);
      return views.every(({ status, peers }) => status === 'ready' && namesOf(peers) === running);
    };
    // A starting replica on a busy machine may not respond in time.
    await eventually(
      () => isSettled().catch(() => false),
      `a settled cluster of ${this.replicas.length}`,
      SETTLE_TIMEOUT_MS,
    );
  }

  /** Sends alerts to every replica, as Prometheus does. */
  async postAlerts(alerts: readonly object[]): Promise<void> {
    await Promise.all(this.replicas.map((replica) => replica.post(alerts)));
  }

  /** Whether every replica has these silences in this state. */
  async hasSilences(state: string, ids: readonly string[]): Promise<boolean> {
    const states = this.replicas.flatMap((replica) => ids.map((id) => replica.silenceState(id)));
    return (await Promise.all(states)).every((each) => each === state);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.allSettled(this.replicas.splice(0).map((replica) => replica.kill()));
    rmSync(this.directory, { recursive: true, force: true });
  }

  #remove(replica: Replica): void {
    this.replicas.splice(this.replicas.indexOf(replica), 1);
  }
}
