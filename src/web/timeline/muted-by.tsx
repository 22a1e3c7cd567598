import type { ReactElement } from 'react';
import type { TimelineMute } from '../../contract/timeline.ts';
import { alertHref } from '../alerts/alerts-url.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';

/** `silenced by ada: storage is being replaced`, with links to silences and inhibiting alerts. */
export function MutedBy({ of }: { readonly of: TimelineMute }): ReactElement {
  const t = useT();
  const { by, ids, names = [], titles = [] } = of;
  if (by === 'inhibition' && ids.length === 0) return <>{t('mutedBy.inhibited')}</>;
  return (
    <>
      {t(`mutedBy.${by}`)} {ids.length === 0 && t('mutedBy.several')}
      {ids.map((id, i) => {
        const name = visibleText(titles[i] || names[i] || id);
        const href = hrefOf(by, id);
        return (
          <span key={id}>
            {i > 0 && ', '}
            {href === undefined ? name : <a href={href}>{name}</a>}
          </span>
        );
      })}
    </>
  );
}

function hrefOf(by: TimelineMute['by'], id: string): string | undefined {
  if (by === 'silence') return `#/silences/${encodeURIComponent(id)}`;
  return by === 'inhibition' ? alertHref({ fingerprint: id }) : undefined;
}
