import type { ReactElement } from 'react';
import { DEFAULT_WORKING_HOURS } from '../../contract/review-options.ts';
import { useNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { DAY_MS } from '../base/time.ts';
import { useT } from '../i18n/i18n.tsx';
import { midnight } from '../notifications/notifications-url.ts';
import { SpanInputs } from '../notifications/span-inputs.tsx';
import { Toggles } from '../notifications/toggles.tsx';
import { FilterToolbar } from '../ui/filter-toolbar.tsx';
import { RecipientSelects } from '../ui/recipient-selects.tsx';
import { DEFAULT_COUNT_BY, type ReviewView } from './review-url.ts';

export interface ReviewProps {
  readonly view: ReviewView;
  readonly onChange: (changes: Partial<ReviewView>) => void;
}

export function ReviewTools({ view, onChange }: ReviewProps): ReactElement {
  return (
    <FilterToolbar>
      <PeriodPresets view={view} onChange={onChange} />
      <RecipientSelects view={view} onChange={onChange} />
      <span className="span">
        <SpanInputs span={view} onChange={onChange} />
        <TextOption name="countBy" view={view} onChange={onChange} />
        <TextOption name="workingHours" view={view} onChange={onChange} />
      </span>
    </FilterToolbar>
  );
}

function PeriodPresets({ view, onChange }: ReviewProps): ReactElement {
  const t = useT();
  const nowMs = useNow();
  const { zone } = usePreferences();
  const presets = [
    [t('notifications.today'), midnight(nowMs, zone)],
    [t('review.days', { n: 7 }), undefined],
    [t('review.days', { n: 30 }), midnight(nowMs - 30 * DAY_MS, zone)],
  ] as const;
  return (
    <Toggles
      label={t('review.period')}
      of={presets.map(([label, fromMs]) => [
        label,
        view.fromMs === fromMs && view.toMs === undefined,
        () => onChange({ fromMs, toMs: undefined }),
      ])}
    />
  );
}

const DEFAULTS = { countBy: DEFAULT_COUNT_BY, workingHours: DEFAULT_WORKING_HOURS };
type TextOptionProps = ReviewProps & { readonly name: keyof typeof DEFAULTS };

/** Commits on Enter or blur, because each change scans the history. */
export function TextOption({ name, view, onChange }: TextOptionProps): ReactElement {
  const t = useT();
  const value = view[name];
  const commit = ({ value: typed }: HTMLInputElement): void => {
    if (typed.trim() !== value) onChange({ [name]: typed.trim() || DEFAULTS[name] });
  };
  return (
    <label>
      <span className="soft">{t(`review.${name}`)}</span>
      <input
        key={value}
        size={DEFAULTS[name].length}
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
