import { Suspense, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { ReactElement } from 'react';
import { useSavedViews } from '../alerts/saved-views.ts';
import { goTo, parseHash, useHash, type HashRoute } from '../base/hash-route.ts';
import { changePreferences, usePreferences } from '../base/preferences.ts';
import { useConnection } from '../queries/live.tsx';
import { DialogHost } from '../ui/dialog.tsx';
import { Loading } from '../ui/states.tsx';
import { ConnectionBanner } from './connection.tsx';
import { ErrorBoundary } from './error-boundary.tsx';
import { FailingReceivers } from './failing-receivers.tsx';
import { Header } from './header.tsx';
import { HelpDialog } from './help.tsx';
import { pageOf, usePreloadPages } from './pages.tsx';
import { useResolvedLink } from './plus-links.ts';
import { ReloadBanner } from './reload-banner.tsx';
import { useShortcuts } from './shortcuts.ts';
import { StorageBanner } from './storage-banner.tsx';
import { useTabStatus } from './tab-status.ts';
import { ToastContainer } from './toasts.tsx';
import { VersionBanner } from './version-banner.tsx';

/** The application frame around the current page. */
export function Shell(): ReactElement {
  const hash = useHash();
  const route = parseHash(hash);
  const [, Page] = pageOf(route);
  const isResolved = useResolvedLink(hash);
  const [help, setHelp] = useState(false);
  const { zone } = usePreferences();
  const path = route.segments.join('/');
  const { kind } = useConnection();
  const isOld = kind === 'late' || kind === 'lost';
  useStartView(route);
  usePreloadPages();
  useTabStatus(route);
  useFocusOnPage(path);
  // All pages scroll in this element. Lists have their own, and restore their position.
  useLayoutEffect(() => {
    document.getElementById('main')?.scrollTo(0, 0);
  }, [path]);
  useShortcuts({
    '?': () => setHelp(true),
    'g a': () => goTo('#/alerts'),
    'g n': () => goTo('#/notifications'),
    'g s': () => goTo('#/silences'),
    'g r': () => goTo('#/routes'),
    'g e': () => goTo('#/explain'),
    'g t': () => goTo('#/status'),
    u: () => changePreferences({ zone: zone === 'utc' ? 'local' : 'utc' }),
  });
  return (
    <div className="shell">
      <Header route={route} onHelp={() => setHelp(true)} />
      <ConnectionBanner />
      <VersionBanner />
      <FailingReceivers />
      <StorageBanner />
      {/* The status page shows the errors themselves. */}
      {path !== 'status' && <ReloadBanner />}
      <main className={isOld ? 'main main-old' : 'main'} id="main" tabIndex={-1}>
        <ErrorBoundary key={path}>
          <Suspense fallback={<Loading />}>
            {isResolved ? <Page route={route} /> : <Loading />}
          </Suspense>
        </ErrorBoundary>
      </main>
      <ToastContainer />
      <DialogHost path={path} />
      <HelpDialog page={route.segments[0]} opened={help} onClose={() => setHelp(false)} />
    </div>
  );
}

/** Redirects an empty route to the start view. */
function useStartView({ segments, params }: HashRoute): void {
  const { start } = useSavedViews();
  const isBare = segments.length === 0 && params.toString() === '';
  const href = start?.href;
  useLayoutEffect(() => {
    if (isBare && href !== undefined) goTo(href, 'replace');
  }, [isBare, href]);
}

/**
 * Focuses the main element after navigation, for keyboard and screen reader users, unless it
 * already contains the focus.
 */
function useFocusOnPage(path: string): void {
  const before = useRef(path);
  useEffect(() => {
    if (before.current === path) return;
    before.current = path;
    const main = document.getElementById('main');
    if (main?.contains(document.activeElement) === false) main.focus({ preventScroll: true });
  }, [path]);
}
