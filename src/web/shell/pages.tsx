import { useQueryClient } from '@tanstack/react-query';
import { lazy, useEffect } from 'react';
import type { ComponentType } from 'react';
import { AlertsPage } from '../alerts/alerts-page.tsx';
import type { HashRoute } from '../base/hash-route.ts';
import { ApiError } from '../base/http.ts';
import type { TextKey } from '../i18n/i18n.tsx';

type PageComponent = ComponentType<{ readonly route: HashRoute }>;

const LOAD = {
  alert: async () => (await import('../alerts/alert-page.tsx')).AlertPage,
  notifications: async () =>
    (await import('../notifications/notifications-page.tsx')).NotificationsPage,
  silences: async () => (await import('../silences/silences-page.tsx')).SilencesPage,
  silence: async () => (await import('../silences/silence-page.tsx')).SilencePage,
  silenceForm: async () => (await import('../silences/silence-form-page.tsx')).SilenceFormPage,
  planned: async () => (await import('../planned/planned-page.tsx')).PlannedPage,
  acknowledgements: async () =>
    (await import('../acknowledgements/acknowledgements-page.tsx')).AcknowledgementsPage,
  onCall: async () => (await import('../on-call/on-call-page.tsx')).OnCallPage,
  routes: async () => (await import('../routes/routes-page.tsx')).RoutesPage,
  explain: async () => (await import('../explain/explain-page.tsx')).ExplainPage,
  review: async () => (await import('../review/review-page.tsx')).ReviewPage,
  status: async () => (await import('../status/status-page.tsx')).StatusPage,
  manual: async () => (await import('../manual/manual-page.tsx')).ManualPage,
  settings: async () => (await import('../settings/settings-page.tsx')).SettingsPage,
};

/** Reports a failed chunk load as a network error. The browser's message quotes the URL, which may have a password. */
function lazyPage(load: () => Promise<PageComponent>): PageComponent {
  return lazy(async () => ({
    default: await load().catch(() => {
      throw new ApiError(0, 'could not load this page: the server is unreachable or was upgraded');
    }),
  }));
}

type Entry = readonly [title: TextKey, page: PageComponent];

/** By the first segment of the route. */
const PAGES = new Map<string | undefined, Entry>([
  ['notifications', ['nav.notifications', lazyPage(LOAD.notifications)]],
  ['silences', ['nav.silences', lazyPage(LOAD.silences)]],
  ['planned', ['nav.planned', lazyPage(LOAD.planned)]],
  ['acknowledgements', ['nav.acknowledgements', lazyPage(LOAD.acknowledgements)]],
  ['on-call', ['nav.onCall', lazyPage(LOAD.onCall)]],
  ['routes', ['nav.routes', lazyPage(LOAD.routes)]],
  ['explain', ['nav.explain', lazyPage(LOAD.explain)]],
  ['review', ['nav.review', lazyPage(LOAD.review)]],
  ['status', ['nav.status', lazyPage(LOAD.status)]],
  ['help', ['nav.help', lazyPage(LOAD.manual)]],
  ['settings', ['nav.settings', lazyPage(LOAD.settings)]],
]);
const AlertPage = lazyPage(LOAD.alert);
const SilencePage = lazyPage(LOAD.silence);
const SilenceForm = lazyPage(LOAD.silenceForm);

export function pageOf({ segments: [page, id, action] }: HashRoute): Entry {
  if (page !== 'silences' || id === undefined)
    return PAGES.get(page) ?? ['nav.alerts', id === undefined ? AlertsPage : AlertPage];
  if (id === 'new') return ['silences.new', SilenceForm];
  return action === 'edit' ? ['silences.change', SilenceForm] : ['silence.title', SilencePage];
}

const IDLE_MS = 2000;

/**
 * Preloads the other pages when idle, so that they open instantly, even after the connection is
 * lost.
 */
export function usePreloadPages(): void {
  const client = useQueryClient();
  useEffect(() => {
    const timer = window.setInterval(() => {
      if (client.isFetching() > 0) return;
      window.clearInterval(timer);
      for (const load of Object.values(LOAD)) load().catch(() => undefined);
    }, IDLE_MS);
    return () => window.clearInterval(timer);
  }, [client]);
}
