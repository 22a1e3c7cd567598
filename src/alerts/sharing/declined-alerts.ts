import type { Clock } from '../../base/clock.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { isResolvedAt, RESOLVED_RETENTION_MS } from '../alert.ts';
import { isFromRuleEvaluator } from '../expiry.ts';
import type { AlertBody, AlertCopy } from './protocol.ts';
import type { SharedAlerts } from './shared-alerts.ts';
import type { Sites } from './sites.ts';

/** How long a peer may take to restart before this replica takes over its alerts. */
const TAKEOVER_DELAY_MS = MINUTE_MS;

interface DeclinedAlert {
  readonly copy: AlertCopy & { readonly body: AlertBody };
  readonly skewMs: number;
  /** The peer that is known to have the alert, or since when there is none (monotonic). */
  holder: { readonly peer: string } | { readonly missingSinceMs: number };
}

/** Returns which of the alerts the peer stores. Never rejects. */
export type Lookup = (peer: string, keys: readonly number[]) => Promise<readonly number[]>;

export interface DeclinedAlertsOptions {
  readonly alerts: SharedAlerts;
  /** Undefined if all alerts are shared. */
  readonly sites: Sites | undefined;
  readonly clock: Clock;
}

/**
 * Keeps the alerts of other sites out of the store, so that they neither notify nor inhibit here. It retains their latest
 * copies, because the other site may in fact be a replica behind the same load balancer.
 */
export class DeclinedAlerts {
  readonly #options: DeclinedAlertsOptions;
  readonly #declined = new Map<number, DeclinedAlert>();
  #isTakingOver = false;

  constructor(options: DeclinedAlertsOptions) {
    this.#options = options;
  }

  get firingCount(): number {
    const isFiring = ({ copy }: DeclinedAlert): boolean => copy.summary.status === 'firing';
    return this.#declined.values().reduce((count, each) => count + Number(isFiring(each)), 0);
  }

  isFiring(key: number): boolean {
    return this.#declined.get(key)?.copy.summary.status === 'firing';
  }

  /** Like `SharedAlerts.merge`, but declines another site's alert. `peer` is undefined for a record, which has no origin. */
  merge(copy: AlertCopy, skewMs: number, peer?: string): boolean {
    const { alerts, clock } = this.#options;
    const { summary, body } = copy;
    if (body === undefined || this.#accepts(summary.key, peer)) return alerts.merge(copy, skewMs);
    // Its notification is no longer due, so the tombstone is enough.
    if (summary.status === 'expired' || summary.firing.hasEnded)
      return alerts.merge({ summary }, skewMs);
    const known = this.#declined.get(summary.key);
    if (known === undefined && !alerts.admission.admit()) return false;
    if (known !== undefined && known.copy.summary.version > summary.version) return true;
    const holder =
      peer === undefined ? (known?.holder ?? { missingSinceMs: clock.monotonic() }) : { peer };
    this.#declined.set(summary.key, { copy: { summary, body }, skewMs, holder });
    return true;
  }

  onPeerLeft(peer: string): void {
    this.update();
    const missing = { missingSinceMs: this.#options.clock.monotonic() };
    for (const declined of this.#declined.values())
      if (peerOf(declined) === peer) declined.holder = missing;
  }

  /** Drops the copies that have ended, and stores those that have become acceptable. */
  update(): void {
    for (const [key, declined] of this.#declined) {
      if (this.#hasEnded(declined)) this.#declined.delete(key);
      else if (this.#accepts(key, peerOf(declined))) this.#accept(key, declined);
    }
  }

  /**
   * Stores the alerts that no other site has any more, so that they are notified. A rule evaluator's are dropped: behind a
   * load balancer, its next resend arrives here, and otherwise they are not this team's.
   */
  async takeOver(lookUp: Lookup): Promise<void> {
    const { sites, clock } = this.#options;
    if (sites === undefined || this.#isTakingOver) return;
    const isOrphan = ({ holder }: DeclinedAlert): boolean =>
      'missingSinceMs' in holder && clock.monotonic() - holder.missingSinceMs >= TAKEOVER_DELAY_MS;
    const orphans = new Map(this.#declined.entries().filter(([, each]) => isOrphan(each)));
    if (orphans.size === 0) return;
    this.#isTakingOver = true;
    await Promise.all(
      sites.otherPeers.map(async (peer) => {
        for (const key of await lookUp(peer, [...orphans.keys()])) {
          const declined = orphans.get(key);
          if (declined !== undefined) declined.holder = { peer };
        }
      }),
    );
    this.#isTakingOver = false;
    for (const [key, declined] of orphans) {
      if (this.#declined.get(key) !== declined || !isOrphan(declined)) continue;
      if (isFromRuleEvaluator(declined.copy.body)) this.#declined.delete(key);
      else this.#accept(key, declined);
    }
  }

  /** An alert that fires here needs its resends and its resolution, whichever replica receives them. */
  #accepts(key: number, peer: string | undefined): boolean {
    const { alerts, sites, clock } = this.#options;
    if (sites === undefined) return true;
    if (peer === undefined ? sites.isSingleSite : sites.isSameSite(peer)) return true;
    const existing = alerts.existing(key);
    return existing !== undefined && !isResolvedAt(existing, clock.now());
  }

  /** At the heap limit, the copy stays for the next attempt. */
  #accept(key: number, { copy, skewMs }: DeclinedAlert): void {
    if (this.#options.alerts.merge(copy, skewMs)) this.#declined.delete(key);
  }

  /** A resolved copy is kept until a flush has reported it, because its notification would be lost with the peer. */
  #hasEnded({ copy: { summary }, skewMs }: DeclinedAlert): boolean {
    const { alerts, clock } = this.#options;
    const isFiring = summary.status === 'firing';
    const endMs = summary.endsAtMs + skewMs + (isFiring ? 0 : RESOLVED_RETENTION_MS);
    if (endMs <= clock.now()) return true;
    const end = alerts.summary(summary.key);
    if (end === undefined || end.status === 'firing' || end.version < summary.version) return false;
    return isFiring ? end.version > summary.version : end.firing.hasEnded;
  }
}

function peerOf({ holder }: DeclinedAlert): string | undefined {
  return 'peer' in holder ? holder.peer : undefined;
}
