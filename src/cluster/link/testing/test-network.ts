import { Registry } from '@prometheus-io/client';
import type { Clock } from '../../../base/clock.ts';
import type { Endpoint } from '../../../base/endpoint.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../../base/testing/memory-logger.ts';
import { SeededRandom } from '../../../base/testing/seeded-random.ts';
import { Cluster, type ClusterOptions } from '../../cluster.ts';
import { ClusterMetrics } from '../../cluster.metrics.ts';
import { Replicas } from '../../database/replicas.ts';
import { Memberlist } from '../../gossip/memberlist.ts';
import { type ClusterDelegate, type Membership, OWN_META } from '../../membership.ts';
import {
  MemoryNetwork,
  PERFECT_LINK,
} from '../../../go/memberlist/transport/testing/memory-network.ts';
import type { LinkKeys } from '../credentials.ts';

export const TRANSPORTS = ['gossip', 'database'] as const;

const PORT = 9094;

export interface TestReplica {
  readonly cluster: Cluster;
  readonly logger: MemoryLogger;
  readonly registry: Registry;
}

/** Fate of one peer link batch. A number delays it by that many milliseconds. */
export type BatchFault = 'none' | 'lose-batch' | 'lose-receipt' | 'time-out' | number;

/** Replicas on virtual time, connected by either transport. */
export class TestNetwork {
  readonly clock = new ManualClock();
  /** Every attempt to send a link batch. */
  readonly batches: { from: string; to: string; data: Uint8Array }[] = [];
  /** Addresses by host name. Any other name resolves to itself. */
  readonly dns = new Map<string, readonly string[]>();
  /** Destination NAT for gossip streams: the real hosts by the dialed one. Each new stream goes to the next. */
  readonly forwarded = new Map<string, readonly string[]>();
  /** Replicas that can neither reach nor be reached by other replicas and the database. */
  readonly isolated = new Set<string>();
  /** Affects the link only, so membership stays intact. */
  fault: (from: string, to: string, bytes: number) => BatchFault = () => 'none';
  /** Overrides for the replicas that are created afterwards. */
  options: Partial<ClusterOptions> = {};
  readonly #transport: (typeof TRANSPORTS)[number];
  readonly #gossip = new MemoryNetwork({ clock: this.clock, random: new SeededRandom(1) });
  readonly #httpServers = new Map<string, Replicas>();
  readonly #leases = new Map<string, number>();
  readonly #random = new SeededRandom(2);
  readonly #names: string[] = [];

  constructor(transport: (typeof TRANSPORTS)[number]) {
    this.#transport = transport;
    this.#gossip.link = (from, to) => ({
      ...PERFECT_LINK,
      cut: [...this.isolated].some((name) =>
        [from.host, to.host].includes(this.#endpoint(name).host),
      ),
    });
  }

  /** Creates a replica that is not started yet. `meta` applies to gossip only; `clock` may have another wall time. */
  create(name: string, meta = OWN_META, clock: Clock = this.clock): TestReplica {
    if (!this.#names.includes(name)) this.#names.push(name);
    const logger = new MemoryLogger();
    const registry = new Registry();
    const peers =
      this.#transport === 'gossip' ? this.#names.map((each) => this.#endpoint(each)) : [];
    const options = { ...clusterOptions(name, this.#endpoint(name), peers), ...this.options };
    const cluster = new Cluster(options, {
      clock,
      logger,
      metrics: new ClusterMetrics(registry, name),
      resolver: { addresses: (host) => Promise.resolve(this.dns.get(host) ?? [host]) },
      membership: (delegate) =>
        this.#withFaults(
          name,
          this.#transport === 'gossip'
            ? this.#createMemberlist(name, meta, { delegate, logger, clock })
            : this.#createReplicas(name, { delegate, logger, clock }),
        ),
    });
    return { cluster, logger, registry };
  }

  /** Keys for one process. Set them in `options` to enable admission. */
  linkKeys(sharedSecrets: LinkKeys['sharedSecrets']): LinkKeys {
    return { sessionKey: this.#random.bytes(32), sharedSecrets };
  }

  #endpoint(name: string): Endpoint {
    return { host: `10.0.0.${this.#names.indexOf(name) + 1}`, port: PORT };
  }

  #address(name: string): string {
    return `http://${this.#endpoint(name).host}:${PORT}/`;
  }

  #createMemberlist(name: string, meta: Uint8Array, deps: SharedDeps): Membership {
    const endpoint = this.#endpoint(name);
    const transport = this.#gossip.transport(endpoint);
    const request = transport.request.bind(transport);
    let newStreams = 0;
    transport.request = (to, message, timeoutMs) => {
      const hosts = this.forwarded.get(to.host) ?? [];
      const isReused = message.kind === 'user' && message.needsNewStream !== true;
      const index = isReused ? 0 : newStreams++ % hosts.length;
      return request({ ...to, host: hosts[index] ?? to.host }, message, timeoutMs);
    };
    return new Memberlist(
      { name, endpoint, meta, label: '' },
      {
        ...deps,
        random: new SeededRandom(this.#names.indexOf(name)),
        transport,
      },
    );
  }

  #createReplicas(name: string, deps: SharedDeps): Membership {
    const { clock } = this;
    const post = async (address: string, bytes: Uint8Array): Promise<Uint8Array> => {
      await delay(clock, 1);
      const to = this.#names.find((each) => this.#address(each) === address) ?? '';
      const server = this.#httpServers.get(to);
      if (server === undefined || this.isolated.has(name) || this.isolated.has(to))
        throw new Error('connection refused');
      return server.receive(bytes);
    };
    const address = this.#address(name);
    const replicas = new Replicas(
      { name, address },
      { ...deps, post, hasReadDatabase: () => true },
    );
    const pollDatabase = (): void => {
      if (this.#httpServers.get(name) !== replicas) return;
      clock.after(1000, pollDatabase);
      if (this.isolated.has(name)) return;
      const nowMs = clock.monotonic();
      this.#leases.set(name, nowMs + 15_000);
      const rows = Array.from(this.#leases, ([each, untilMs]) => ({
        name: each,
        address: this.#address(each),
        leaseMs: untilMs - nowMs,
      }));
      replicas.listed(rows, deps.clock.monotonic());
    };
    const [start, stop] = [replicas.start.bind(replicas), replicas.stop.bind(replicas)];
    replicas.start = (scheduler) => {
      this.#httpServers.set(name, replicas);
      start(scheduler);
      pollDatabase();
    };
    replicas.stop = () => {
      this.#httpServers.delete(name);
      return stop();
    };
    return replicas;
  }

  #withFaults(from: string, membership: Membership): Membership {
    const exchange = membership.exchange.bind(membership);
    membership.exchange = async (member, data, timeoutMs, options) => {
      this.batches.push({ from, to: member.name, data });
      const fault = this.fault(from, member.name, data.length);
      if (fault === 'time-out') await delay(this.clock, timeoutMs);
      if (fault === 'lose-batch' || fault === 'time-out') throw new Error('batch lost');
      if (typeof fault === 'number') await delay(this.clock, fault);
      const receipt = await exchange(member, data, timeoutMs, options);
      if (fault === 'lose-receipt') throw new Error('receipt lost');
      return receipt;
    };
    return membership;
  }
}

/** The defaults of the command-line flags. */
export function clusterOptions(
  name: string,
  endpoint: Endpoint,
  peers: readonly Endpoint[],
): ClusterOptions {
  return {
    name,
    endpoint,
    peers,
    peerTimeoutMs: 15_000,
    gossipIntervalMs: 200,
    settleTimeoutMs: 60_000,
    resolveTimeoutMs: 15_000,
    reconnectIntervalMs: 10_000,
    reconnectTimeoutMs: 6 * 3_600_000,
  };
}

interface SharedDeps {
  readonly delegate: ClusterDelegate;
  readonly logger: MemoryLogger;
  readonly clock: Clock;
}

function delay(clock: Clock, delayMs: number): Promise<void> {
  return new Promise((resolve) => clock.after(delayMs, resolve));
}
