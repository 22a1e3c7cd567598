import type { ReactElement } from 'react';
import type { GroupStatus, IntegrationStatus } from '../../contract/groups.ts';
import { integrationName } from '../../contract/recipient-names.ts';
import { useT } from '../i18n/i18n.tsx';
import { useFiringCounts, useTimings } from '../ui/group-texts.ts';
import { TimeNote } from '../ui/time-note.tsx';
import { Age, Countdown } from '../ui/time.tsx';
import { visibleText } from '../base/safe-link.ts';

/** The last notification of an aggregation group to each integration, and what its next flush will do. */
export function GroupStatusView({ group }: { readonly group: GroupStatus }): ReactElement {
  const t = useT();
  const timings = useTimings();
  return (
    <ul className="integrations">
      {group.integrations.map((integration) => (
        <li key={`${integration.integration}/${integration.index}`}>
          <IntegrationView of={integration} />
        </li>
      ))}
      <li className="soft" title={timings(group)}>
        {group.flushingSince === undefined ? (
          <>
            {t('group.nextFlush')} <Countdown to={group.nextFlushAt} />
          </>
        ) : (
          t(group.integrations.some((each) => each.pausedUntil) ? 'group.paused' : 'group.flushing')
        )}
      </li>
    </ul>
  );
}

function IntegrationView({ of }: { readonly of: IntegrationStatus }): ReactElement {
  const t = useT();
  const counts = useFiringCounts();
  const { lastTold, next, nextRepeatAt, failing, pausedUntil, acknowledged, undelivered = 0 } = of;
  return (
    <>
      <span className="mono">{visibleText(integrationName(of))}</span>{' '}
      {lastTold === undefined ? (
        <span className="soft">
          {t(of.unconfirmed ? 'integration.unconfirmed' : 'integration.never')}
        </span>
      ) : (
        <span>
          {t('integration.notified')} {counts(lastTold)},{' '}
          <span className="soft">
            <Age at={lastTold.at} /> {t('ago')}
          </span>
        </span>
      )}
      {next !== undefined && (
        <span className="soft">
          {' · '}
          {next === 'none'
            ? t(acknowledged ? 'integration.paused' : 'integration.nothingNew')
            : t(`reason.${next}`)}
        </span>
      )}
      {nextRepeatAt !== undefined && (
        <span className="soft">
          {' · '}
          {t(acknowledged ? 'integration.resumes' : 'integration.repeats')}{' '}
          <Countdown to={nextRepeatAt} />
        </span>
      )}
      {undelivered > 0 && <div className="bad">{t('health.ofGroup', { n: undelivered })}</div>}
      {failing !== undefined && (
        <span className="bad block">
          {t('integration.failing', { n: failing.attempts })} <Age at={failing.since} />
        </span>
      )}
      <TimeNote text="health.attemptSince" at={of.attemptStartedAt} />
      <TimeNote text="health.pausedUntil" at={pausedUntil} />
    </>
  );
}
