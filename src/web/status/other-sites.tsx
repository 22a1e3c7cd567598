import type { ReactElement } from 'react';
import type { StatusResponse } from '../../contract/status.ts';
import { useT } from '../i18n/i18n.tsx';
import { displayNameOf } from './display-name.ts';

/** The members whose alerts this replica declines. That can be intended, so it is not shown as a problem. */
export function OtherSites({ status }: { readonly status: StatusResponse }): ReactElement | null {
  const t = useT();
  const { obstacles = [], declinedAlerts = 0 } = status.loadBalancing ?? {};
  const members = obstacles.flatMap(({ reason, member }) =>
    reason === 'other-site' && member !== undefined ? [member] : [],
  );
  if (members.length === 0 && declinedAlerts === 0) return null;
  return (
    <div role="status">
      {members.map((member) => (
        <p key={member}>{t('sites.member', { member: displayNameOf(member, status) })}</p>
      ))}
      {declinedAlerts > 0 && <p>{t('sites.declined', { n: declinedAlerts })}</p>}
      <p className="soft">{t('sites.remedy')}</p>
    </div>
  );
}
