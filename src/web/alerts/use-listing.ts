import { useMemo } from 'react';
import { formatMatcher } from '../base/matchers.ts';
import type { AlertListing } from '../queries/alerts.ts';
import { useConfiguration } from '../queries/configuration.ts';
import type { AlertsView } from './alerts-url.ts';

/** Converts a view to API query parameters. */
export function useListing(view: AlertsView): AlertListing {
  const configuration = useConfiguration();
  const { receiver } = view;
  // Existing links pass a receiver name, but the API expects a pattern.
  const isName = configuration.data?.receivers.some(({ name }) => name === receiver) ?? false;
  const pattern = isName ? receiver?.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&') : receiver;
  return useMemo(() => listingOf(view, pattern), [view, pattern]);
}

/** `receiver` is the pattern to send to the API. */
export function listingOf(view: AlertsView, receiver: string | undefined): AlertListing {
  return {
    filters: view.matchers.map(formatMatcher),
    receiver,
    person: view.person,
    states: view.states,
    acknowledged: view.acknowledged,
    texts: view.texts,
    sort: view.sort === 'name' ? undefined : view.sort,
    groupBy: view.groupBy === 'notification' ? undefined : view.groupBy,
  };
}
