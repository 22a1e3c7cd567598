import * as z from 'zod/mini';
import type { Clock, Timer } from '../../base/clock.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { type Endpoint, formatEndpoint } from '../../base/endpoint.ts';
import { CodedError } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { sameEndpoint } from '../../go/memberlist/swim/validation.ts';
import { causeOf, type Failure, withAttempt } from '../health/failure.ts';
import type { ClusterMember, Membership } from '../membership.ts';
import {
  type Batch,
  decodeReceipt,
  encodeBatch,
  type EncodedFrame,
  NOT_ADMITTED,
  type Receipt,
  UNKNOWN_SENDER,
  UNKNOWN_SESSION,
} from './batch.ts';
import type { Channel, ChannelOptions } from './channel.ts';
import { Credentials, type Identity, idOf, type LinkKeys } from './credentials.ts';

/** The recipient of a batch that asks the process at an address for its identity. No member has this name. */
const ANY_RECIPIENT = '';
const REQUEST_TIMEOUT_MS = 3000;
const SEARCH_INTERVAL_MS = 1000;
/** Admission takes seconds if it has to wait for DNS. Catching up and the Status page wait as long. */
const GRACE_MS = 10_000;

const IDS = jsonCodec(z.array(z.string()));

export interface AdmissionOptions {
  readonly self: Identity;
  readonly keys: LinkKeys;
  readonly transport: Pick<Membership, 'exchange'>;
  /** The addresses of `--cluster.peer` at the last lookup. */
  readonly configured: () => readonly Endpoint[];
  /** Updates `configured`. Never rejects. */
  readonly lookUp: () => Promise<void>;
  /** Called when `failureOf` has changed for a member, except by `update`. */
  readonly onChange: () => void;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface Link {
  readonly peers: readonly string[];
  channel(name: string, options: ChannelOptions): Channel;
}

interface Entry {
  readonly member: ClusterMember;
  readonly session: number;
  isAdmitted: boolean;
  /** Set while there is no link, because this replica has not admitted the member, or the other way around. */
  failure?: Failure | undefined;
  warning?: Timer;
  isGreeting?: boolean;
}

/** Restricts the peer link to this installation's replicas, if anyone can join by gossip. See README.md. */
export class Admission {
  readonly #options: AdmissionOptions;
  readonly #link: Link;
  readonly #channel: Channel;
  readonly #credentials: Credentials;
  /** The other Tocsins, by member name. */
  readonly #entries = new Map<string, Entry>();
  /** Set from the scheduling of a search until its end. */
  #search: Timer | undefined;

  constructor(options: AdmissionOptions, link: Link) {
    this.#options = options;
    this.#link = link;
    this.#credentials = new Credentials(options.self, options.keys, options.clock);
    this.#channel = link.channel('admitted', {
      priority: 'high',
      onRequest: () => {
        const admitted = this.#entriesWhere(({ isAdmitted }) => isAdmitted);
        return IDS.encode(admitted.map(({ member }) => idOf(member)));
      },
    });
  }

  /** Sets the other members that announce the link. One stays admitted until it leaves, so a reload breaks no link. */
  update(members: readonly ClusterMember[]): void {
    const ids = new Set(members.map(idOf));
    for (const [name, { member, warning }] of this.#entries) {
      if (ids.has(idOf(member))) continue;
      warning?.cancel();
      this.#entries.delete(name);
    }
    for (const member of members) if (!this.#entries.has(member.name)) this.#add(member);
  }

  close(): void {
    this.update([]);
    this.#search?.cancel();
  }

  /** Set while the member gets no link traffic, because either side has not admitted the other. */
  failureOf(name: string): Failure | undefined {
    return this.#entries.get(name)?.failure;
  }

  /** Unlinks a member that keeps refusing this replica, so that no messages accumulate and no request waits for it. */
  batchFailed(name: string, failure: Failure): void {
    const { self, clock, logger, onChange } = this.#options;
    const entry = this.#entries.get(name);
    if (entry === undefined || causeOf(failure.error) !== 'not-admitted-by-peer') return;
    if (clock.monotonic() - failure.causeSinceMs < GRACE_MS) return;
    entry.failure = failure;
    logger.warn(
      'peer has not admitted this replica; sharing only silences and the notification log',
      {
        peer: name,
        addr: formatEndpoint(entry.member.endpoint),
        remedy: `add --cluster.peer=${formatEndpoint(self.endpoint)} to that replica`,
      },
    );
    this.#scheduleSearch(SEARCH_INTERVAL_MS);
    onChange();
  }

  sessionFor(member: ClusterMember): number {
    return this.#credentials.sessionFor(member);
  }

  /** Empty unless the member is admitted. */
  proofFor(member: ClusterMember): readonly EncodedFrame[] {
    const entry = this.#entries.get(member.name);
    return entry?.isAdmitted ? this.#credentials.proofFor(entry.member) : [];
  }

  /** Returns the reason for rejecting a batch; undefined if it is addressed to another member, or is authentic. */
  inspect(batch: Batch): string | undefined {
    const { self } = this.#options;
    if (batch.to === ANY_RECIPIENT) return idOf(self);
    if (batch.to !== self.name) return undefined;
    const entry = this.#entries.get(batch.from);
    if (entry === undefined) return UNKNOWN_SENDER;
    const hasSession = entry.isAdmitted && batch.toSession === entry.session;
    if (hasSession || this.#credentials.hasValidProof(batch, entry.member)) {
      this.#admit(entry);
      return undefined;
    }
    if (!entry.isAdmitted) return NOT_ADMITTED;
    void this.#greet(entry, batch.fromSession);
    return 'session is not established';
  }

  #add(member: ClusterMember): void {
    const { clock, logger } = this.#options;
    const entry: Entry = {
      member,
      session: this.sessionFor(member),
      isAdmitted: this.#isConfigured(member),
    };
    this.#entries.set(member.name, entry);
    if (entry.isAdmitted) return;
    const addr = formatEndpoint(member.endpoint);
    const error = new CodedError('link-not-admitted', `${addr} is not in --cluster.peer`);
    entry.failure = withAttempt(undefined, error, clock.monotonic());
    entry.warning = clock.after(GRACE_MS, () =>
      logger.warn('member is not admitted; sharing only silences and the notification log', {
        peer: member.name,
        addr,
        remedy: `if it is one of your replicas, add --cluster.peer=${addr} to this server; otherwise block it from the gossip port`,
      }),
    );
    // The member may have missed this replica's restart or its own removal, and then has no reason to send a proof.
    void this.#greet(entry, UNKNOWN_SESSION);
    this.#scheduleSearch(0);
  }

  #isConfigured({ endpoint }: ClusterMember): boolean {
    return this.#options.configured().some((each) => sameEndpoint(each, endpoint));
  }

  #entriesWhere(predicate: (entry: Entry) => boolean): readonly Entry[] {
    return [...this.#entries.values()].filter(predicate);
  }

  #admitIf(isTrusted: (member: ClusterMember) => boolean): void {
    for (const entry of this.#entriesWhere((each) => !each.isAdmitted && isTrusted(each.member)))
      this.#admit(entry);
  }

  #admit(entry: Entry): void {
    if (entry.failure === undefined) return;
    entry.isAdmitted = true;
    entry.failure = undefined;
    entry.warning?.cancel();
    this.#options.onChange();
  }

  #scheduleSearch(delayMs: number): void {
    if (this.#entriesWhere(({ failure }) => failure !== undefined).length === 0) return;
    this.#search ??= this.#options.clock.after(delayMs, () => void this.#runSearch());
  }

  /** Tries every way to link the remaining members. Whatever fails is repeated by the next search. */
  async #runSearch(): Promise<void> {
    // After a reload, the proof may be valid.
    for (const entry of this.#entriesWhere((each) => each.isAdmitted && each.failure !== undefined))
      void this.#greet(entry, UNKNOWN_SESSION);
    if (this.#hasStrangers)
      await Promise.allSettled([
        this.#searchConfigured(),
        ...this.#link.peers.map((peer) => this.#askPeer(peer)),
      ]);
    this.#search = undefined;
    this.#scheduleSearch(SEARCH_INTERVAL_MS);
  }

  get #hasStrangers(): boolean {
    return this.#entriesWhere(({ isAdmitted }) => !isAdmitted).length > 0;
  }

  async #askPeer(peer: string): Promise<void> {
    const ids = IDS.decode(await this.#channel.request(peer, new Uint8Array(), REQUEST_TIMEOUT_MS));
    this.#admitIf((member) => ids.includes(idOf(member)));
  }

  async #searchConfigured(): Promise<void> {
    const { configured, lookUp } = this.#options;
    await lookUp();
    this.#admitIf((member) => this.#isConfigured(member));
    if (!this.#hasStrangers) return;
    const advertised = Array.from(this.#entries.values(), ({ member }) => member.endpoint);
    const aliases = configured().filter((each) => !advertised.some((it) => sameEndpoint(it, each)));
    await Promise.allSettled(aliases.map((each) => this.#askAddress(each)));
  }

  /** Admits the member at a configured address that it does not advertise, such as `localhost` or a service's IP. */
  async #askAddress(endpoint: Endpoint): Promise<void> {
    const anyone = { name: ANY_RECIPIENT, endpoint, meta: new Uint8Array() };
    // A service selects a replica for each connection, so a reused one would reach the same replica at every search.
    const receipt = await this.#send(anyone, UNKNOWN_SESSION, { needsNewStream: true });
    if (!receipt.accepted) this.#admitIf((member) => idOf(member) === receipt.reason);
  }

  /** Delivers the session to the member's address. If that fails, the member's next attempt causes another greeting. */
  async #greet(entry: Entry, toSession: number): Promise<void> {
    if (entry.isGreeting) return;
    entry.isGreeting = true;
    await this.#send(entry.member, toSession).catch(() => undefined);
    entry.isGreeting = false;
  }

  /** Sends a batch without messages, outside of the queues. */
  async #send(
    to: ClusterMember,
    toSession: number,
    { needsNewStream = false } = {},
  ): Promise<Receipt> {
    const { self, transport, clock } = this.#options;
    const batch = encodeBatch({
      from: self.name,
      fromSession: this.sessionFor(to),
      to: to.name,
      toSession,
      sentAtMs: clock.now(),
      priority: 'high',
      frames: this.proofFor(to),
    });
    return decodeReceipt(
      await transport.exchange(to, batch, REQUEST_TIMEOUT_MS, { needsNewStream }),
    );
  }
}
