import type { Broadcaster } from '../../broadcaster.ts';
import { decodeClaim, encodeClaim } from './claim-message.ts';
import { SendingClaims, type SendingClaimsOptions } from './sending-claims.ts';

/** Gossip key of legacy claims. Alertmanager ignores it. */
export const CLAIMS_KEY = 'tocsin/claims';
/** How long a legacy claim holds back other replicas: half of the minimum flush timeout. */
const HOLD_MS = 5000;

interface GossipedClaimsOptions extends Omit<SendingClaimsOptions, 'broadcast' | 'holdMs'> {
  readonly peerTimeoutMs: number;
}

/** Connects legacy claims to their broadcast channel. */
export function gossipedClaims(
  broadcaster: Broadcaster,
  { peerTimeoutMs, ...options }: GossipedClaimsOptions,
): SendingClaims {
  const broadcast = broadcaster.channel(CLAIMS_KEY, (data) => claims.receive(decodeClaim(data)));
  const claims = new SendingClaims({
    ...options,
    broadcast: (claim) => broadcast(encodeClaim(claim)),
    holdMs: Math.min(HOLD_MS, peerTimeoutMs),
  });
  return claims;
}
