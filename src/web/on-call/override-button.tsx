import type { ComponentProps, ReactElement } from 'react';
import type { ScheduleView } from '../../contract/schedules.ts';
import { ActionButton } from '../access/action.tsx';
import { useT } from '../i18n/i18n.tsx';

/** A button that changes the overrides of a schedule. */
export function OverrideButton({
  schedule,
  ...props
}: { readonly schedule: ScheduleView | undefined } & ComponentProps<'button'>): ReactElement {
  const t = useT();
  return (
    <ActionButton
      denial={schedule?.canOverride === false ? t('onCall.outside') : undefined}
      {...props}
    />
  );
}
