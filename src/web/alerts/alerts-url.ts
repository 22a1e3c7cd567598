import type { AlertState, AlertView } from '../../contract/alert-view.ts';
import type { AlertGroup } from '../../contract/alerts.ts';
import { hrefOf } from '../base/hash-route.ts';
import { formatMatcher, matchersOf, parseMatchers, type Matcher } from '../base/matchers.ts';

export const ORDERS = ['severity', 'newest', 'name'] as const;

/**
 * The state of the alerts page, stored entirely in the URL. Uses Alertmanager's parameters, so
 * existing links keep working.
 */
export interface AlertsView {
  readonly matchers: readonly Matcher[];
  /** Search terms; each alert must contain all of them. */
  readonly texts: readonly string[];
  /** A filter in the URL that could not be parsed. */
  readonly unreadable: string | undefined;
  /** A receiver's name or an anchored pattern. */
  readonly receiver: string | undefined;
  readonly person?: string | undefined;
  readonly states: readonly AlertState[];
  /** Filters by acknowledgement; undefined shows all alerts. */
  readonly acknowledged: boolean | undefined;
  readonly sort: (typeof ORDERS)[number];
  /** Label names, or the aggregation groups of the routing tree. */
  readonly groupBy: readonly string[] | 'notification';
}

/** In display order. */
export const STATES = ['active', 'silenced', 'inhibited', 'muted'] as const satisfies AlertState[];

/** The buttons of a row act on all of its alerts, so teams and severities get separate rows. */
const DEFAULT_GROUP_BY: readonly string[] = ['alertname', 'cluster', 'team', 'severity'];

/** The view for a URL without parameters: active alerts only. */
export const DEFAULT_VIEW: AlertsView = {
  matchers: [],
  texts: [],
  unreadable: undefined,
  receiver: undefined,
  states: ['active'],
  acknowledged: undefined,
  sort: 'severity',
  groupBy: DEFAULT_GROUP_BY,
};

export function readAlertsView(params: URLSearchParams): AlertsView {
  const matchers: Matcher[] = [];
  let unreadable: string | undefined;
  for (const text of params.getAll('filter')) {
    const parsed = parseMatchers(text);
    if (parsed.kind === 'ok') matchers.push(...parsed.matchers);
    else unreadable = text;
  }
  const receiver = params.get('receiver') ?? '';
  const sort = params.get('sort');
  const acknowledged = params.get('acknowledged');
  return {
    matchers,
    texts: params.getAll('text').filter((text) => text !== ''),
    unreadable,
    receiver: receiver === '' ? undefined : receiver,
    person: params.get('person') || undefined,
    states: STATES.filter((state) => (params.get(state) ?? String(state === 'active')) === 'true'),
    acknowledged:
      acknowledged === 'true' || acknowledged === 'false' ? acknowledged === 'true' : undefined,
    sort: ORDERS.find((one) => one === sort) ?? 'severity',
    groupBy: groupsIn(params),
  };
}

function groupsIn(params: URLSearchParams): AlertsView['groupBy'] {
  const custom = params.get('customGrouping');
  if (custom === 'true') return names(params.get('group') ?? '');
  return custom === 'false' ? 'notification' : DEFAULT_GROUP_BY;
}

/** The inverse of `readAlertsView`. */
export function alertsHref(view: AlertsView): string {
  const { matchers, texts, receiver, person, states, acknowledged, sort, groupBy } = view;
  const shown = (state: AlertState): string | undefined => {
    const on = states.includes(state);
    return on === (state === 'active') ? undefined : String(on);
  };
  return hrefOf('/alerts', {
    filter: matchers.length === 0 ? undefined : filterText(matchers),
    text: texts,
    receiver,
    person,
    active: shown('active'),
    silenced: shown('silenced'),
    inhibited: shown('inhibited'),
    muted: shown('muted'),
    acknowledged,
    sort: sort === 'severity' ? undefined : sort,
    ...groupParams(groupBy),
  });
}

function groupParams(groupBy: AlertsView['groupBy']): Readonly<Record<string, string>> {
  if (groupBy === 'notification') return { customGrouping: 'false' };
  const group = groupBy.join(',');
  return group === DEFAULT_GROUP_BY.join(',') ? {} : { customGrouping: 'true', group };
}

/** Link to the alerts routed to a receiver. */
export function alertsOfReceiverHref(receiver: string): string {
  return hrefOf('/alerts', { receiver });
}

/** Link to an alert; also valid after it resolves. */
export function alertHref({ fingerprint }: Pick<AlertView, 'fingerprint'>): string {
  return `#/alerts/${fingerprint}`;
}

/** Link to the alerts that have all of these labels, in any state. */
export function alertsWithHref(labels: Readonly<Record<string, string>>): string {
  return alertsHref({ ...DEFAULT_VIEW, matchers: matchersOf(labels), states: STATES });
}

/**
 * Link to the new silence form. `from` is the user's current view: matchers cannot express
 * receivers or states, so the form warns about affected alerts outside that view.
 */
export function newSilenceHref(matchers: readonly Matcher[], from?: AlertsView): string {
  return hrefOf('/silences/new', {
    filter: filterText(matchers),
    from: from === undefined ? undefined : alertsHref(from),
  });
}

/** Link to the silence form with all labels of an alert. */
export function silenceAlertHref({ fingerprint, labels }: AlertView): string {
  const filter = filterText(matchersOf(labels));
  return hrefOf('/silences/new', { filter, scope: 'group', alert: fingerprint });
}

/** All labels that a group's alerts share, and the view's matchers on other labels. */
export function groupMatchers(view: AlertsView, group: AlertGroup): readonly Matcher[] {
  const labels = { ...group.labels, ...group.shared };
  const added = view.matchers.filter(({ name }) => !Object.hasOwn(labels, name));
  return [...matchersOf(labels), ...added];
}

/** Link to the silence form with the `groupMatchers`. */
export function silenceGroupHref(view: AlertsView, group: AlertGroup): string {
  const [first] = group.alerts;
  if (first !== undefined && group.counts.total === 1) return silenceAlertHref(first);
  const matchers = groupMatchers(view, group);
  const from = { ...view, matchers, receiver: group.notified?.receiver ?? view.receiver };
  return `${newSilenceHref(matchers, from)}&scope=group`;
}

/** Link to the explain page for a label set. */
export function explainHref(labels: Readonly<Record<string, string>>): string {
  return hrefOf('/explain', { labels: filterText(matchersOf(labels)) });
}

export function explainAlertHref(fingerprint: string): string {
  return hrefOf('/explain', { fingerprint });
}

export function silenceHref(id: string): string {
  return `#/silences/${encodeURIComponent(id)}`;
}

export function filterText(matchers: readonly Matcher[]): string {
  return `{${matchers.map(formatMatcher).join(', ')}}`;
}

function names(text: string): string[] {
  return text
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');
}
