import type { ReactElement } from 'react';
import { useNow } from '../base/now.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { useUnsavedChanges } from '../queries/live.tsx';
import { Banner } from './banner.tsx';

/** One slow write in an alert storm needs no banner. */
const MIN_DURATION_MS = 5000;

/** Banner for changes that the disk or the shared database lacks. */
export function StorageBanner(): ReactElement | null {
  const t = useT();
  const language = useLanguage();
  const nowMs = useNow();
  const unsaved = useUnsavedChanges();
  if (unsaved === undefined) return null;
  const { stores, since, replication } = unsaved;
  const durationMs = nowMs - Date.parse(since);
  if (durationMs < MIN_DURATION_MS) return null;
  const [store = 'disk', other] = stores;
  const time = formatDuration(durationMs, language, true);
  const isAtRisk = store === 'disk' && replication === 'none';
  return (
    <Banner>
      <strong>{t(`unsaved.${other === undefined ? store : 'both'}`, { time })}</strong> ·{' '}
      {t(`unsaved.${isAtRisk ? 'atRisk' : replication}`)}
      <span className="wide-only"> · </span>
      <a href="#/status">{t('unsaved.show')}</a>
    </Banner>
  );
}
