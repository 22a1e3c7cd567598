import type { ReactElement } from 'react';
import { useT } from '../i18n/i18n.tsx';
import { useReloadFailures } from '../queries/server.ts';
import { Banner } from './banner.tsx';

/** Banner for a rejected configuration on any replica. */
export function ReloadBanner(): ReactElement | null {
  const t = useT();
  const { failures = [] } = useReloadFailures().data ?? {};
  if (failures.length === 0) return null;
  const isClustered = failures.some(({ replica }) => replica !== undefined);
  return (
    <Banner>
      <strong>
        {t(isClustered ? 'reload.failedOn' : 'reload.failed', { n: failures.length })}
      </strong>{' '}
      · {t('reload.means')}
      <span className="wide-only"> · </span>
      <a href="#/status">{t('reload.show')}</a>
    </Banner>
  );
}
