import type { ReactElement } from 'react';
import type { StatusResponse } from '../../contract/status.ts';
import { useT } from '../i18n/i18n.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import { displayNameOf } from './display-name.ts';

/** Whether an alert that is sent to one replica reaches all members, and if not, why. */
export function LoadBalancing({
  status,
}: {
  readonly status: StatusResponse;
}): ReactElement | null {
  const t = useT();
  const { loadBalancing: of, cluster, clusterHealth } = status;
  if (of === undefined || (cluster.peers.length < 2 && of.unjoined !== true)) return null;
  // `safe` says nothing about peers that are missing or cannot be reached.
  if (of.safe && clusterHealth?.state === 'degraded') return null;
  if (of.safe) return <p className="soft">{t('loadBalancing.safe')}</p>;
  // Sending every alert to every member would page both teams, so `OtherSites` has its own advice.
  if (of.obstacles.some(({ reason }) => reason === 'other-site')) return null;
  return (
    <WarningBox role="status">
      <strong>{t('loadBalancing.unsafe')}</strong>
      {of.unjoined && <div>{t('loadBalancing.unjoined')}</div>}
      {of.obstacles.map(
        ({ reason, member = t('loadBalancing.self') }) =>
          reason !== 'other-site' && (
            <div key={`${reason} ${member}`}>
              {t(`loadBalancing.${reason}`, { member: displayNameOf(member, status) })}
            </div>
          ),
      )}
    </WarningBox>
  );
}
