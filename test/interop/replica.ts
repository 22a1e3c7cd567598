import { eventually } from '../support/eventually.ts';
import { getJson, postJson } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import {
  alertmanagerProgram,
  startServer,
  tocsinProgram,
  type Server,
  type ServerProgram,
} from '../support/servers.ts';

/** Either program. */
export type Kind = 'tocsin' | 'alertmanager';

export interface ReplicaOptions {
  readonly kind: Kind;
  readonly config: string;
  /** The peers to join. */
  readonly peers?: readonly Replica[];
  readonly flags?: readonly string[];
  /** The cluster port; defaults to a free one. */
  readonly gossip?: string;
  /** A data directory that outlives the replica. */
  readonly storage?: string;
  /** The HTTP port; defaults to a free one. */
  readonly port?: number;
}

interface Status {
  readonly cluster: {
    readonly name: string;
    readonly status: string;
    readonly peers: readonly { readonly name: string; readonly address: string }[];
  };
}

/** Timeout for polling a replica, with slack for a busy machine. */
export const WAIT_MS = 30_000;

/** The program of this kind; the real Alertmanager has to be installed. */
export function programOf(kind: Kind): ServerProgram {
  if (kind === 'tocsin') return tocsinProgram();
  const found = alertmanagerProgram();
  if (found === undefined) throw new Error('the interop tests need prometheus-alertmanager');
  return found;
}

/** A member of a cluster on the loopback interface: a real process of either program. */
export class Replica {
  readonly kind: Kind;
  readonly server: Server;
  /** The gossip address. */
  readonly gossip: string;

  private constructor(kind: Kind, server: Server, gossip: string) {
    this.kind = kind;
    this.server = server;
    this.gossip = gossip;
  }

  static async start(options: ReplicaOptions): Promise<Replica> {
    const { kind, config, peers = [], flags = [], storage, port } = options;
    const { gossip = `127.0.0.1:${await freePort()}` } = options;
    const server = await startServer({
      program: programOf(kind),
      config,
      flags: [
        `--cluster.listen-address=${gossip}`,
        ...peers.map((peer) => `--cluster.peer=${peer.gossip}`),
        ...flags,
      ],
      ...(storage === undefined ? {} : { storage }),
      ...(port === undefined ? {} : { port }),
    });
    return new Replica(kind, server, gossip);
  }

  async cluster(): Promise<Status['cluster']> {
    return ((await getJson(`${this.server.url}/api/v2/status`)) as Status).cluster;
  }

  /** The ids of the silences in a state, sorted. */
  async silences(state: string): Promise<readonly string[]> {
    const all = (await getJson(`${this.server.url}/api/v2/silences`)) as readonly {
      readonly id: string;
      readonly status: { readonly state: string };
    }[];
    return all
      .filter((each) => each.status.state === state)
      .map(({ id }) => id)
      .sort();
  }

  /** Creates a one-hour silence and returns its ID. */
  async silence(name: string, value: string, comment = 'interop'): Promise<string> {
    const now = Date.now();
    const response = await postJson(`${this.server.url}/api/v2/silences`, {
      matchers: [{ name, value, isRegex: false, isEqual: true }],
      startsAt: new Date(now).toISOString(),
      endsAt: new Date(now + 3_600_000).toISOString(),
      createdBy: this.kind,
      comment,
    });
    if (response.status !== 200) throw new Error(`${response.status} ${response.text}`);
    return (JSON.parse(response.text) as { readonly silenceID: string }).silenceID;
  }

  /** Creates the given number of silences, four at a time, and returns their IDs. */
  async silenceMany(count: number): Promise<readonly string[]> {
    const ids: string[] = [];
    let next = 0;
    const maker = async (): Promise<void> => {
      while (next < count) ids.push(await this.silence('number', String(next++)));
    };
    await Promise.all([maker(), maker(), maker(), maker()]);
    return ids;
  }

  async post(alerts: readonly Readonly<Record<string, unknown>>[]): Promise<void> {
    const { status, text } = await postJson(`${this.server.url}/api/v2/alerts`, alerts);
    if (status !== 200) throw new Error(`${status} ${text}`);
  }

  stop(): Promise<void> {
    return this.server.stop();
  }

  /** Kills the process, so that it can neither announce its leave nor write its state. */
  async kill(): Promise<void> {
    this.server.program.signal('SIGKILL');
    await this.server.stop();
  }
}

/** Waits until every replica is ready and lists exactly these members. */
export async function untilTogether(replicas: readonly Replica[]): Promise<void> {
  const wanted = replicas.map(({ gossip }) => gossip).sort();
  for (const replica of replicas) {
    await eventually(
      async () => {
        const { status, peers } = await replica.cluster();
        const addresses = peers.map(({ address }) => address).sort();
        return status === 'ready' && addresses.join() === wanted.join();
      },
      `${replica.kind} ${replica.gossip} in a cluster of ${wanted.length}`,
      WAIT_MS,
    );
  }
}
