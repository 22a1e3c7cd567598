import type { ReactElement } from 'react';
import { useNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { useT } from '../i18n/i18n.tsx';
import { FilterToolbar } from '../ui/filter-toolbar.tsx';
import { Icon } from '../ui/icons.tsx';
import { RecipientSelects } from '../ui/recipient-selects.tsx';
import {
  FIRING_ROWS,
  lastNight,
  midnight,
  NOTIFICATION_OUTCOMES,
  OUTCOMES,
  showsFirings,
  type NotificationsView,
} from './notifications-url.ts';
import { SpanInputs } from './span-inputs.tsx';
import { Toggles } from './toggles.tsx';

interface ToolsProps {
  readonly view: NotificationsView;
  readonly onChange: (changes: Partial<NotificationsView>) => void;
}

/** Filters by time, outcome and receiver. */
export function Tools({ view, onChange }: ToolsProps): ReactElement {
  const t = useT();
  return (
    <FilterToolbar>
      <TimePresets view={view} onChange={onChange} />
      <OutcomeToggles view={view} onChange={onChange} />
      <Toggles
        label={t('firings.rows')}
        of={[
          [t('firings.byFiring'), showsFirings(view), () => onChange(FIRING_ROWS)],
          [t('firings.byNotification'), !showsFirings(view), () => onChange({ rows: undefined })],
        ]}
      />
      <RecipientSelects view={view} onChange={onChange} />
      {view.group !== undefined && (
        <button
          type="button"
          className="tool"
          aria-pressed
          onClick={() => onChange({ group: undefined })}
        >
          {t('notifications.oneGroup')}
          <Icon name="close" size={12} />
        </button>
      )}
      {(view.fromMs !== undefined || view.toMs !== undefined) && (
        <span className="span">
          <SpanInputs span={view} onChange={onChange} />
        </span>
      )}
    </FilterToolbar>
  );
}

function OutcomeToggles({ view: { outcomes }, onChange }: ToolsProps): ReactElement {
  const t = useT();
  const toggle = (outcome: (typeof OUTCOMES)[number]): void =>
    onChange({
      outcomes: OUTCOMES.filter((each) => outcomes.includes(each) !== (each === outcome)),
    });
  return (
    <>
      <Toggles
        label={t('flush.outcome')}
        of={NOTIFICATION_OUTCOMES.map((outcome) => [
          t(`notifications.${outcome}`),
          outcomes.includes(outcome),
          () => toggle(outcome),
        ])}
      />
      <button
        type="button"
        className="tool"
        title={t('notifications.mutedText')}
        aria-pressed={outcomes.includes('muted')}
        onClick={() => toggle('muted')}
      >
        {t('notifications.muted')}
      </button>
    </>
  );
}

function TimePresets({ view, onChange }: ToolsProps): ReactElement {
  const t = useT();
  const nowMs = useNow();
  const { zone } = usePreferences();
  const presets = [
    ['latest', { fromMs: undefined, toMs: undefined }],
    ['today', { fromMs: midnight(nowMs, zone), toMs: undefined }],
    ['lastNight', { ...lastNight(nowMs, zone), rows: 'firings' }],
  ] as const;
  return (
    <Toggles
      label={t('flush.at')}
      of={presets.map(([name, preset]) => [
        t(`notifications.${name}`),
        view.fromMs === preset.fromMs && view.toMs === preset.toMs,
        () => onChange(preset),
      ])}
    />
  );
}
