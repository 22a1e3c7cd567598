import { useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { useNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { partsOf, type TimePart } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { DateTimeField } from '../ui/form/date-time.tsx';
import { type Draft, type Side, timesOf, withField, withStart } from './draft.ts';

interface TimeFieldsProps {
  readonly draft: Draft;
  readonly onChange: (changes: Partial<Draft>) => void;
}

/** Native date and time fields for the start and the end, in the display time zone. */
export function TimeFields(props: TimeFieldsProps): ReactElement {
  const { draft, onChange } = props;
  const t = useT();
  const { zone } = usePreferences();
  const nowMs = useNow();
  const canStartNow =
    draft.id === undefined && (draft.startMs ?? draft.incompleteStart) !== undefined;
  const startNow = (): void =>
    onChange({
      ...withStart(draft, undefined, nowMs, zone),
      isStartDayPicked: undefined,
      incompleteStart: undefined,
    });
  return (
    <div className="time-fields">
      <SideFields {...props} side="start">
        {canStartNow && (
          <button type="button" className="button" onClick={startNow}>
            {t('when.now')}
          </button>
        )}
      </SideFields>
      <SideFields {...props} side="end" />
    </div>
  );
}

function SideFields({
  draft,
  side,
  onChange,
  children,
}: TimeFieldsProps & { readonly side: Side; readonly children?: ReactNode }): ReactElement {
  const t = useT();
  const { zone } = usePreferences();
  const nowMs = useNow();
  const times = timesOf(draft, nowMs);
  const current = partsOf(side === 'start' ? times.startMs : times.endMs, zone);
  const incomplete = (side === 'start' ? draft.incompleteStart : draft.incompleteEnd) ?? [];
  // Set from the first keystroke until the input loses the focus. Each keystroke applies to the draft
  // `before` the first one, or a half-typed start could postpone the end for good.
  const [edit, setEdit] = useState<{
    readonly before: Draft;
    readonly part: TimePart;
    readonly value: string;
  }>();
  const valueOf = (part: TimePart): string => {
    if (edit?.part === part) return edit.value;
    return incomplete.includes(part) ? '' : current[part];
  };
  return (
    <DateTimeField
      label={t(side === 'start' ? 'when.starts' : 'when.ends')}
      parts={{ day: valueOf('day'), time: valueOf('time') }}
      isInvalid={(part) => incomplete.includes(part)}
      onBlur={() => setEdit(undefined)}
      onChange={(part, value) => {
        const before = edit?.part === part ? edit.before : draft;
        setEdit({ before, part, value });
        onChange(withField(before, { side, part, value }, nowMs, zone));
      }}
    >
      {children}
    </DateTimeField>
  );
}
