import type { ReactElement } from 'react';
import type { AlertView } from '../../contract/alert-view.ts';
import { distinguishingLabels } from '../alerts/brief.tsx';
import { locationOf } from '../alerts/location.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import type { AcknowledgeTarget } from './acknowledge-target.ts';

const MAX_LISTED = 4;

/** The alerts that will be acknowledged, with a warning if there are more than the user saw. */
export function TargetAlerts({
  target: { name, count, alerts, error },
}: {
  readonly target: AcknowledgeTarget;
}): ReactElement {
  const t = useT();
  if (error !== undefined)
    return (
      <p className="dialog-text field-error" role="alert">
        {error.message}
      </p>
    );
  if (alerts === undefined)
    return (
      <p className="dialog-text soft" role="status">
        {t('loading')}
      </p>
    );
  const listed = alerts.slice(0, MAX_LISTED);
  const hasDistinctObjects = new Set(listed.map(({ object }) => object)).size === listed.length;
  const names = hasDistinctObjects ? [] : distinguishingLabels(listed);
  return (
    <>
      {alerts.length > count && (
        <div className="warning-box" role="alert">
          <Icon name="alert" />
          <div>{t('acknowledge.added', { n: alerts.length - count })}</div>
        </div>
      )}
      <ul className="dialog-text dialog-list">
        {listed.map((alert) => (
          <li key={alert.fingerprint}>{visibleText(describe(alert, names, name))}</li>
        ))}
        {alerts.length > listed.length && (
          <li className="soft">{t('preview.more', { n: alerts.length - listed.length })}</li>
        )}
      </ul>
    </>
  );
}

/** The severity, name, location, object and `distinguishing` values, without repeating the dialog's `heading`. */
function describe(
  { labels, object, reporterLabels }: AlertView,
  distinguishing: readonly string[],
  heading: string,
): string {
  const values = new Set([
    labels['severity'],
    labels['alertname'],
    ...locationOf(labels, {}, reporterLabels),
    object,
    ...distinguishing.map((name) => labels[name]),
  ]);
  return (
    [...values].filter((value) => value !== undefined && value !== heading).join(' · ') || heading
  );
}
