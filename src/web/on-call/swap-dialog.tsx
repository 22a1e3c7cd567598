import { useState } from 'react';
import type { ReactElement } from 'react';
import type { ShiftView } from '../../contract/schedules.ts';
import { usePreferences } from '../base/preferences.ts';
import { randomId } from '../base/random-id.ts';
import { visibleText } from '../base/safe-link.ts';
import { zoneName } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { useShifts } from '../queries/schedules.ts';
import { Dialog, useCloseDialog } from '../ui/dialog.tsx';
import { SelectField } from '../ui/form/fields.tsx';
import { Failure, Loading } from '../ui/states.tsx';
import { ChangeDialog } from './change-dialog.tsx';
import { usePeriodText } from './use-period-text.ts';

export type SwappableShift = Readonly<Record<'member' | 'startsAt' | 'endsAt', string>>;

interface DialogProps {
  readonly schedule: string;
  readonly shift: SwappableShift;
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

export function SwapDialog({ schedule, shift }: DialogProps): ReactElement {
  const t = useT();
  const periodText = usePeriodText();
  const { zone } = usePreferences();
  const close = useCloseDialog();
  const [id] = useState(randomId);
  const comment = useState('');
  const { data, error, refetch } = useShifts(schedule, true);
  // Fixed at the first response, so that polling cannot change the selection.
  const [others, setOthers] = useState<readonly SwappableShift[]>();
  if (others === undefined && data !== undefined)
    setOthers(
      data.shifts
        .flatMap((each) => swappable(each) ?? [])
        .filter(({ member }) => member !== shift.member),
    );
  const [chosen, setChosen] = useState<number>();
  const selected =
    chosen ?? Math.max(0, others?.findIndex(({ startsAt }) => startsAt >= shift.endsAt) ?? 0);
  const second = others?.[selected];
  if (others === undefined || second === undefined)
    return (
      <Dialog opened title={t('onCall.swapTitle')} onClose={close}>
        {others !== undefined ? (
          <p className="dialog-text">{t('onCall.noSwap')}</p>
        ) : error === null ? (
          <Loading />
        ) : (
          <Failure error={error} onRetry={() => void refetch()} />
        )}
      </Dialog>
    );
  const describe = (each: SwappableShift): string =>
    `${visibleText(each.member)} · ${periodText(each)}`;
  return (
    <ChangeDialog
      title={t('onCall.swapTitle')}
      submitLabel={t('onCall.swapTitle')}
      done={t('named', {
        text: t('onCall.swapped'),
        name: visibleText(`${shift.member}, ${second.member}`),
      })}
      change={{ kind: 'swap', schedule, id, body: { first: shift, second } }}
      comment={comment}
    >
      <p className="dialog-text">
        {describe(shift)} ({zoneName(zone)})
      </p>
      <SelectField
        label={t('onCall.swapWith')}
        value={selected}
        onChange={(event) => setChosen(Number(event.currentTarget.value))}
        data-autofocus
      >
        {others.map((other, index) => (
          <option key={index} value={index}>
            {describe(other)}
          </option>
        ))}
      </SelectField>
    </ChangeDialog>
  );
}
