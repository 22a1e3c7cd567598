import type { ReactElement } from 'react';
import { ActionLink } from '../access/action.tsx';
import type { ActionTarget } from '../access/use-permissions.ts';
import type { AlertView } from '../../contract/alert-view.ts';
import { useT } from '../i18n/i18n.tsx';
import { smallButtonClass } from '../ui/button-class.ts';
import { Icon } from '../ui/icons.tsx';
import { silenceHref } from './alerts-url.ts';

interface SilenceButtonsProps {
  readonly on: ActionTarget;
  readonly href: string;
  readonly label: string;
  /** The silence that already covers all of the alerts. It takes the place of the primary action. */
  readonly silenceId: string | undefined;
  readonly isPrimary: boolean;
}

export function SilenceButtons({
  on,
  href,
  label,
  silenceId,
  isPrimary,
}: SilenceButtonsProps): ReactElement {
  const t = useT();
  return (
    <>
      {silenceId !== undefined && (
        <a className={smallButtonClass(isPrimary)} href={silenceHref(silenceId)}>
          {t('alerts.openSilence')}
        </a>
      )}
      <ActionLink
        on={on}
        className={`${smallButtonClass(isPrimary && silenceId === undefined)} alert-silence`}
        href={href}
        data-silence
      >
        <Icon name="bell-off" size={14} />
        {label}
      </ActionLink>
    </>
  );
}

export function silenceIdOf({ muted }: AlertView): string | undefined {
  return muted.find(({ by }) => by === 'silence')?.ids[0];
}
