import { createElement } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { page as heartbeatMonitoring } from '../../../docs/guides/heartbeat-monitoring.md';
import { page as history } from '../../../docs/guides/history.md';
import { page as silences } from '../../../docs/guides/silences.md';
import type { HashRoute } from '../base/hash-route.ts';
import { usePageTitle } from '../base/page-title.ts';
import { useT } from '../i18n/i18n.tsx';
import { Empty } from '../ui/states.tsx';
import type { ManualTopic } from './manual-links.ts';
import type { RenderedNode, RenderedPage } from './rendered-page.ts';
import './manual.css';

const PAGES: Readonly<Record<ManualTopic, RenderedPage>> = {
  'heartbeat-monitoring': heartbeatMonitoring,
  history,
  silences,
};

/** A page of the manual. It is bundled, so that help works without internet access. */
export function ManualPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const page = Object.entries(PAGES).find(([topic]) => topic === route.segments[1])?.[1];
  usePageTitle(page?.title);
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
