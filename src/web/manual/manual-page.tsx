import { createElement, useEffect } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { page as acknowledgements } from '../../../docs/guides/acknowledgements.md';
import { page as escalation } from '../../../docs/guides/escalation.md';
import { page as heartbeatMonitoring } from '../../../docs/guides/heartbeat-monitoring.md';
import { page as history } from '../../../docs/guides/history.md';
import { page as inhibition } from '../../../docs/guides/inhibition.md';
import { page as maintenanceWindows } from '../../../docs/guides/maintenance-windows.md';
import { page as routing } from '../../../docs/guides/routing.md';
import { page as schedules } from '../../../docs/reference/schedules.md';
import { page as silences } from '../../../docs/guides/silences.md';
import type { HashRoute } from '../base/hash-route.ts';
import { usePageTitle } from '../base/page-title.ts';
import { useT } from '../i18n/i18n.tsx';
import { listStates } from '../ui/list/list-state.ts';
import { Empty } from '../ui/states.tsx';
import type { ManualTopic } from './manual-links.ts';
import type { RenderedNode, RenderedPage } from './rendered-page.ts';
import './manual.css';

const PAGES: Readonly<Record<ManualTopic, RenderedPage>> = {
  acknowledgements,
  escalation,
  'heartbeat-monitoring': heartbeatMonitoring,
  history,
  inhibition,
  'maintenance-windows': maintenanceWindows,
  routing,
  schedules,
  silences,
};

/** A page of the manual. It is bundled, so that help works without internet access. */
export function ManualPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const page = Object.entries(PAGES).find(([topic]) => topic === route.segments[1])?.[1];
  const section = route.segments[2];
  usePageTitle(page?.title);
  useEffect(() => {
    const main = document.getElementById('main');
    const state = listStates.current();
    if (state.scrollTop > 0) main?.scrollTo(0, state.scrollTop);
    else if (section !== undefined) document.getElementById(`section-${section}`)?.scrollIntoView();
    const save = (): void => void (state.scrollTop = main?.scrollTop ?? 0);
    main?.addEventListener('scroll', save, { passive: true });
    return () => main?.removeEventListener('scroll', save);
  }, [section]);
  if (page === undefined) return <Empty icon="search" title={t('manual.unknown')} />;
  return (
    <div className="page page-narrow manual">
      {createElement('article', { lang: 'en' }, ...page.content.map(toReact))}
      <p className="soft">{t('manual.source', { path: page.path })}</p>
    </div>
  );
}

function toReact(node: RenderedNode): ReactNode {
  if (typeof node === 'string') return node;
  return createElement(node.tag, node.attributes, ...node.children.map(toReact));
}
