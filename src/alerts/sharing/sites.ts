import * as z from 'zod/mini';
import type { Clock } from '../../base/clock.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { CodedError } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { sameEndpoint } from '../../go/memberlist/swim/validation.ts';
import type { ConfiguredPeers } from '../../cluster/health/configured-peers.ts';
import type { MemberDirectory } from '../../cluster/health/member-directory.ts';
import type { Channel, ChannelOptions } from '../../cluster/link/channel.ts';
import type { PeerLink } from '../../cluster/link/peer-link.ts';
import {
  blindedPointSchema,
  equalityResponseSchema,
  PrivateEquality,
} from '../../cluster/link/private-equality.ts';

/** How long replicas remain one site after a reload or a replacement has made their destinations differ. */
const ROLLOUT_MS = 15 * MINUTE_MS;
const REQUEST_TIMEOUT_MS = MINUTE_MS;

const requestCodec = jsonCodec(blindedPointSchema);
const responseCodec = jsonCodec(
  z.extend(equalityResponseSchema, {
    /** How much longer the responder counts the requester to its site. A replacement cannot know that by itself. */
    rolloutMs: z.number(),
  }),
);

/** One way to compare destinations with the peers. */
interface Comparison {
  readonly channel: Channel;
  readonly value: PrivateEquality;
}

/** Times are monotonic. */
interface Member {
  /** `exempt`: the member has no such channel, because it shares all alerts. */
  kind: 'unknown' | 'exempt' | 'same-site' | 'other-site';
  /** Infinity while it is a member with equal destinations. */
  sameSiteUntilMs: number;
  /** Until when it may be a replacement whose predecessor still runs. */
  readonly surgeUntilMs: number;
  leftAtMs?: number;
  isStale: boolean;
  comparison?: Promise<void> | undefined;
}

export interface SitesOptions {
  readonly link: Pick<PeerLink, 'channel' | 'peers'>;
  readonly directory: Pick<MemberDirectory, 'current' | 'departed'>;
  readonly configuredPeers: Pick<ConfiguredPeers, 'wasAddedToOwnName'>;
  /** Called when the result of `isSameSite` may have become true. */
  readonly onSameSite?: () => void;
  readonly onOtherSite?: (peer: string) => void;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Decides which peers belong to this replica's site: those that send alerts to the same destinations, and for `ROLLOUT_MS`
 * those that did, or replace one that did. See README.md.
 */
export class Sites {
  readonly #options: SitesOptions;
  readonly #destinations: Comparison;
  /** COMPAT(0.14.0): it compares all settings of the receivers, and announces changes only on this channel. */
  readonly #settings: Comparison;
  /** Includes those that have left within `ROLLOUT_MS`. */
  readonly #members = new Map<string, Member>();

  constructor(options: SitesOptions) {
    this.#options = options;
    const open = (name: string, handlers: Partial<ChannelOptions> = {}): Comparison => {
      const value = new PrivateEquality(options.clock);
      const channel = options.link.channel(name, {
        ...handlers,
        onRequest: (data, from) => this.#respond(value, requestCodec.decode(data), from),
      });
      return { channel, value };
    };
    this.#destinations = open('destinations');
    this.#settings = open('sites', {
      onMessage: (_data, from) => this.#compareAgain(from),
      onPeerJoined: (peer) => this.#onJoined(peer),
      onPeerLeft: (peer) => this.#onLeft(peer),
      onDropped: (peer) => this.#announceChange(peer),
    });
  }

  /** The current peers that are known to belong to another site. */
  get otherPeers(): readonly string[] {
    return this.#options.link.peers.filter((peer) => this.isOtherSite(peer));
  }

  /** Whether `isSameSite` holds for every current or recent member. */
  get isSingleSite(): boolean {
    return this.#members.keys().every((name) => this.isSameSite(name));
  }

  /** False until a new peer has been compared. True if it leaves before that: in doubt, notify. */
  isSameSite(peer: string): boolean {
    const member = this.#members.get(peer);
    return member?.kind === 'unknown' ? member.leftAtMs !== undefined : !this.isOtherSite(peer);
  }

  isOtherSite(peer: string): boolean {
    return this.#members.get(peer)?.kind === 'other-site';
  }

  /** See `AlertSharing.setDestinations`. */
  setDestinations(destinations: string, settings: string): void {
    const changes = [
      this.#destinations.value.set(destinations),
      this.#settings.value.set(settings),
    ];
    if (!changes.includes(true)) return;
    for (const peer of this.#options.link.peers) this.#announceChange(peer);
  }

  /** Resolves once the peer's site is known. Rejects if the comparison fails. */
  async whenKnown(peer: string): Promise<void> {
    const member = this.#members.get(peer);
    if (member?.kind === 'unknown') await this.#compare(peer, member);
  }

  /** Retries comparisons, and begins and ends rollouts. Call it every second. */
  tick(): void {
    const nowMs = this.#options.clock.monotonic();
    for (const [name, member] of this.#members) {
      if (member.leftAtMs !== undefined) {
        if (nowMs - member.leftAtMs > ROLLOUT_MS) this.#members.delete(name);
      } else if (member.isStale) {
        this.#compareAgain(name);
      } else if (member.kind === 'same-site') {
        this.#classify(name, member);
      } else if (member.kind === 'other-site' && this.#sameSiteUntilMs(name) > nowMs) {
        // A killed predecessor can be declared dead after its replacement has joined.
        this.#announceChange(name);
      }
    }
  }

  #onJoined(peer: string): void {
    const sameSiteUntilMs = this.#members.get(peer)?.sameSiteUntilMs ?? -Infinity;
    // A flapping link can end before the comparison does, which must not merge two sites.
    const kind = this.isOtherSite(peer) ? 'other-site' : 'unknown';
    const surgeUntilMs = this.#surgeUntilMs(peer);
    this.#members.set(peer, { kind, sameSiteUntilMs, surgeUntilMs, isStale: true });
    // Only one side may notice a rejoin.
    this.#announceChange(peer);
  }

  #onLeft(peer: string): void {
    this.#destinations.value.forget(peer);
    this.#settings.value.forget(peer);
    const member = this.#members.get(peer);
    if (member === undefined) return;
    member.leftAtMs = this.#options.clock.monotonic();
    member.sameSiteUntilMs = Math.min(member.sameSiteUntilMs, member.leftAtMs + ROLLOUT_MS);
  }

  #announceChange(peer: string): void {
    this.#settings.channel.send(peer, new Uint8Array(), 'compare');
    this.#compareAgain(peer);
  }

  /** If a comparison is in progress, the member stays marked and `tick` starts another. */
  #compareAgain(peer: string): void {
    const member = this.#members.get(peer);
    if (member === undefined) return;
    member.isStale = true;
    this.#compare(peer, member).catch((err: unknown) =>
      this.#options.logger.debug('failed to compare destinations; will retry', { peer, err }),
    );
  }

  #compare(peer: string, member: Member): Promise<void> {
    return (member.comparison ??= this.#request(peer, member).finally(() => {
      member.comparison = undefined;
    }));
  }

  async #request(peer: string, member: Member): Promise<void> {
    member.isStale = false;
    try {
      const untilMs = await this.#ask(this.#destinations, peer).catch((error: unknown) => {
        if (!isUnsupported(error)) throw error;
        return this.#ask(this.#settings, peer);
      });
      member.sameSiteUntilMs = Math.max(this.#sameSiteUntilMs(peer), untilMs);
      this.#classify(peer, member);
    } catch (error) {
      member.isStale = !isUnsupported(error);
      if (member.isStale) throw error;
      member.kind = 'exempt';
      this.#options.onSameSite?.();
    }
  }

  /** Resolves with the time until which the peer counts this replica to its site. */
  async #ask({ channel, value }: Comparison, peer: string): Promise<number> {
    const data = await channel.request(peer, requestCodec.encode(value.point), REQUEST_TIMEOUT_MS);
    const response = responseCodec.decode(data);
    if (value.matches(peer, response)) return Infinity;
    return this.#options.clock.monotonic() + Math.min(response.rolloutMs, ROLLOUT_MS);
  }

  async #respond(value: PrivateEquality, point: string, peer: string): Promise<Uint8Array> {
    const response = await value.respond(peer, point);
    const rolloutMs = this.#sameSiteUntilMs(peer) - this.#options.clock.monotonic();
    return responseCodec.encode({ ...response, rolloutMs: Math.max(0, Math.floor(rolloutMs)) });
  }

  #classify(peer: string, member: Member): void {
    const { clock, onSameSite, onOtherSite } = this.#options;
    const kind = member.sameSiteUntilMs > clock.monotonic() ? 'same-site' : 'other-site';
    if (kind === member.kind) return;
    member.kind = kind;
    if (kind === 'same-site') onSameSite?.();
    else onOtherSite?.(peer);
  }

  /** Until when the peer belongs to this site if its destinations differ. */
  #sameSiteUntilMs(peer: string): number {
    const ownMs = this.#members.get(peer)?.sameSiteUntilMs ?? -Infinity;
    const inheritedMs = this.#predecessorOf(peer)?.sameSiteUntilMs ?? -Infinity;
    const untilMs = Math.max(ownMs, inheritedMs, this.#siblingUntilMs(peer));
    return Math.min(untilMs, this.#options.clock.monotonic() + ROLLOUT_MS);
  }

  /**
   * A replica that joins before its predecessor leaves has only the name of its service in common with it. DNS can list
   * it later than it joins. An address that the name has always listed is a fixed server, which may be another site.
   */
  #siblingUntilMs(peer: string): number {
    const { directory, configuredPeers, clock } = this.#options;
    const untilMs = this.#members.get(peer)?.surgeUntilMs ?? -Infinity;
    if (untilMs <= clock.monotonic()) return -Infinity;
    const isSibling = directory.current.some(
      ({ member }) => member.name === peer && configuredPeers.wasAddedToOwnName(member.endpoint),
    );
    return isSibling ? untilMs : -Infinity;
  }

  /**
   * Sites can share a DNS name too, and a restart must not merge them. So only a replica that was running before the peer
   * joined, and knows of no other site, takes it for a replacement. Several replacements can join at the same time.
   */
  #surgeUntilMs(peer: string): number {
    const { directory, clock } = this.#options;
    const known = directory.current.find(({ member }) => member.name === peer);
    const isOnlySite = this.#members
      .entries()
      .every(([name, each]) => this.isSameSite(name) || each.surgeUntilMs > clock.monotonic());
    return known?.isNewcomer === true && isOnlySite
      ? known.firstJoinedAtMs + ROLLOUT_MS
      : -Infinity;
  }

  /** With several sites, the next member to join may belong to any of them, so only the same address counts. */
  #predecessorOf(peer: string): Member | undefined {
    const { current, departed } = this.#options.directory;
    const newcomer = current.find(({ member }) => member.name === peer)?.member;
    const predecessor = [...current, ...departed].find((each) => each.successor === peer)?.member;
    if (newcomer === undefined || predecessor === undefined) return undefined;
    const isCertain =
      sameEndpoint(newcomer.endpoint, predecessor.endpoint) ||
      this.#members.keys().every((name) => name === peer || this.isSameSite(name));
    return isCertain ? this.#members.get(predecessor.name) : undefined;
  }
}

/** Whether the peer lacks the channel of a request. */
function isUnsupported(error: unknown): boolean {
  return error instanceof CodedError && error.code === 'link-remote';
}
