import type { ReactElement } from 'react';
import type { StatusResponse } from '../../contract/status.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { TimeAgo } from '../ui/time-note.tsx';

const mib = (bytes: number): number => Math.round(bytes / 2 ** 20);

/** How far back the history reaches, and which limit decides that. */
export function HistoryReach({ of }: { readonly of: StatusResponse['history'] }): ReactElement {
  const t = useT();
  const language = useLanguage();
  if (of.error !== undefined) return <>{t('status.historyUnknown', { error: of.error })}</>;
  const { prunedBy = 'retention' } = of;
  // The oldest flush may have begun repeating long before the last deleted one.
  const since = prunedBy === 'retention' ? of.oldestAt : of.prunedUntil;
  return (
    <>
      {since !== undefined && (
        <div>
          {t('status.historySince')} <TimeAgo at={since} />
        </div>
      )}
      <div>
        {t('status.historySize', {
          n: of.flushes,
          used: mib(of.bytes),
          most: mib(of.volumeBytes ?? of.maxBytes),
        })}
      </div>
      <div className="soft">
        {t(`status.historyLimit.${prunedBy}`, { time: formatDuration(of.retentionMs, language) })}
      </div>
    </>
  );
}
