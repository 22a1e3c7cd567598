import { useContext } from 'react';
import type { CSSProperties, ReactElement } from 'react';
import { ActionButton, ActionLink } from '../access/action.tsx';
import type { AlertGroup } from '../../contract/alerts.ts';
import { severityOf } from '../../contract/severity.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { EscalateButton } from '../incident-actions/escalate-button.tsx';
import { Icon } from '../ui/icons.tsx';
import { ExternalLinks } from '../ui/external-links.tsx';
import { RecoveredBadge } from '../ui/recovered.tsx';
import { Age } from '../ui/time.tsx';
import { chosen, useAcknowledgeGroups } from './acknowledge-group.tsx';
import { AlertPanel } from './alert-panel.tsx';
import { explainAlertHref, explainHref, silenceAlertHref, silenceGroupHref } from './alerts-url.ts';
import type { Item, ItemActions } from './items.ts';
import { sharedLinksOf } from './links.ts';
import { problemsOf } from './notification-status.tsx';
import { SilenceButtons } from './silence-buttons.tsx';
import { MuteBadge } from './state-badge.tsx';
import { useClick } from './use-click.ts';
import { ListContext } from './view-context.ts';

/** Not counting the severity. */
const MAX_COLUMNS = 4;
/** Column width follows the length of the first value, within these limits. */
const COLUMN_CHARS = { min: 9, max: 42 };
const SEVERITY_LABELS = ['severity', 'priority'];

/** The labels that differ within a group. The severity is second, because a phone shows only two. */
function columnsOf({ differing }: AlertGroup): readonly string[] {
  const severity = SEVERITY_LABELS.filter((name) => differing.includes(name));
  const others = differing.filter((name) => !severity.includes(name));
  return [...others.slice(0, 1), ...severity, ...others.slice(1, MAX_COLUMNS)];
}

function widthsOf(group: AlertGroup): CSSProperties {
  const labels = group.alerts[0]?.labels ?? {};
  const widths = columnsOf(group).map((name) => {
    const letters = Math.max(name.length, labels[name]?.length ?? 0);
    return `minmax(0, ${Math.min(COLUMN_CHARS.max, Math.max(COLUMN_CHARS.min, letters))}fr)`;
  });
  const { active, total, acknowledged } = group.counts;
  const hasBadges =
    active < total ||
    acknowledged !== undefined ||
    problemsOf(group).length > 0 ||
    group.alerts.some(({ recovered }) => recovered !== undefined);
  // Each row is a grid of its own, so no column may depend on its content.
  return { '--columns': [...widths, hasBadges ? '200px' : '70px'].join(' ') } as CSSProperties;
}

/** The actions and shared links of a group, and its column headers. */
export function ColumnsLine({
  item: { group, firstPage },
}: {
  readonly item: Extract<Item, { kind: 'columns' }>;
}): ReactElement {
  const t = useT();
  const { view } = useContext(ListContext);
  const row = chosen(group);
  const openDialog = useAcknowledgeGroups();
  const isUnanswered = group.unanswered !== undefined;
  return (
    <div
      className={`alert-table alert-${group.severity}${group.counts.active === 0 ? ' alert-quiet' : ''}`}
    >
      <div className="actions">
        {/* The row of an unanswered group already has this button. */}
        {row.count > 0 && !isUnanswered && (
          <ActionButton
            on={{ group }}
            className="button button-small"
            onClick={() => openDialog([row])}
          >
            <Icon name="user-check" size={14} />
            {t('alerts.acknowledgeAll', { n: row.count })}
          </ActionButton>
        )}
        <SilenceButtons
          on={{ group }}
          href={silenceGroupHref(view, group)}
          label={t('alerts.silenceThisGroup')}
          silenceId={group.counts.silenced === group.counts.total ? group.silence?.id : undefined}
          isPrimary={!isUnanswered}
        />
        {firstPage.length > 0 && <EscalateButton alerts={firstPage} group={group} />}
        <ExternalLinks of={sharedLinksOf(firstPage)} />
      </div>
      <div className="cells cells-head" style={widthsOf(group)} aria-hidden="true">
        {columnsOf(group).map((name) => (
          <span key={name} className="cell">
            {visibleText(name)}
          </span>
        ))}
        <span className="cell-age">{t('alerts.since')}</span>
      </div>
    </div>
  );
}

/** An alert in an expanded group, showing only the labels that differ. */
export function AlertLine({
  item,
  opened,
  actions,
}: {
  readonly item: Extract<Item, { kind: 'alert' }>;
  readonly opened: boolean;
  readonly actions: ItemActions;
}): ReactElement {
  const t = useT();
  const { group, alert, firstPage, key } = item;
  const [main = '', ...others] = columnsOf(group);
  const { summary } = alert;
  const severity = severityOf(alert.labels);
  const isQuiet = alert.muted.length > 0 || alert.acknowledged !== undefined;
  const cell = (name: string): string => visibleText(alert.labels[name] ?? '–');
  return (
    <div className={`alert-table alert-${severity}${isQuiet ? ' alert-quiet' : ''}`}>
      <div className="cells" style={widthsOf(group)} {...useClick(() => actions.toggle(key))}>
        <button
          type="button"
          className="cell cell-main"
          data-main
          aria-expanded={opened}
          aria-label={`${visibleText(main)} ${cell(main)}`}
        >
          <Icon name={opened ? 'down' : 'right'} size={13} />
          <span>{cell(main)}</span>
        </button>
        {others.map((name) => (
          <span
            key={name}
            className={SEVERITY_LABELS.includes(name) ? `cell cell-${severity}` : 'cell'}
          >
            <span className="sr-only">{visibleText(name)} </span>
            {cell(name)}
          </span>
        ))}
        <span className="cell-age">
          {alert.undelivered && (
            <a className="badge badge-critical" href={explainAlertHref(alert.fingerprint)}>
              {t('alerts.undelivered')}
            </a>
          )}
          {alert.muted.map((mute) => (
            <MuteBadge key={mute.by} mute={mute} />
          ))}
          <RecoveredBadge of={alert.recovered} brief />
          {alert.acknowledged !== undefined && (
            <span className="badge badge-good">
              <Icon name="user-check" size={12} />
              <span className="sr-only">{t('acknowledge.by')} </span>
              {visibleText(alert.acknowledged.by)}
            </span>
          )}
          <span className="cell-since">
            <Age at={alert.startsAt} brief />
          </span>
        </span>
        {group.summary === undefined && summary !== undefined && (
          <span className="cell-summary">{visibleText(summary)}</span>
        )}
        {/* The targets of the s and e keys; the expanded alert has visible buttons. */}
        <ActionLink hidden on={{ alerts: [alert] }} href={silenceAlertHref(alert)} data-silence />
        <a hidden href={explainHref(alert.labels)} data-explain />
      </div>
      {opened && (
        <AlertPanel
          alert={alert}
          group={group}
          groupLinks={sharedLinksOf(firstPage)}
          onFilter={actions.filter}
        />
      )}
    </div>
  );
}
