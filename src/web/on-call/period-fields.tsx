import { useState } from 'react';
import type { ReactElement } from 'react';
import type { OverrideRequest } from '../../contract/schedules.ts';
import { usePreferences } from '../base/preferences.ts';
import { parseDateTime, partsOf, zoneName } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { Field } from './change-form.tsx';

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

export function PeriodFields({
  initial,
  onChange,
}: {
  readonly initial: DraftPeriod;
  readonly onChange: (change: Partial<DraftPeriod>) => void;
}): ReactElement {
  const t = useT();
  return (
    <>
      <TimeField
        label={t('when.starts')}
        initialMs={initial.startsAtMs}
        onChange={(startsAtMs) => onChange({ startsAtMs })}
      />
      <TimeField
        label={t('when.ends')}
        initialMs={initial.endsAtMs}
        onChange={(endsAtMs) => onChange({ endsAtMs })}
      />
    </>
  );
}

interface TimeProps {
  readonly label: string;
  readonly initialMs: number;
  readonly onChange: (atMs: number) => void;
}

function TimeField({ label, initialMs, onChange }: TimeProps): ReactElement {
  const { zone } = usePreferences();
  const [{ day, time }] = useState(() => partsOf(initialMs, zone));
  return (
    <Field
      label={`${label} (${zoneName(zone)})`}
      type="datetime-local"
      defaultValue={`${day}T${time}`}
      onChange={(event) => onChange(parseDateTime(event.currentTarget.value, zone) ?? NaN)}
      required
    />
  );
}
