import type { ReactElement } from 'react';
import type { AlertView } from '../../contract/alert-view.ts';
import { distinguishingLabels } from '../alerts/brief.tsx';
import { locationOf } from '../alerts/location.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import type { AcknowledgeTarget, TargetGroup } from './acknowledge-target.ts';

const MAX_LISTED = 4;

/** The alerts that will be acknowledged, with a warning if there are more than the user saw. */
export function TargetAlerts({
  target: { name, groups, error },
}: {
  readonly target: AcknowledgeTarget;
}): ReactElement {
  const t = useT();
  if (error !== undefined) return <Problem text={error.message} />;
  if (groups === undefined)
    return (
      <p className="dialog-text soft" role="status">
        {t('loading')}
      </p>
    );
  const [first] = groups;
  const added = groups.reduce((sum, group) => sum + group.added, 0);
  return (
    <>
      {added > 0 && (
        <div className="warning-box" role="alert">
          <Icon name="alert" />
          <div>{t('acknowledge.added', { n: added })}</div>
        </div>
      )}
      {first?.error !== undefined && (
        <Problem
          text={
            name === undefined ? t('acknowledge.failed', { n: groups.length }) : first.error.message
          }
        />
      )}
      {name === undefined ? (
        <GroupList groups={groups} />
      ) : (
        <AlertList alerts={first?.alerts ?? []} heading={name} />
      )}
    </>
  );
}

function Problem({ text }: { readonly text: string }): ReactElement {
  return (
    <p className="dialog-text field-error" role="alert">
      {text}
    </p>
  );
}

/** Lists every group, because a selection can include rows that were never on the screen. */
function GroupList({ groups }: { readonly groups: readonly TargetGroup[] }): ReactElement {
  const t = useT();
  return (
    <ul className="dialog-text dialog-groups" tabIndex={0} aria-label={t('selection.title')}>
      {groups.map(({ id, name, alerts, added, error }) => (
        <li key={id}>
          <span>{visibleText(name)}</span>
          <span className="soft nowrap">
            {t('alerts.inGroup', { n: alerts.length })}
            {added > 0 && <strong> {t('acknowledge.new', { n: added })}</strong>}
          </span>
          {error !== undefined && <span className="bad">{error.message}</span>}
        </li>
      ))}
    </ul>
  );
}

function AlertList({
  alerts,
  heading,
}: {
  readonly alerts: readonly AlertView[];
  readonly heading: string;
}): ReactElement {
  const t = useT();
  const listed = alerts.slice(0, MAX_LISTED);
  const hasDistinctObjects = new Set(listed.map(({ object }) => object)).size === listed.length;
  const names = hasDistinctObjects ? [] : distinguishingLabels(listed);
  return (
    <ul className="dialog-text dialog-list">
      {listed.map((alert) => (
        <li key={alert.fingerprint}>{visibleText(describe(alert, names, heading))}</li>
      ))}
      {alerts.length > listed.length && (
        <li className="soft">{t('preview.more', { n: alerts.length - listed.length })}</li>
      )}
    </ul>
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
