import type { ReactElement } from 'react';
import { useNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { RecipientSelects } from '../ui/recipient-selects.tsx';
import {
  FIRING_ROWS,
  lastNight,
  OUTCOMES,
  showsFirings,
  today,
  type NotificationsView,
  type Span,
} from './notifications-url.ts';
import { SpanInputs } from './span-inputs.tsx';

interface ToolsProps {
  readonly view: NotificationsView;
  readonly onChange: (changes: Partial<NotificationsView>) => void;
}

/** Filters by time, outcome and receiver. */
export function Tools({ view, onChange }: ToolsProps): ReactElement {
  const t = useT();
  return (
    <div className="toolbar">
      <TimePresets view={view} onChange={onChange} />
      <RowToggles view={view} onChange={onChange} />
      <div className="states" role="group" aria-label={t('flush.outcome')}>
        {OUTCOMES.map((one) => {
          const isOn = view.outcomes.includes(one);
          const outcomes = OUTCOMES.filter((o) => (o === one ? !isOn : view.outcomes.includes(o)));
          return (
            <button
              key={one}
              type="button"
              className="state-toggle"
              aria-pressed={isOn}
              onClick={() => onChange({ outcomes })}
            >
              {t(`notifications.${one}`)}
            </button>
          );
        })}
      </div>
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
    </div>
  );
}

function RowToggles({ view, onChange }: ToolsProps): ReactElement {
  const t = useT();
  const isByFiring = showsFirings(view);
  return (
    <div className="states" role="group" aria-label={t('firings.rows')}>
      <button
        type="button"
        className="state-toggle"
        aria-pressed={isByFiring}
        onClick={() => onChange(FIRING_ROWS)}
      >
        {t('firings.byFiring')}
      </button>
      <button
        type="button"
        className="state-toggle"
        aria-pressed={!isByFiring}
        onClick={() => onChange({ rows: undefined })}
      >
        {t('firings.byNotification')}
      </button>
    </div>
  );
}

function TimePresets({ view, onChange }: ToolsProps): ReactElement {
  const t = useT();
  const nowMs = useNow();
  const { zone } = usePreferences();
  const presets = {
    latest: { fromMs: undefined, toMs: undefined },
    today: today(nowMs, zone),
    lastNight: lastNight(nowMs, zone),
  } as const satisfies Record<string, Span>;
  return (
    <div className="states" role="group" aria-label={t('flush.at')}>
      {(['latest', 'today', 'lastNight'] as const).map((name) => {
        const { fromMs, toMs } = presets[name];
        return (
          <button
            key={name}
            type="button"
            className="state-toggle"
            aria-pressed={view.fromMs === fromMs && view.toMs === toMs}
            onClick={() =>
              onChange({ fromMs, toMs, ...(name === 'lastNight' && { rows: 'firings' }) })
            }
          >
            {t(`notifications.${name}`)}
          </button>
        );
      })}
    </div>
  );
}
