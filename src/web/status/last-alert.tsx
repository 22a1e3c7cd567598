import type { ReactElement } from 'react';
import type { StatusResponse } from '../../contract/status.ts';
import { useT } from '../i18n/i18n.tsx';
import { manualHref } from '../manual/manual-links.ts';
import { useExpectedAlerts } from '../queries/server.ts';
import { TimeAgo } from '../ui/time-note.tsx';

/** When the last alert arrived. Never a warning, because a healthy Prometheus sends nothing. */
export function LastAlert({ of: { lastAlertAt } }: { readonly of: StatusResponse }): ReactElement {
  const t = useT();
  const lacksHeartbeat = useExpectedAlerts().data?.sources.length === 0;
  return (
    <>
      {lastAlertAt === undefined ? t('status.noAlert') : <TimeAgo at={lastAlertAt} />}
      {lacksHeartbeat && (
        <div>
          <a href={manualHref('heartbeat-monitoring')}>{t('status.heartbeatGuide')}</a>
        </div>
      )}
    </>
  );
}
