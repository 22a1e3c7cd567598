import { useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { usePreferences } from '../../base/preferences.ts';
import { partsOf, type TimePart, type ZonedParts, zoneName } from '../../base/zoned.ts';
import { useT } from '../../i18n/i18n.tsx';
import './date-time.css';

interface DateTimeProps {
  readonly label: string;
  /** A native input's value is empty while one of its segments is. */
  readonly parts: ZonedParts;
  readonly isInvalid?: (part: TimePart) => boolean;
  readonly onChange: (part: TimePart, value: string) => void;
  readonly onBlur?: () => void;
  /** Shown after the inputs. */
  readonly children?: ReactNode;
}

/** Without a `max`, browsers accept years of six digits. */
const INPUTS = { day: { type: 'date', max: '9999-12-31' }, time: { type: 'time' } } as const;

/** The native date and time inputs that every page uses for a timestamp. */
export function DateTimeInputs(props: DateTimeProps): ReactElement {
  const { label, parts, isInvalid, onChange, onBlur, children } = props;
  const t = useT();
  return (
    <span className="time-inputs">
      {(['day', 'time'] as const).map((part) => (
        <input
          key={part}
          {...INPUTS[part]}
          className="input"
          aria-label={`${label}: ${t(part === 'day' ? 'when.date' : 'when.time')}`}
          aria-invalid={isInvalid?.(part)}
          value={parts[part]}
          onChange={({ currentTarget }) => onChange(part, currentTarget.value)}
          onBlur={onBlur}
        />
      ))}
      {children}
    </span>
  );
}

/** `DateTimeInputs` as a form field, with the display time zone in its legend. */
export function DateTimeField(props: DateTimeProps): ReactElement {
  const { zone } = usePreferences();
  return (
    <fieldset className="field">
      <legend className="field-label">
        {props.label} ({zoneName(zone)})
      </legend>
      <DateTimeInputs {...props} />
    </fieldset>
  );
}

/**
 * Returns the input values for a timestamp, which are empty for undefined and NaN, and a function that
 * stores typed values. They are shown, even if incomplete, for as long as the timestamp is their `forMs`.
 */
export function useTypedParts(
  atMs: number | undefined,
): readonly [ZonedParts, (parts: ZonedParts, forMs: number | undefined) => void] {
  const { zone } = usePreferences();
  const [typed, setTyped] = useState<{
    readonly parts: ZonedParts;
    readonly forMs: number | undefined;
    readonly zone: typeof zone;
  }>();
  const isCurrent = typed?.zone === zone && Object.is(typed.forMs, atMs);
  if (typed !== undefined && !isCurrent) setTyped(undefined);
  const isEmpty = atMs === undefined || Number.isNaN(atMs);
  const known = isEmpty ? { day: '', time: '' } : partsOf(atMs, zone);
  return [isCurrent ? typed.parts : known, (parts, forMs) => setTyped({ parts, forMs, zone })];
}
