import { MINUTE_MS } from '../../base/duration.ts';
import type { Finding, Reason } from '../../cli/replay/replayer.ts';
import { Pairs } from '../../labels/pairs.ts';
import { OVERRUN_MS } from './play.ts';
import { type Delivery, deliveryTo, type Outcome, type Playback, type Target } from './playback.ts';
import { whyDelayed, whyNotNotified } from './reasons.ts';

/** The default `group_interval`. Any change to a group can shift its flushes by this much. */
const TOLERATED_DELAY_MS = 5 * MINUTE_MS;

/** `toMs` is the end of the recorded period. */
export function* differences(old: Playback, now: Playback, toMs: number): Iterable<Finding> {
  // The other configuration needs time to catch up, or a short delay at the very end would count as a loss.
  const isCompared = ({ notifiedAtMs = Infinity }: Delivery): boolean =>
    notifiedAtMs <= toMs + OVERRUN_MS / 2;
  for (const [index, after] of now.outcomes.entries()) {
    const before = old.outcomes[index];
    if (before === undefined) continue;
    for (const { target, flushedAtMs, isContinuation } of before.deliveries.filter(isCompared)) {
      const delivery = deliveryTo(after, target);
      if (delivery?.notifiedAtMs === undefined) {
        const kind = delivery !== undefined && isContinuation ? 'deduplicated' : 'lost';
        yield findingOf(kind, after, target, whyNotNotified(now.config, after, target));
        continue;
      }
      // A repeat can shift freely, but a notification that is now deduplicated waits for the next one.
      const delayMs = (isContinuation ? delivery.flushedAtMs : delivery.notifiedAtMs) - flushedAtMs;
      if (delayMs > TOLERATED_DELAY_MS)
        yield {
          ...findingOf('delayed', after, target, whyDelayed(now.config, after, delivery)),
          delayMs,
        };
    }
    for (const { target } of after.deliveries.filter(isCompared)) {
      if (deliveryTo(before, target)?.notifiedAtMs !== undefined) continue;
      const { message, location } = whyNotNotified(old.config, before, target);
      yield findingOf('gained', after, target, {
        message: `in the old configuration, ${message}`,
        location,
      });
    }
  }
}

/** One finding per firing and receiver. */
export function* unnotified({ config, outcomes }: Playback): Iterable<Finding> {
  for (const outcome of outcomes.filter(({ deliveries }) => deliveries.length === 0)) {
    const routes = config.match(Pairs.of(outcome.firing.labels));
    for (const [receiver, route] of new Map(routes.map((each) => [each.receiver, each]))) {
      const target = { id: route.route.id, recipient: { receiver }, route, isEscalation: false };
      yield findingOf('unnotified', outcome, target, whyNotNotified(config, outcome, target));
    }
  }
}

function findingOf(
  kind: Finding['kind'],
  { firing, deliveries }: Outcome,
  { recipient, isEscalation }: Target,
  reason: Reason,
): Finding {
  return {
    kind,
    ...recipient,
    firing,
    isEscalation,
    reachesNobody: deliveries.every(({ notifiedAtMs }) => notifiedAtMs === undefined),
    reason,
  };
}
