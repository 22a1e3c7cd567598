import type { ReactElement } from 'react';
import type { TimelineMute } from '../../contract/timeline.ts';
import { alertHref, silenceHref } from '../alerts/alerts-url.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';

interface MutedByProps {
  readonly of: TimelineMute & { readonly count?: number };
  /** Starts a line instead of continuing a sentence. */
  readonly isStandalone?: boolean;
  readonly maxNames?: number;
}

/** `silenced by ada: storage is being replaced`, with links to silences and inhibiting alerts. */
export function MutedBy({ of, isStandalone, maxNames = 3 }: MutedByProps): ReactElement {
  const t = useT();
  const { by, ids, names = [], titles = [], count } = of;
  if (by === 'inhibition' && ids.length === 0) return <>{t('mutedBy.inhibited')}</>;
  const shown = ids.slice(0, maxNames);
  const n = (count ?? ids.length) - shown.length;
  return (
    <span>
      {t(isStandalone ? `mute.${by}` : `mutedBy.${by}`)} {ids.length === 0 && t('mutedBy.several')}
      {shown.map((id, i) => {
        const name = visibleText(titles[i] || names[i] || id);
        const href = by === 'silence' ? silenceHref(id) : alertHref({ fingerprint: id });
        return (
          <span key={id}>
            {i > 0 && ', '}
            {by === 'silence' || by === 'inhibition' ? <a href={href}>{name}</a> : name}
          </span>
        );
      })}
      {/* The server truncates `ids`, so only `count` tells how many remain. */}
      {n > 0 && (count === undefined ? ', …' : ` ${t('alerts.others', { n })}`)}
    </span>
  );
}
