import type { SilenceSort, SilenceState, SilenceView } from '../../contract/silences.ts';
import {
  alertsHref,
  type AlertsView,
  DEFAULT_VIEW,
  filterText,
  readAlertsView,
  STATES,
} from '../alerts/alerts-url.ts';
import { hrefOf } from '../base/hash-route.ts';
import { formatMatcher } from '../base/matchers.ts';
import { wordsOf } from '../base/search-text.ts';
import type { SilenceListing } from '../queries/silences.ts';

export const TABS = ['active', 'pending', 'expired'] as const satisfies SilenceState[];
export const ORDERS = ['newest', 'creator'] as const satisfies SilenceSort[];

/** The state of the silence list. Its `filter` parameter is Alertmanager's. */
export interface SilencesView extends Pick<AlertsView, 'matchers' | 'texts' | 'unreadable'> {
  readonly state: SilenceState;
  readonly sort: SilenceSort | undefined;
}

export function readSilencesView(params: URLSearchParams): SilencesView {
  const { matchers, unreadable } = readAlertsView(params);
  return {
    matchers,
    unreadable,
    texts: [...new Set(wordsOf(params.get('search') ?? ''))],
    state: TABS.find((one) => one === params.get('state')) ?? 'active',
    sort: ORDERS.find((one) => one === params.get('sort')),
  };
}

export function silencesHref(view: SilencesView): string {
  const filter = view.matchers.length === 0 ? undefined : filterText(view.matchers);
  return hrefOf('/silences', { ...listingOf(view), filter });
}

export function listingOf({ state, matchers, texts, sort }: SilencesView): SilenceListing {
  return { state, filter: matchers.map(formatMatcher), search: texts.join(' ') || undefined, sort };
}

/** Link to the alerts that a silence matches. Uses only its first matcher set. */
export function alertsOfSilenceHref({ matcherSets }: SilenceView): string {
  return alertsHref({ ...DEFAULT_VIEW, matchers: matcherSets[0] ?? [], states: STATES });
}
