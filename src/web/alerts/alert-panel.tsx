import type { ReactElement } from 'react';
import type { AlertView } from '../../contract/alert-view.ts';
import type { AlertDetail, AlertGroup } from '../../contract/alerts.ts';
import { AcknowledgeAlert, AcknowledgedNow } from '../acknowledgements/acknowledge-button.tsx';
import { useAlert, useTimeline } from '../queries/alerts.ts';
import { useT } from '../i18n/i18n.tsx';
import { EscalateButton } from '../incident-actions/escalate-button.tsx';
import { ExternalLinks } from '../ui/external-links.tsx';
import { Loading, QueryError } from '../ui/states.tsx';
import { Annotations, Facts, LabelList } from './alert-facts.tsx';
import { alertHref, explainHref, silenceAlertHref } from './alerts-url.ts';
import { Deliveries } from './deliveries.tsx';
import { type AlertLink, hasLink, linksOf } from './links.ts';
import { ResolveButton } from './resolve-button.tsx';
import { SilenceButtons, silenceIdOf } from './silence-buttons.tsx';
import { SuppressedBy } from './suppressed-by.tsx';
import { UnansweredBanner } from './unanswered.tsx';

interface AlertPanelProps {
  readonly alert: AlertView;
  readonly group: AlertGroup;
  /** The links that the group's header shows, which the panel omits. */
  readonly groupLinks?: readonly AlertLink[];
  readonly onFilter: (name: string, value: string) => void;
}

/**
 * The expanded view of an alert: annotations, links, notification status, suppression and labels.
 */
export function AlertPanel(props: AlertPanelProps): ReactElement {
  const { alert, onFilter } = props;
  const t = useT();
  const { data, error } = useAlert(alert.fingerprint);
  const detail = data ?? undefined;
  return (
    <div className="panel">
      <div className="panel-column">
        <Actions {...props} />
        <Links {...props} />
        <Annotations of={alert} shown={alert.summary} />
        <Next detail={detail} gone={data === null} error={error} />
      </div>
      <div className="panel-column">
        <Facts alert={alert} detail={detail} />
        <h3>{t('panel.labels')}</h3>
        <LabelList of={alert} onFilter={onFilter} />
      </div>
    </div>
  );
}

/**
 * An expanded group has one primary action: Acknowledge in its row while it is unanswered, and otherwise
 * Silence, which is in the header of a group with several alerts.
 */
function Actions({ alert, group }: AlertPanelProps): ReactElement {
  const t = useT();
  const isAlone = group.counts.total === 1;
  const isUnanswered = group.unanswered !== undefined;
  return (
    <div className="actions">
      {!(isAlone && isUnanswered) && <AcknowledgeAlert alert={alert} isPrimary={false} />}
      <SilenceButtons
        on={{ alerts: [alert] }}
        href={silenceAlertHref(alert)}
        label={t('alerts.silence')}
        silenceId={silenceIdOf(alert)}
        isPrimary={isAlone && !isUnanswered && alert.acknowledged === undefined}
      />
      <EscalateButton alerts={[alert]} />
      <ResolveButton alert={alert} />
    </div>
  );
}

function Links({ alert, groupLinks = [] }: AlertPanelProps): ReactElement {
  const t = useT();
  return (
    <div className="panel-links">
      <ExternalLinks
        of={linksOf(alert).filter((link) => !hasLink(groupLinks, link))}
        className=""
      />
      <a href={explainHref(alert.labels)}>{t('alerts.explain')}</a>
      <a href={alertHref(alert)}>{t('alerts.page')}</a>
    </div>
  );
}

function Next({
  detail,
  gone,
  error,
}: {
  readonly detail: AlertDetail | undefined;
  readonly gone: boolean;
  readonly error: Error | null;
}): ReactElement {
  const t = useT();
  if (gone) return <p className="soft">{t('panel.over')}</p>;
  if (detail === undefined) return error === null ? <Loading /> : <QueryError error={error} />;
  return (
    <>
      {detail.acknowledged !== undefined && (
        <AcknowledgedNow alert={detail} by={detail.acknowledged} />
      )}
      <UnansweredBanner alert={detail} />
      <SuppressedBy detail={detail} />
      <Notifications of={detail} />
    </>
  );
}

function Notifications({ of }: { readonly of: AlertDetail }): ReactElement {
  const t = useT();
  const { data, error } = useTimeline(of.fingerprint);
  return (
    <section>
      <h3>{t('panel.next')}</h3>
      {data !== undefined && <Deliveries timeline={data} alert={of} />}
      <QueryError error={error} />
    </section>
  );
}
