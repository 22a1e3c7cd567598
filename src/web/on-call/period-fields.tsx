import type { ReactElement } from 'react';
import type { OverrideRequest } from '../../contract/schedules.ts';
import { usePreferences } from '../base/preferences.ts';
import { isComplete, parseParts } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { DateTimeField, useTypedParts } from '../ui/form/date-time.tsx';

/** A time is NaN while its field is invalid. */
export interface DraftPeriod {
  readonly startsAtMs: number;
  readonly endsAtMs: number;
}

/** Undefined if the period is invalid. */
export function periodRequest(
  { startsAtMs, endsAtMs }: DraftPeriod,
  nowMs: number,
): Pick<OverrideRequest, 'startsAt' | 'endsAt'> | undefined {
  const isValid = endsAtMs > Math.max(startsAtMs, nowMs);
  if (!isValid) return undefined;
  return {
    // Without a start, the server's clock decides what "now" is.
    ...(startsAtMs > nowMs && { startsAt: new Date(startsAtMs).toISOString() }),
    endsAt: new Date(endsAtMs).toISOString(),
  };
}

interface FieldsProps {
  readonly period: DraftPeriod;
  readonly onChange: (change: Partial<DraftPeriod>) => void;
}

export function PeriodFields(props: FieldsProps): ReactElement {
  const t = useT();
  return (
    <>
      <TimeField {...props} name="startsAtMs" label={t('when.starts')} />
      <TimeField {...props} name="endsAtMs" label={t('when.ends')} />
    </>
  );
}

interface TimeProps extends FieldsProps {
  readonly name: keyof DraftPeriod;
  readonly label: string;
}

function TimeField({ period, name, label, onChange }: TimeProps): ReactElement {
  const { zone } = usePreferences();
  const [parts, setTyped] = useTypedParts(period[name]);
  return (
    <DateTimeField
      label={label}
      parts={parts}
      isInvalid={(part) => !isComplete(part, parts[part])}
      onChange={(part, value) => {
        const typed = { ...parts, [part]: value };
        const ms = parseParts(typed, zone) ?? NaN;
        setTyped(typed, ms);
        onChange({ [name]: ms });
      }}
    />
  );
}
