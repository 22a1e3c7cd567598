import type { ReactElement } from 'react';
import { DEFAULT_WORKING_HOURS } from '../../contract/review-options.ts';
import { useNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { DAY_MS } from '../base/time.ts';
import { fromParts, partsOf } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { SpanInputs } from '../notifications/span-inputs.tsx';
import { FilterToolbar } from '../ui/filter-toolbar.tsx';
import { RecipientSelects } from '../ui/recipient-selects.tsx';
import { DEFAULT_COUNT_BY, type ReviewView } from './review-url.ts';

export interface ReviewProps {
  readonly view: ReviewView;
  readonly onChange: (changes: Partial<ReviewView>) => void;
}

export function ReviewTools({ view, onChange }: ReviewProps): ReactElement {
  const t = useT();
  return (
    <FilterToolbar>
      <PeriodPresets view={view} onChange={onChange} />
      <RecipientSelects view={view} onChange={onChange} />
      <span className="span">
        <SpanInputs span={view} onChange={onChange} />
        <TextOption
          label={t('review.countBy')}
          value={view.countBy}
          size={10}
          onCommit={(text) => onChange({ countBy: text || DEFAULT_COUNT_BY })}
        />
        <TextOption
          label={t('review.workingHours')}
          value={view.workingHours}
          size={18}
          onCommit={(text) => onChange({ workingHours: text || DEFAULT_WORKING_HOURS })}
        />
      </span>
    </FilterToolbar>
  );
}

function PeriodPresets({ view, onChange }: ReviewProps): ReactElement {
  const t = useT();
  const nowMs = useNow();
  const { zone } = usePreferences();
  const midnight = (daysAgo: number): number =>
    fromParts(partsOf(nowMs - daysAgo * DAY_MS, zone).day, '00:00', zone);
  const presets = [
    [t('notifications.today'), midnight(0)],
    [t('review.days', { n: 7 }), undefined],
    [t('review.days', { n: 30 }), midnight(30)],
  ] as const;
  return (
    <div className="states" role="group" aria-label={t('review.period')}>
      {presets.map(([label, fromMs]) => (
        <button
          key={label}
          type="button"
          className="state-toggle"
          aria-pressed={view.fromMs === fromMs && view.toMs === undefined}
          onClick={() => onChange({ fromMs, toMs: undefined })}
        >
          {label}
        </button>
      ))}
    </div>
  );
}

interface TextOptionProps {
  readonly label: string;
  readonly value: string;
  readonly size: number;
  readonly onCommit: (text: string) => void;
}

/** Commits on Enter or blur, because each change scans the history. */
export function TextOption({ label, value, size, onCommit }: TextOptionProps): ReactElement {
  const commit = ({ value: typed }: HTMLInputElement): void => {
    if (typed.trim() !== value) onCommit(typed.trim());
  };
  return (
    <label>
      <span className="soft">{label}</span>
      <input
        key={value}
        size={size}
        defaultValue={value}
        autoCapitalize="none"
        spellCheck={false}
        onBlur={({ currentTarget }) => commit(currentTarget)}
        onKeyDown={({ key, currentTarget }) => {
          if (key === 'Enter') commit(currentTarget);
        }}
      />
    </label>
  );
}
