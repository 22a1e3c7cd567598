import { useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { useNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { partsOf, zoneName } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { type Draft, type Side, type TimePart, timesOf, withField, withStart } from './draft.ts';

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
  children,
  ...props
}: TimeFieldsProps & { readonly side: Side; readonly children?: ReactNode }): ReactElement {
  const t = useT();
  const { zone } = usePreferences();
  const title = t(props.side === 'start' ? 'when.starts' : 'when.ends');
  return (
    <fieldset className="field">
      <legend className="field-label">
        {title} ({zoneName(zone)})
      </legend>
      <div className="time-inputs">
        <PartField {...props} part="day" label={`${title}: ${t('when.date')}`} />
        <PartField {...props} part="time" label={`${title}: ${t('when.time')}`} />
        {children}
      </div>
    </fieldset>
  );
}

/** Without a `max`, browsers accept years of six digits. */
const INPUTS = { day: { type: 'date', max: '9999-12-31' }, time: { type: 'time' } } as const;

function PartField({
  draft,
  side,
  part,
  label,
  onChange,
}: TimeFieldsProps & {
  readonly side: Side;
  readonly part: TimePart;
  readonly label: string;
}): ReactElement {
  const { zone } = usePreferences();
  const nowMs = useNow();
  const times = timesOf(draft, nowMs);
  const current = partsOf(side === 'start' ? times.startMs : times.endMs, zone)[part];
  const incomplete = side === 'start' ? draft.incompleteStart : draft.incompleteEnd;
  const isIncomplete = incomplete?.includes(part) === true;
  // Set from the first keystroke until the field loses the focus. Each keystroke applies to the draft
  // `before` the first one, or a half-typed start could postpone the end for good.
  const [edit, setEdit] = useState<{ readonly before: Draft; readonly value: string }>();
  return (
    <input
      {...INPUTS[part]}
      className="input"
      aria-label={label}
      aria-invalid={isIncomplete}
      value={edit?.value ?? (isIncomplete ? '' : current)}
      onBlur={() => setEdit(undefined)}
      onChange={({ currentTarget: { value } }) => {
        const before = edit?.before ?? draft;
        setEdit({ before, value });
        onChange(withField(before, { side, part, value }, nowMs, zone));
      }}
    />
  );
}
