import {
  DEFAULT_WORKING_HOURS,
  REVIEW_SORTS,
  type ReviewSort,
} from '../../contract/review-options.ts';
import { hrefOf } from '../base/hash-route.ts';
import type { Query } from '../base/http.ts';
import { formatMatcher, type Matcher } from '../base/matchers.ts';
import {
  readNotificationsView,
  type Span,
  toIsoString,
} from '../notifications/notifications-url.ts';

export const DEFAULT_COUNT_BY = 'alertname';

/** The state of the review page, stored entirely in the URL. Without a start, the server reviews 7 days. */
export interface ReviewView extends Span {
  readonly matchers: readonly Matcher[];
  readonly receiver: string | undefined;
  readonly person?: string | undefined;
  /** Label names, separated by commas. */
  readonly countBy: string;
  readonly workingHours: string;
  readonly sort: ReviewSort;
}

export function readReviewView(params: URLSearchParams): ReviewView {
  const { fromMs, toMs, matchers, receiver, person } = readNotificationsView(params);
  return {
    fromMs,
    toMs,
    matchers,
    receiver,
    person,
    countBy: params.getAll('countBy').join(', ') || DEFAULT_COUNT_BY,
    workingHours: params.get('workingHours') || DEFAULT_WORKING_HOURS,
    sort: REVIEW_SORTS.find((sort) => sort === params.get('sort')) ?? 'notifications',
  };
}

/** The page and the API have the same parameters. Defaults are omitted. */
export function reviewParams(view: ReviewView): Query {
  const { fromMs, toMs, matchers, receiver, person, countBy, workingHours, sort } = view;
  return {
    from: toIsoString(fromMs),
    to: toIsoString(toMs),
    filter: matchers.map(formatMatcher),
    receiver,
    person,
    countBy:
      countBy === DEFAULT_COUNT_BY ? undefined : countBy.split(/[,，]/).map((name) => name.trim()),
    workingHours: workingHours === DEFAULT_WORKING_HOURS ? undefined : workingHours,
    sort: sort === 'notifications' ? undefined : sort,
  };
}

export function reviewHref(view: ReviewView): string {
  return hrefOf('/review', reviewParams(view));
}
