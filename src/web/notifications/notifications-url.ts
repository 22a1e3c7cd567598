import { hrefOf } from '../base/hash-route.ts';
import { formatMatcher, parseMatchers, type Matcher } from '../base/matchers.ts';
import type { Preferences } from '../base/preferences.ts';
import { DAY_MS } from '../base/time.ts';
import { fromParts, partsOf, parseParts } from '../base/zoned.ts';

export const OUTCOMES = ['failed', 'muted', 'sent'] as const;

/** The outcomes of a notification. A muted flush sends none, so it is listed only on request. */
export const NOTIFICATION_OUTCOMES = ['failed', 'sent'] as const;

/** A time range; undefined bounds are open. */
export interface Span {
  readonly fromMs: number | undefined;
  readonly toMs: number | undefined;
}

/** The state of the notifications page, stored entirely in the URL. */
export interface NotificationsView extends Span {
  /** At least one alert of the notification must match all of these. */
  readonly matchers: readonly Matcher[];
  /** Search terms; all must occur. */
  readonly texts: readonly string[];
  readonly receiver: string | undefined;
  readonly person?: string | undefined;
  /** A group ID. */
  readonly group: string | undefined;
  /** Empty means `NOTIFICATION_OUTCOMES`. */
  readonly outcomes: readonly (typeof OUTCOMES)[number][];
  /** Requests one row per firing instead of one per notification. See `showsFirings`. */
  readonly rows?: 'firings' | undefined;
}

/** Clears the filters that apply only to notifications. */
export const FIRING_ROWS: Partial<NotificationsView> = {
  rows: 'firings',
  texts: [],
  receiver: undefined,
  group: undefined,
  outcomes: [],
};

/** Firings are filtered only by time, labels and person, so any other filter lists notifications. */
export function showsFirings(view: NotificationsView): boolean {
  const hasFilter = view.texts.length + view.outcomes.length > 0 || (view.receiver ?? view.group);
  return view.rows === 'firings' && !hasFilter;
}

/** Invalid parameters are ignored. */
export function readNotificationsView(params: URLSearchParams): NotificationsView {
  const text = (name: string): string | undefined => params.get(name) || undefined;
  const timestamp = (name: string): number | undefined => {
    const given = params.get(name) ?? '';
    const ms = Date.parse(given);
    // Browsers turn April 31 into May 1.
    const isValidDay = parseParts({ day: given.slice(0, 10), time: '00:00' }, 'utc') !== undefined;
    return isValidDay && !Number.isNaN(ms) ? ms : undefined;
  };
  const outcomeParams = params.getAll('outcome');
  return {
    fromMs: timestamp('from'),
    toMs: timestamp('to'),
    matchers: params.getAll('filter').flatMap((filter) => {
      const parsed = parseMatchers(filter);
      return parsed.kind === 'ok' ? parsed.matchers : [];
    }),
    texts: params.getAll('text').filter((one) => one !== ''),
    receiver: text('receiver'),
    person: text('person'),
    group: text('group'),
    outcomes: OUTCOMES.filter((one) => outcomeParams.includes(one)),
    rows: text('rows') === 'firings' ? 'firings' : undefined,
  };
}

/** The inverse of `readNotificationsView`. */
export function notificationsHref(view: Partial<NotificationsView>): string {
  const { fromMs, toMs, matchers = [], texts = [], receiver, person, group, outcomes = [] } = view;
  return hrefOf('/notifications', {
    from: toIsoString(fromMs),
    to: toIsoString(toMs),
    receiver,
    person,
    group,
    outcome: outcomes,
    filter: matchers.map(formatMatcher),
    text: texts,
    rows: view.rows,
  });
}

export function toIsoString(ms: number | undefined): string | undefined {
  return ms === undefined ? undefined : new Date(ms).toISOString();
}

const NIGHT = { from: '20:00', to: '08:00' };

/** In the display time zone. Before 08:00, that is the current night. */
export function lastNight(nowMs: number, zone: Preferences['zone']): Span {
  const { day } = partsOf(nowMs, zone);
  // Step back from noon, which is safe across daylight saving changes.
  const before = partsOf(fromParts(day, '12:00', zone) - DAY_MS, zone).day;
  return { fromMs: fromParts(before, NIGHT.from, zone), toMs: fromParts(day, NIGHT.to, zone) };
}

export function midnight(atMs: number, zone: Preferences['zone']): number {
  return fromParts(partsOf(atMs, zone).day, '00:00', zone);
}
