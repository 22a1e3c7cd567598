import type { ReactElement } from 'react';
import type { FlushView } from '../../contract/history.ts';
import { integrationName } from '../../contract/recipient-names.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useReasonText } from '../timeline/escalation-text.ts';
import { MutedBy } from '../timeline/muted-by.tsx';
import { failureReason } from '../ui/failure-reason.ts';
import { useFiringCounts } from '../ui/group-texts.ts';
import { outcomeText } from '../ui/outcome-text.ts';
import { Time } from '../ui/time.tsx';

/** A table of flushes, newest first. */
export function Flushes({
  of,
  title,
  withReceiver = false,
}: {
  readonly of: readonly FlushView[];
  readonly title: string;
  /** Adds a receiver column. */
  readonly withReceiver?: boolean;
}): ReactElement {
  const t = useT();
  const counts = useFiringCounts();
  const withReplica = of.some(({ replicaName }) => replicaName !== undefined);
  return (
    <table className="table flushes">
      <caption>{title}</caption>
      <thead>
        <tr>
          <th scope="col">{t('flush.at')}</th>
          {withReplica && <th scope="col">{t('flush.replica')}</th>}
          {withReceiver && <th scope="col">{t('routes.receiver')}</th>}
          <th scope="col">{t('flush.alerts')}</th>
          <th scope="col">{t('flush.outcome')}</th>
        </tr>
      </thead>
      <tbody>
        {of.map((flush) => (
          <tr key={`${flush.replica ?? ''} ${flush.id}`}>
            <td>
              <Time at={flush.at} />
            </td>
            {withReplica && <td>{visibleText(flush.replicaName ?? flush.replica ?? '')}</td>}
            {withReceiver && <td>{visibleText(flush.via ?? flush.receiver)}</td>}
            <td>{counts(flush)}</td>
            <td>
              <Outcomes of={flush} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Outcomes({ of }: { readonly of: FlushView }): ReactElement {
  const t = useT();
  const reasonText = useReasonText();
  return (
    <>
      {of.muted.map((mute) => (
        <div key={mute.by}>
          <MutedBy of={mute} isStandalone />{' '}
          <span className="soft">({t('alerts.inGroup', { n: mute.alerts })})</span>
        </div>
      ))}
      {of.integrations.map((one) => (
        <div key={`${one.integration}/${one.index}`}>
          <span className="integration-name">{visibleText(integrationName(one))}</span>{' '}
          <span className={one.kind === 'failed' ? 'bad' : ''}>{outcomeText(one, t)}</span>{' '}
          <span className="soft">
            {reasonText(one, of)}
            {one.attempts !== undefined &&
              one.attempts > 1 &&
              ` · ${t('outcome.attempts', { n: one.attempts })}`}
            {one.message !== undefined && ` · ${visibleText(failureReason(one.message))}`}
          </span>
        </div>
      ))}
    </>
  );
}
