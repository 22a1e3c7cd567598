import { type Endpoint, formatEndpoint } from '../../base/endpoint.ts';
import {
  type ClusterDelegate,
  type ClusterMember,
  type Membership,
  OWN_META,
} from '../membership.ts';

const NO_META = new Uint8Array();

/** A Tocsin at 10.0.0.`n`. */
export function member(name: string, n = 1, meta = OWN_META): ClusterMember {
  return { name, endpoint: { host: `10.0.0.${n}`, port: 9094 }, meta };
}

/** An Alertmanager at 10.0.0.`n`. */
export function foreignPeer(name: string, n = 1): ClusterMember {
  return member(name, n, NO_META);
}

/** A `Membership` whose members are controlled by the test, and that records what is sent. */
export class FakeMembership implements Membership {
  readonly broadcasts: Uint8Array[] = [];
  /** The `receivedFrom` argument of each broadcast. */
  readonly receivedFrom: (Endpoint | undefined)[] = [];
  readonly reliable: { readonly to: string; readonly data: Uint8Array }[] = [];
  readonly joins: string[][] = [];
  /** Lifecycle calls, in order. */
  readonly events: string[] = [];
  /** Members that can be joined, by address. */
  readonly reachable = new Map<string, ClusterMember>();
  healthScore = 0;
  queued = 0;
  /** Awaited by `sendReliable`; replace it to delay or fail a message. */
  sendReliably: (to: ClusterMember) => Promise<void> = async () => undefined;
  delegate: ClusterDelegate | undefined;
  #members: ClusterMember[];

  constructor(self: ClusterMember) {
    this.#members = [self];
  }

  start(): void {
    this.events.push('start');
  }

  async join(
    endpoints: readonly Endpoint[],
  ): Promise<{ readonly joined: number; readonly errors: readonly Error[] }> {
    this.joins.push(endpoints.map(formatEndpoint));
    const errors: Error[] = [];
    for (const endpoint of endpoints) {
      const address = formatEndpoint(endpoint);
      const found = this.reachable.get(address);
      if (found === undefined) errors.push(new Error(`no member at ${address}`));
      else this.addMember(found);
    }
    return { joined: endpoints.length - errors.length, errors };
  }

  fetchState(from: ClusterMember): Promise<void> {
    return Promise.reject(new Error(`${from.name} is unreachable`));
  }

  members(): readonly ClusterMember[] {
    return this.#members;
  }

  broadcast(data: Uint8Array, receivedFrom?: Endpoint): void {
    this.broadcasts.push(data);
    this.receivedFrom.push(receivedFrom);
  }

  prune(max: number): void {
    this.queued = Math.min(this.queued, max);
  }

  async sendReliable(to: ClusterMember, data: Uint8Array): Promise<void> {
    this.reliable.push({ to: to.name, data });
    await this.sendReliably(to);
  }

  exchange(to: ClusterMember): Promise<Uint8Array> {
    return Promise.reject(new Error(`${to.name} is unreachable`));
  }

  async leave(timeoutMs: number): Promise<void> {
    this.events.push(`leave within ${timeoutMs}`);
  }

  async stop(): Promise<void> {
    this.events.push('stop');
  }

  addMember(joined: ClusterMember): void {
    if (this.#members.some(({ name }) => name === joined.name)) return;
    this.#members = [...this.#members, joined];
    this.delegate?.joined(joined);
  }

  /** Simulates a failure or a leave. */
  removeMember(name: string, isAnnounced = false): void {
    const gone = this.#members.find((each) => each.name === name);
    this.#members = this.#members.filter((each) => each.name !== name);
    if (gone !== undefined) this.delegate?.left(gone, isAnnounced);
  }
}
