import { getJson, httpRequest, postJson } from './http.ts';
import { freePort } from './ports.ts';
import { type Server, type ServerOptions, startServer } from './servers.ts';

export interface ReplicaOptions extends ServerOptions {
  /** The gossip address. Defaults to a free loopback port. */
  readonly gossip?: string;
  /** The gossip addresses to join. */
  readonly peers?: readonly string[];
}

interface ClusterStatus {
  readonly name: string;
  readonly status: string;
  readonly peers: readonly { readonly name: string; readonly address: string }[];
}

interface Silence {
  readonly id: string;
  readonly status: { readonly state: string };
}

/** A member of a cluster. It gossips unless its flags include `--storage.url`. */
export class Replica {
  /** The name of its program. */
  readonly kind: string;
  readonly server: Server;
  readonly gossip: string;

  private constructor(server: Server, gossip: string) {
    this.kind = server.program.name;
    this.server = server;
    this.gossip = gossip;
  }

  static async start(options: ReplicaOptions): Promise<Replica> {
    const { peers = [], flags = [], gossip = `127.0.0.1:${await freePort()}` } = options;
    const gossipFlags = flags.some((flag) => flag.startsWith('--storage.url='))
      ? []
      : [`--cluster.listen-address=${gossip}`, ...peers.map((peer) => `--cluster.peer=${peer}`)];
    const server = await startServer({ ...options, flags: [...gossipFlags, ...flags] });
    return new Replica(server, gossip);
  }

  async cluster(): Promise<ClusterStatus> {
    const status = await getJson(`${this.server.url}/api/v2/status`);
    return (status as { readonly cluster: ClusterStatus }).cluster;
  }

  /** The IDs of the silences in a state, sorted. */
  async silences(state: string): Promise<readonly string[]> {
    const all = (await getJson(`${this.server.url}/api/v2/silences`)) as readonly Silence[];
    return all
      .filter((each) => each.status.state === state)
      .map(({ id }) => id)
      .sort();
  }

  /** Undefined if this replica does not have the silence. */
  async silenceState(id: string): Promise<string | undefined> {
    const { status, text } = await httpRequest(`${this.server.url}/api/v2/silence/${id}`);
    return status === 200 ? (JSON.parse(text) as Silence).status.state : undefined;
  }

  /** Creates a one-hour silence and returns its ID. */
  async silence(name: string, value: string, comment = 'test'): Promise<string> {
    const now = Date.now();
    const { status, text } = await postJson(`${this.server.url}/api/v2/silences`, {
      matchers: [{ name, value, isRegex: false, isEqual: true }],
      startsAt: new Date(now).toISOString(),
      endsAt: new Date(now + 3_600_000).toISOString(),
      createdBy: this.kind,
      comment,
    });
    if (status !== 200) throw new Error(`${status} ${text}`);
    return (JSON.parse(text) as { readonly silenceID: string }).silenceID;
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

  async expire(id: string): Promise<void> {
    const url = `${this.server.url}/api/v2/silence/${id}`;
    const { status, text } = await httpRequest(url, { method: 'DELETE' });
    if (status !== 200) throw new Error(`${status} ${text}`);
  }

  async post(alerts: readonly object[]): Promise<void> {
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
