import { useState } from 'react';
import type { ReactElement } from 'react';
import type { ShiftView } from '../../contract/schedules.ts';
import { usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { zoneName } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { useScheduleChange, useShifts } from '../queries/schedules.ts';
import { showToast } from '../shell/toasts.tsx';
import { Failure, Loading } from '../ui/states.tsx';
import { ChangeForm, randomId, SelectField, type SubmitHandler } from './change-form.tsx';
import { ChangePreview } from './change-preview.tsx';
import { usePeriodText } from './use-period-text.ts';

export type SwappableShift = Readonly<Record<'member' | 'startsAt' | 'endsAt', string>>;

interface FormProps {
  readonly schedule: string;
  readonly shift: SwappableShift;
  readonly onClose: () => void;
}

/** Undefined for a gap, and for a shift whose end is unknown. */
export function swappable({
  member,
  startsAt,
  endsAt,
  continues,
}: ShiftView): SwappableShift | undefined {
  return member === undefined || continues === true ? undefined : { member, startsAt, endsAt };
}

export function SwapForm(props: FormProps): ReactElement {
  const { data, error, refetch } = useShifts(props.schedule, true);
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  return <LoadedSwapForm {...props} shifts={data.shifts} />;
}

function LoadedSwapForm({
  schedule,
  shift,
  shifts,
  onClose,
}: FormProps & { readonly shifts: readonly ShiftView[] }): ReactElement {
  const t = useT();
  const periodText = usePeriodText();
  const { zone } = usePreferences();
  const [id] = useState(randomId);
  // Fixed when the form opens, so that polling cannot change the selection.
  const [others] = useState(() =>
    shifts.flatMap((each) => swappable(each) ?? []).filter(({ member }) => member !== shift.member),
  );
  const { mutate, isPending, error } = useScheduleChange();
  const [selected, setSelected] = useState(() =>
    Math.max(
      0,
      others.findIndex(({ startsAt }) => startsAt >= shift.endsAt),
    ),
  );
  const second = others[selected];
  if (second === undefined) return <p className="dialog-text">{t('onCall.noSwap')}</p>;
  const describe = (each: SwappableShift): string =>
    `${visibleText(each.member)} · ${periodText(each)}`;
  const change = { kind: 'swap', schedule, id, body: { first: shift, second } } as const;
  const onSubmit: SubmitHandler = (author) => {
    const onSuccess = (): void => {
      showToast('good', t('onCall.swapped'));
      onClose();
    };
    mutate({ ...change, body: { ...change.body, ...author } }, { onSuccess });
  };
  return (
    <ChangeForm
      submitLabel={t('onCall.swapTitle')}
      isPending={isPending}
      problem={error?.message}
      onSubmit={onSubmit}
      onClose={onClose}
    >
      <p className="dialog-text">
        {describe(shift)} ({zoneName(zone)})
      </p>
      <SelectField
        label={t('onCall.swapWith')}
        value={selected}
        onChange={(event) => setSelected(Number(event.currentTarget.value))}
        data-autofocus
      >
        {others.map((other, index) => (
          <option key={index} value={index}>
            {describe(other)}
          </option>
        ))}
      </SelectField>
      <ChangePreview of={change} />
    </ChangeForm>
  );
}
