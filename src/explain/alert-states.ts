import type { Alert } from '../alerts/alert.ts';
import type { AlertState, StateCounts } from '../contract/alert-view.ts';
import type { MutedBy, MuteView } from '../contract/common.ts';
import type { LabelSet } from '../labels/label-set.ts';
import type { Acknowledgement } from '../on-call/acknowledgements/acknowledgement.ts';
import type { RouteReader } from '../generation/route-reader.ts';
import { flushRouteOf } from '../routing/dispatch/flush-of.ts';
import type { Route } from '../routing/tree/route.ts';
import { muteView } from './views.ts';

type ReceiverFilter = (receiver: string) => boolean;

export interface ListedAlert {
  readonly alert: Alert;
  readonly muted: readonly MuteView[];
  readonly acknowledged: Acknowledgement | undefined;
}

const UNMUTED: readonly MuteView[] = [];

export const STATE_OF: Readonly<Record<MutedBy, AlertState>> = {
  silence: 'silenced',
  inhibition: 'inhibited',
  mute_time_interval: 'muted',
  active_time_interval: 'muted',
};

/**
 * Returns the silences and inhibitions that mute an alert, and the time intervals if they mute all of its routes. With
 * a receiver filter, routes to other receivers are ignored.
 */
export function mutesOf(
  labels: LabelSet,
  routes: RouteReader,
  mutedRoutes: MutedRoutes,
  nowMs: number,
  wantsReceiver?: ReceiverFilter,
): readonly MuteView[] {
  const { muters } = routes;
  const inhibited = muteView(muters.inhibition?.decide(labels, nowMs));
  const silenced = muteView(muters.silences?.decide(labels, nowMs));
  const byTime =
    mutedRoutes.size === 0 ? undefined : mutedRoutes.ofAll(routes.of(labels), wantsReceiver);
  if (inhibited === undefined && silenced === undefined && byTime === undefined) return UNMUTED;
  return [inhibited, byTime, silenced].filter((each) => each !== undefined);
}

/** The routes that time intervals currently mute. */
export class MutedRoutes {
  readonly #muted = new Map<Route, MuteView>();

  constructor({ all, muters }: Pick<RouteReader, 'all' | 'muters'>, nowMs: number) {
    const { timeIntervals } = muters;
    if (timeIntervals === undefined) return;
    for (const route of all) {
      const muted = muteView(timeIntervals.decide(flushRouteOf(route), nowMs));
      if (muted !== undefined) this.#muted.set(route, muted);
    }
  }

  get size(): number {
    return this.#muted.size;
  }

  of(route: Route): MuteView | undefined {
    return this.#muted.get(route);
  }

  /** If all routes to the wanted receivers are muted, returns the reason for the first. */
  ofAll(routes: readonly Route[], wantsReceiver: ReceiverFilter | undefined): MuteView | undefined {
    let first: MuteView | undefined;
    for (const route of routes) {
      if (wantsReceiver?.(route.options.receiver) === false) continue;
      const muted = this.of(route);
      if (muted === undefined) return undefined;
      first ??= muted;
    }
    return first;
  }
}

export function countStates(alerts: Iterable<ListedAlert>): StateCounts {
  const counts = { total: 0, active: 0, silenced: 0, inhibited: 0, muted: 0 };
  let acknowledged = 0;
  for (const { muted, acknowledged: by } of alerts) {
    counts.total++;
    if (by !== undefined) acknowledged++;
    if (muted.length === 0) counts.active++;
    for (const { by } of muted) counts[STATE_OF[by]]++;
  }
  return acknowledged === 0 ? counts : { ...counts, acknowledged };
}
