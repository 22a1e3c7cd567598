import type { ReactElement } from 'react';
import type { ShiftCheckView } from '../../contract/schedules.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { useClockText } from '../ui/time.tsx';

export const CHECK_STYLES = {
  confirmed: { icon: 'check', className: 'badge badge-good' },
  pending: { icon: 'clock', className: 'badge badge-warning' },
  overdue: { icon: 'alert', className: 'badge badge-critical' },
} as const;

/** Whether the member has confirmed the test page of a shift. */
export function CheckStatus({ of }: { readonly of: ShiftCheckView }): ReactElement {
  const t = useT();
  const clock = useClockText();
  const { status, deadline, confirmation } = of;
  const { icon, className } = CHECK_STYLES[status];
  return (
    <span className="shift-check">
      <span className={className}>
        <Icon name={icon} size={13} />
        {t(`onCall.check.${status}`)}
      </span>{' '}
      <span className="soft">
        {confirmation === undefined
          ? t('onCall.check.deadline', { time: clock(deadline) })
          : t(`onCall.check.${confirmation.via}`, {
              name: visibleText(confirmation.by),
              time: clock(confirmation.at),
            })}
      </span>
    </span>
  );
}
