import { useSyncExternalStore } from 'react';
import { readHashQuery } from './hash-query.ts';
import { absoluteUrl, type Query, queryString } from './http.ts';

/** A parsed location hash, such as `#/alerts?receiver=team`. */
export interface HashRoute {
  /** The path's segments, decoded: `['silences', 'new']`. */
  readonly segments: readonly string[];
  readonly params: URLSearchParams;
}

/** Never throws: unrecognized parts are empty. */
export function parseHash(hash: string): HashRoute {
  const text = hash.replace(/^#\/?/, '');
  const cut = text.indexOf('?');
  const path = cut < 0 ? text : text.slice(0, cut);
  const segments = path.split('/').filter((segment) => segment !== '');
  return {
    segments: segments.map(decode),
    params: readHashQuery(cut < 0 ? '' : text.slice(cut + 1)),
  };
}

/** Builds a hash URL. */
export function hrefOf(path: string, query: Query = {}): string {
  const text = queryString(query);
  return text === '' ? `#${path}` : `#${path}?${text}`;
}

/**
 * Navigates synchronously. Browsers fire `hashchange` later, so keys pressed in between (`g a`,
 * then `/`) would go to the previous page. `replace` adds no history entry.
 */
export function goTo(href: string, how: 'push' | 'replace' = 'push', state: unknown = null): void {
  if (href === window.location.hash) return;
  const navigate = (url: string): void => {
    if (how === 'push') window.history.pushState(state, '', url);
    else window.history.replaceState(window.history.state, '', url);
  };
  try {
    navigate(href);
  } catch {
    // If the page's URL has a password, Firefox 115 accepts only a URL without it, and Firefox 153 only one with it.
    navigate(absoluteUrl(href));
  }
  window.dispatchEvent(new HashChangeEvent('hashchange'));
}

/** The `history.state` of an entry that the tab has loaded, as opposed to navigated to within the web UI. */
const LOADED = 'loaded';

export function markLoadedEntry(): void {
  if (window.history.state === null) window.history.replaceState(LOADED, '');
}

/** Returns to the previous page of the web UI, or opens `fallback` if a link from elsewhere opened this one. */
export function goBack(fallback: string): void {
  if (window.history.state === LOADED) goTo(fallback, 'replace');
  else window.history.back();
}

export function useHash(): string {
  return useSyncExternalStore(subscribe, () => window.location.hash);
}

function subscribe(changed: () => void): () => void {
  window.addEventListener('hashchange', changed);
  return () => window.removeEventListener('hashchange', changed);
}

function decode(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}
