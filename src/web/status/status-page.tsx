import type { ReactElement } from 'react';
import type { InvalidTeamFile, StatusResponse } from '../../contract/status.ts';
import { visibleText } from '../base/safe-link.ts';
import { useConfiguration } from '../queries/configuration.ts';
import { useReloadFailures, useStatus } from '../queries/server.ts';
import { useT } from '../i18n/i18n.tsx';
import { ConfigWarnings } from '../routes/config-warnings.tsx';
import { Fact } from '../ui/fact.tsx';
import { Failure, Loading } from '../ui/states.tsx';
import { Age, Time } from '../ui/time.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import { TimeAgo } from '../ui/time-note.tsx';
import { ButtonConnections } from './button-connections.tsx';
import { ChangedFiles } from './changed-files.tsx';
import { ClusterCard } from './cluster-card.tsx';
import { ExpectedAlerts } from './expected-alerts.tsx';
import { HistoryReach } from './history-reach.tsx';
import { displayNameOf } from './display-name.ts';
import { LastAlert } from './last-alert.tsx';
import { ReceiversTable } from './receivers-table.tsx';
import { StorageProblems } from './storage-problems.tsx';
import './status.css';

/** Version, cluster, configuration and the result of the last reload. */
export function StatusPage(): ReactElement {
  const t = useT();
  const { data, error, refetch } = useStatus();
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  return (
    <div className="page">
      <h1>{t('nav.status')}</h1>
      <ReloadFailures status={data} />
      <InvalidTeamFiles of={data.config.invalidTeamFiles ?? []} />
      <WebFileError error={data.config.webFileError} />
      <ChangedFiles of={data.config.changedFiles} />
      <UnreadableFiles />
      <StorageProblems of={data.storage.problems} />
      <div className="status-cards">
        <Server of={data} />
        <ClusterCard status={data} />
      </div>
      <ReceiversTable />
      {data.buttons !== undefined && <ButtonConnections of={data.buttons} />}
      <ExpectedAlerts />
      <section className="card">
        <h2>{t('status.config')}</h2>
        <p className="soft">{t('status.configText')}</p>
        <pre className="config" tabIndex={0} aria-label={t('status.config')}>
          {data.config.text}
        </pre>
      </section>
    </div>
  );
}

function ReloadFailures({ status }: { readonly status: StatusResponse }): readonly ReactElement[] {
  const t = useT();
  const { failures = [] } = useReloadFailures().data ?? {};
  return failures.map(({ replica, at, error, loadedAt }) => (
    <WarningBox key={replica ?? ''} className="warning-bad">
      <strong>
        {replica !== undefined && `${displayNameOf(replica, status)}: `}
        {t('status.reloadFailed')} (<Age at={at} /> {t('ago')})
      </strong>
      <pre>{visibleText(error)}</pre>
      <span className="soft">
        {t('status.stillOld')} <Time at={loadedAt} />
      </span>
    </WarningBox>
  ));
}

function InvalidTeamFiles({
  of,
}: {
  readonly of: readonly InvalidTeamFile[];
}): readonly ReactElement[] {
  const t = useT();
  return of.map(({ team, error, hasPreviousVersion }) => (
    <WarningBox key={team} className="warning-bad">
      <strong>{t('status.teamFileInvalid', { team: visibleText(team) })}</strong>
      <pre>{visibleText(error)}</pre>
      <span className="soft">
        {t(hasPreviousVersion ? 'status.teamFileStillOld' : 'status.teamFileSkipped')}
      </span>
    </WarningBox>
  ));
}

function WebFileError({ error }: { readonly error: string | undefined }): ReactElement | null {
  const t = useT();
  if (error === undefined) return null;
  return (
    <WarningBox className="warning-bad">
      <strong>{t('status.webFileInvalid')}</strong>
      <pre>{visibleText(error)}</pre>
      <span className="soft">{t('status.webFileStillOld')}</span>
    </WarningBox>
  );
}

/** The other configuration warnings are only on the Routes page. */
function UnreadableFiles(): ReactElement {
  const { warnings: all = [] } = useConfiguration().data ?? {};
  const warnings = all.filter(({ code }) => code === 'file_unreadable' || code === 'file_empty');
  return <ConfigWarnings of={{ warnings, warningCount: warnings.length }} />;
}

function Server({ of }: { readonly of: StatusResponse }): ReactElement {
  const t = useT();
  const { version, revision, branch, buildDate, node } = of.version;
  const { active, pending, expired } = of.silences;
  return (
    <section className="card">
      <h2>{t('status.server')}</h2>
      <dl className="facts">
        <Fact name={t('status.version')}>
          {version} <span className="soft mono">{revision.slice(0, 12)}</span>{' '}
          <span className="soft">{branch}</span>
        </Fact>
        {buildDate !== '' && (
          <Fact name={t('status.built')}>
            <Time at={buildDate} />
          </Fact>
        )}
        <Fact name="Node">{node.replace(/^node/, '')}</Fact>
        <Fact name={t('status.started')}>
          <TimeAgo at={of.startedAt} />
        </Fact>
        <Fact name={t('status.loaded')}>
          <Time at={of.config.loadedAt} />
        </Fact>
        <Fact name={t('nav.alerts')}>
          {t('status.alerts', {
            alerts: of.alerts,
            groups: t('routes.groups', { n: of.groups }),
          })}
        </Fact>
        <Fact name={t('status.lastAlert')}>
          <LastAlert of={of} />
        </Fact>
        <Fact name={t('nav.silences')}>{t('status.silences', { active, pending, expired })}</Fact>
        <Fact name={t('status.history')}>
          <HistoryReach of={of.history} />
        </Fact>
      </dl>
    </section>
  );
}
