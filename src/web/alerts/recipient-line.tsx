import type { ReactElement, ReactNode } from 'react';
import { recipientNames } from '../../contract/recipient-names.ts';
import type { Recipient } from '../../contract/recipients.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';

const MAX_NAMES = 3;

const STYLES = {
  failed: ['who-bad', 'close'],
  partial: ['who-bad', 'alert'],
  unknown: ['who-bad', 'question'],
  delayed: ['who-bad', 'clock'],
  'not sent': ['who-bad', 'bell-off'],
  sent: ['who-good', 'check'],
  paged: ['who-paged', 'send'],
  notified: ['who-plain', 'send'],
  'resolved only': ['who-plain', 'alert'],
  muted: ['who-quiet', 'bell-off'],
  waiting: ['who-plain', 'clock'],
  none: ['who-plain', 'bell-off'],
} as const;

/** The recipients in one state. Renders nothing if there are none. */
export function RecipientLine({
  of,
  state,
  href,
  reason = '',
  children,
}: {
  readonly of: readonly Recipient[];
  readonly state: keyof typeof STYLES;
  readonly href?: string | undefined;
  /** A second line, which is complete in the tooltip. */
  readonly reason?: string;
  readonly children?: ReactNode;
}): ReactElement | null {
  const t = useT();
  if (of.length === 0) return null;
  const [toneClass, icon] = STYLES[state];
  const names = recipientNames(of).map((name) => visibleText(name));
  const more = names.length - MAX_NAMES;
  const shown = more > 1 ? [...names.slice(0, MAX_NAMES), t('who.more', { n: more })] : names;
  const title = `${t(`who.${state}`)} ${names.join(', ')}`;
  const Text = href === undefined ? 'span' : 'a';
  return (
    <span className={`who-line ${toneClass}`} title={`${title}\n${reason}`.trim()}>
      <Icon name={icon} size={13} />
      <span>
        <Text href={href}>
          <span className={state === 'sent' ? 'sr-only' : ''}>{t(`who.${state}`)} </span>
          {shown.join(', ')}
          {children}
        </Text>
        {reason !== '' && <span className="who-reason">{reason}</span>}
      </span>
    </span>
  );
}
