import { useContext } from 'react';
import type { ComponentProps, ReactElement } from 'react';
import type { ScheduleView } from '../../contract/schedules.ts';
import { ActionButton } from '../access/action.tsx';
import { useT } from '../i18n/i18n.tsx';
import { showDialog } from '../ui/dialog.tsx';
import { HuesContext } from './person.tsx';

/** `showDialog`, with the colours of the people on this page. */
export function useShowDialog(): typeof showDialog {
  const hues = useContext(HuesContext);
  return (dialog) => showDialog(<HuesContext value={hues}>{dialog}</HuesContext>);
}

/** Opens a dialog that changes the overrides of a schedule. */
export function OverrideButton({
  schedule,
  dialog,
  ...props
}: {
  readonly schedule: ScheduleView | undefined;
  readonly dialog: ReactElement;
} & ComponentProps<'button'>): ReactElement {
  const t = useT();
  const show = useShowDialog();
  return (
    <ActionButton
      denial={schedule?.canOverride === false ? t('onCall.outside') : undefined}
      className="button button-small"
      onClick={() => show(dialog)}
      {...props}
    />
  );
}
