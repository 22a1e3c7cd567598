import type { ReactElement } from 'react';
import type { ScheduleView, ShiftView } from '../../contract/schedules.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { OverrideForm } from './override-form.tsx';
import { type ShiftAction, ShiftDetails } from './shift-details.tsx';
import { SwapForm, swappable } from './swap-form.tsx';

/** The shift is a snapshot, so that polling cannot change what a form acts on. */
export interface ShiftSelection {
  readonly shift: ShiftView;
  readonly action?: ShiftAction;
}

interface DialogProps {
  readonly schedule: ScheduleView;
  readonly selection: ShiftSelection;
  readonly onChange: (selection: ShiftSelection | undefined) => void;
}

export function ShiftDialog({
  schedule,
  selection: { shift, action },
  onChange,
}: DialogProps): ReactElement {
  const t = useT();
  const close = (): void => onChange(undefined);
  const offered = swappable(shift);
  const title = t(`onCall.${action ?? 'shift'}Title`, { name: visibleText(schedule.name) });
  return (
    <Dialog key={action} opened title={title} onClose={close}>
      {action === undefined && (
        <ShiftDetails
          schedule={schedule}
          shift={shift}
          onAction={(next) => onChange({ shift, action: next })}
        />
      )}
      {action === 'cover' && <OverrideForm schedule={schedule} shift={shift} onClose={close} />}
      {action === 'swap' && offered && (
        <SwapForm schedule={schedule.name} shift={offered} onClose={close} />
      )}
    </Dialog>
  );
}
