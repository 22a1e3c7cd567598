import type { ReactElement, ReactNode } from 'react';
import { useCount, useT } from '../i18n/i18n.tsx';
import { usePlannedSilences } from '../queries/silences.ts';

const PAGES = ['silences', 'planned'] as const;

/** Tabs for silences and planned silences. The planned tab is hidden when empty. */
export function SilencesTabs({
  here,
  children,
}: {
  readonly here: (typeof PAGES)[number];
  readonly children?: ReactNode;
}): ReactElement {
  const t = useT();
  const count = useCount();
  const planned = usePlannedSilences().data?.planned.length ?? 0;
  const counts = { silences: 0, planned };
  return (
    <div className="page-head">
      <div className="heads">
        {PAGES.filter((page) => page !== 'planned' || page === here || planned > 0).map((page) =>
          page === here ? (
            <h1 key={page}>{t(`nav.${page}`)}</h1>
          ) : (
            <a key={page} href={`#/${page}`}>
              {t(`nav.${page}`)}{' '}
              {counts[page] > 0 && <span className="alert-count">{count(counts[page])}</span>}
            </a>
          ),
        )}
      </div>
      {children}
    </div>
  );
}
