import type { ReactElement } from 'react';
import type { AlertDetail } from '../../contract/alerts.ts';
import { severityOf } from '../../contract/severity.ts';
import { AcknowledgeAlert, AcknowledgedNow } from '../acknowledgements/acknowledge-button.tsx';
import { goTo, type HashRoute } from '../base/hash-route.ts';
import { usePageTitle } from '../base/page-title.ts';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { Flushes } from '../explain/flushes.tsx';
import { useAlert, useAlertHistory, useTimeline } from '../queries/alerts.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { EscalateButton } from '../incident-actions/escalate-button.tsx';
import { useShortcuts } from '../shell/shortcuts.ts';
import { TimelineView } from '../timeline/timeline-view.tsx';
import { raiseToasts } from '../shell/toasts.tsx';
import { CopyLink } from '../ui/copy-link.tsx';
import { EndBadge } from '../ui/expiry.tsx';
import { ExternalLinks } from '../ui/external-links.tsx';
import { BackLink } from '../ui/list/back-link.tsx';
import { RecoveredBadge } from '../ui/recovered.tsx';
import { Empty, Loading, NotLoaded } from '../ui/states.tsx';
import { Age, ClockTime, useClockText } from '../ui/time.tsx';
import { UnavailablePeers } from '../ui/unavailable-peers.tsx';
import { Annotations, Facts, LabelList } from './alert-facts.tsx';
import {
  alertHref,
  alertsHref,
  explainHref,
  silenceAlertHref,
  DEFAULT_VIEW,
} from './alerts-url.ts';
import { RelatedAlerts } from './related-alerts.tsx';
import { ResolveButton } from './resolve-button.tsx';
import { DayStrip } from './day-strip.tsx';
import { Deliveries } from './deliveries.tsx';
import { linksOf } from './links.ts';
import { SilenceButtons, silenceIdOf } from './silence-buttons.tsx';
import { SuppressedBy } from './suppressed-by.tsx';
import { UnansweredBanner } from './unanswered.tsx';
import { locationOf } from './location.ts';
import '../explain/explain.css';
import './alerts.css';
import './alert-page.css';

/** The alert detail page. Its URL keeps working after the alert resolves. */
export function AlertPage({ route }: { readonly route: HashRoute }): ReactElement {
  const fingerprint = route.segments[1] ?? '';
  const alert = useAlert(fingerprint, true);
  return (
    <div ref={raiseToasts} className="page alert-page">
      <BackLink to="alerts" />
      {alert.data === null ? (
        <ForgottenAlert fingerprint={fingerprint} />
      ) : alert.data !== undefined ? (
        <AlertDetails alert={alert.data} at={route.params.get('at') ?? undefined} />
      ) : (
        <NotLoaded of={alert} />
      )}
    </div>
  );
}

interface AlertProps {
  readonly alert: AlertDetail;
  /** Selects an earlier firing for the timeline. */
  readonly at: string | undefined;
}

function AlertDetails({ alert, at }: AlertProps): ReactElement {
  const t = useT();
  const { labels, annotations, isOver = false } = alert;
  const name = labels['alertname'] ?? t('alerts.noName');
  const severity = labels['severity'] ?? '';
  usePageTitle(name);
  const { data: latest, isPending } = useTimeline(alert.fingerprint);
  // Waits for the timeline of the end, so that an expired alert is never green.
  const isEndKnown = isOver && !isPending && latest?.firing !== true;
  const silence = silenceAlertHref(alert);
  useShortcuts({
    s: () => goTo(silence),
    e: () => goTo(explainHref(labels)),
    a: () => document.querySelector<HTMLElement>('[data-acknowledge]')?.click(),
  });
  return (
    <>
      <header className="alert-title">
        <h1>
          {visibleText(name)}{' '}
          {severity !== '' && (
            <span className={`badge badge-${severityOf(labels)}`}>{visibleText(severity)}</span>
          )}{' '}
          {!isOver && <RecoveredBadge of={alert.recovered} />}
          {isEndKnown && <EndBadge isExpired={latest?.expiry !== undefined} />}
        </h1>
        <p className="alert-says">{visibleText(annotations['summary'] ?? '')}</p>
        <p className="soft">
          {visibleText([...locationOf(labels, {}, alert.reporterLabels), ''].join(' · '))}
          <FiringPeriod alert={alert} />
        </p>
      </header>
      <UnansweredBanner alert={alert} />
      <Actions alert={alert} silence={silence} />
      <DayStrip of={alert} />
      <Annotations of={alert} />
      <div className="alert-columns">
        <div>
          {alert.acknowledged !== undefined && (
            <AcknowledgedNow alert={alert} by={alert.acknowledged} />
          )}
          <SuppressedBy detail={alert} heading="h2" />
          <Notifications alert={alert} at={at} />
          <RelatedAlerts alert={alert} />
        </div>
        <div>
          <h2>{t('panel.labels')}</h2>
          <LabelList
            of={alert}
            onFilter={(label, value) =>
              goTo(
                alertsHref({ ...DEFAULT_VIEW, matchers: [{ name: label, operator: '=', value }] }),
              )
            }
          />
          <Facts alert={alert} detail={isOver ? undefined : alert} />
        </div>
      </div>
    </>
  );
}

function FiringPeriod({ alert }: { readonly alert: AlertDetail }): ReactElement {
  const t = useT();
  const language = useLanguage();
  const clock = useClockText();
  const { startsAt, endsAt, isOver = false } = alert;
  if (!isOver)
    return (
      <>
        {t('panel.since')} <ClockTime at={startsAt} /> (<Age at={startsAt} brief />)
      </>
    );
  const duration = formatDuration(Date.parse(endsAt) - Date.parse(startsAt), language, true);
  return <>{t('alert.firedBetween', { from: clock(startsAt), to: clock(endsAt), duration })}</>;
}

function Actions({
  alert,
  silence,
}: {
  readonly alert: AlertDetail;
  readonly silence: string;
}): ReactElement {
  const t = useT();
  const { labels, isOver = false } = alert;
  const isUnanswered = alert.unanswered !== undefined;
  return (
    <div className="actions">
      {!isOver && <AcknowledgeAlert alert={alert} isPrimary={isUnanswered} />}
      {!isOver && (
        <SilenceButtons
          on={{ alerts: [alert] }}
          href={silence}
          label={t('alerts.silence')}
          silenceId={silenceIdOf(alert)}
          isPrimary={!isUnanswered && alert.acknowledged === undefined}
        />
      )}
      {!isOver && <EscalateButton alerts={[alert]} />}
      {!isOver && <ResolveButton alert={alert} />}
      <ExternalLinks of={linksOf(alert)} />
      <a className="button button-small" href={explainHref(labels)}>
        {t('alerts.explain')}
      </a>
      <CopyLink href={alertHref(alert)} />
    </div>
  );
}

function Notifications({ alert, at }: AlertProps): ReactElement {
  const t = useT();
  const timeline = useTimeline(alert.fingerprint, at);
  const { data } = timeline;
  if (data === undefined) return <NotLoaded of={timeline} />;
  return (
    <>
      <section>
        <h2>{t('panel.next')}</h2>
        <UnavailablePeers peers={data.unavailablePeers} departed={data.departedPeers} />
        <Deliveries timeline={data} alert={alert} />
      </section>
      <TimelineView of={data} />
    </>
  );
}

/** Shown for an alert whose labels are no longer stored: only its notification history remains. */
function ForgottenAlert({ fingerprint }: { readonly fingerprint: string }): ReactElement {
  const t = useT();
  const history = useAlertHistory(fingerprint);
  const flushes = history.data?.flushes ?? [];
  const [last] = flushes;
  if (history.data === undefined && history.error === null) return <Loading />;
  if (last === undefined)
    return (
      <>
        <h1 className="sr-only">{t('nav.alerts')}</h1>
        <Empty icon="search" title={t('panel.unknown')} />
      </>
    );
  return (
    <>
      <h1>{visibleText(Object.values(last.groupLabels).join(' · '))}</h1>
      <p>{t('panel.over')}</p>
      <Flushes of={flushes} title={t('panel.history')} withReceiver />
    </>
  );
}
