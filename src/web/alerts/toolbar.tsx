import type { ReactElement, ReactNode } from 'react';
import { ActionLink } from '../access/action.tsx';
import type { AlertState, StateCounts } from '../../contract/alert-view.ts';
import { parseSeverity, severityOf } from '../../contract/severity.ts';
import { changePreferences, usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { type AlertSelection, useLabelValues } from '../queries/alerts.ts';
import { useConfiguration } from '../queries/configuration.ts';
import { formatMatcher } from '../base/matchers.ts';
import { useCount, useT } from '../i18n/i18n.tsx';
import { FilterToolbar } from '../ui/filter-toolbar.tsx';
import { Icon } from '../ui/icons.tsx';
import { RecipientSelects } from '../ui/recipient-selects.tsx';
import { ToolbarSelect } from '../ui/toolbar-select.tsx';
import { type AlertsView, newSilenceHref, ORDERS, STATES } from './alerts-url.ts';
import { GroupBy } from './group-by.tsx';
import { severitiesIn, toggleSeverity, withoutSeverity } from './severity-filter.ts';

interface ToolbarProps {
  readonly view: AlertsView;
  readonly counts: StateCounts | undefined;
  /** Whether `counts` are the previous filter's. They then only keep the toggles in place. */
  readonly isStale: boolean;
  /** How many alerts the list shows. */
  readonly shown: number | undefined;
  readonly selection: AlertSelection;
  readonly onChange: (changes: Partial<AlertsView>) => void;
  readonly children?: ReactNode;
}

/** Severity and state filters with counts, receiver, sort order, grouping and bulk actions. */
export function Toolbar(props: ToolbarProps): ReactElement {
  const { view, shown = 0, selection, onChange } = props;
  const t = useT();
  const { facets } = usePreferences();
  return (
    <FilterToolbar className="toolbar-split">
      <div className="toolbar-group">
        <OrderSelect view={view} onChange={onChange} />
        <GroupBy view={view} selection={selection} onChange={onChange} />
        <button
          type="button"
          className="tool"
          aria-pressed={facets}
          aria-label={t('facets.title')}
          title={t('facets.title')}
          onClick={() => changePreferences({ facets: !facets })}
        >
          <Icon name="panel" />
        </button>
        {props.children}
      </div>
      <div className="toolbar-filters">
        <SeverityToggles {...props} />
        <StateToggles {...props} />
        <UnacknowledgedToggle {...props} />
        <RecipientSelects view={view} onChange={onChange} />
        {view.matchers.length > 0 && shown > 0 && (
          <ActionLink className="tool tool-end" href={newSilenceHref(view.matchers, view)}>
            <Icon name="bell-off" />
            {t('alerts.silenceFilter')}
          </ActionLink>
        )}
      </div>
    </FilterToolbar>
  );
}

const MAX_SEVERITIES = 5;

/** One toggle per value of the `severity` label. */
function SeverityToggles({ view, selection, onChange }: ToolbarProps): ReactElement | null {
  const t = useT();
  const count = useCount();
  const others = withoutSeverity(view.matchers);
  const filters = others.map(formatMatcher);
  const response = useLabelValues(
    { ...selection, filters },
    { name: 'severity', limit: MAX_SEVERITIES },
  );
  const selected = severitiesIn(view.matchers);
  const known = response.data?.page ?? [];
  const gone = selected.filter((value) => !known.some((one) => one.value === value));
  const all = [...known, ...gone.map((value) => ({ value, alerts: 0 }))];
  if (all.length === 0) return null;
  const nameOf = (value: string): string =>
    value === 'critical' || value === 'warning' || value === 'info'
      ? t(`severity.${value}`)
      : visibleText(value);
  const severityRank = (value: string): number => parseSeverity(value).rank;
  return (
    <div className="states" role="group" aria-label={t('severity.title')}>
      {all
        .toSorted((a, b) => severityRank(a.value) - severityRank(b.value))
        .map(({ value, alerts }) => (
          <button
            key={value}
            type="button"
            className={`state-toggle severity-${severityOf({ severity: value })}`}
            aria-pressed={selected.includes(value)}
            onClick={() => onChange({ matchers: toggleSeverity(view.matchers, value) })}
          >
            <span className="severity-dot" />
            <span className="severity-name">{nameOf(value)}</span>{' '}
            <span className="count">{response.isPlaceholderData ? '·' : count(alerts)}</span>
          </button>
        ))}
    </div>
  );
}

/** One toggle per state. Time-muted is hidden if the configuration has no time intervals. */
function StateToggles({ view, counts, isStale, onChange }: ToolbarProps): ReactElement {
  const t = useT();
  const count = useCount();
  const hasTimeIntervals = (useConfiguration().data?.timeIntervals.length ?? 0) > 0;
  const offered = STATES.filter(
    (state) => state !== 'muted' || hasTimeIntervals || (counts?.muted ?? 0) > 0,
  );
  const toggle = (state: AlertState): void => {
    const on = view.states.includes(state);
    const states = STATES.filter((one) => (one === state ? !on : view.states.includes(one)));
    onChange({ states });
  };
  return (
    <div className="states" role="group" aria-label={t('state.title')}>
      {offered.map((state) => (
        <button
          key={state}
          type="button"
          className={`state-toggle state-toggle-${state}`}
          aria-pressed={view.states.includes(state)}
          onClick={() => toggle(state)}
        >
          <span>{t(`state.${state}`)}</span>{' '}
          <span className="count">
            {counts === undefined || isStale ? '·' : count(counts[state])}
          </span>
        </button>
      ))}
    </div>
  );
}

/** Filters to unacknowledged alerts. Hidden while nothing is acknowledged. */
function UnacknowledgedToggle({ view, counts, onChange }: ToolbarProps): ReactElement | null {
  const t = useT();
  const isOn = view.acknowledged === false;
  if (!isOn && (counts?.acknowledged ?? 0) === 0) return null;
  return (
    <button
      type="button"
      className="tool"
      aria-pressed={isOn}
      onClick={() => onChange({ acknowledged: isOn ? undefined : false })}
    >
      {t('alerts.unacknowledged')}
    </button>
  );
}

function OrderSelect({ view, onChange }: Pick<ToolbarProps, 'view' | 'onChange'>): ReactElement {
  const t = useT();
  return (
    <ToolbarSelect
      label={t('order.title')}
      options={ORDERS.map((order) => ({ value: order, text: t(`order.${order}`) }))}
      value={view.sort}
      onChange={(value) => onChange({ sort: ORDERS.find((one) => one === value) ?? view.sort })}
    />
  );
}
