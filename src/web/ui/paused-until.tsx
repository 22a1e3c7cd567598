import type { ReactElement } from 'react';
import { useT } from '../i18n/i18n.tsx';
import { Time } from './time.tsx';

/** A pause that a receiver's service has requested. */
export function PausedUntil({
  at,
  className = 'block',
}: {
  readonly at: string;
  readonly className?: string;
}): ReactElement {
  const t = useT();
  return (
    <span className={`bad ${className}`}>
      {t('health.pausedUntil')} <Time at={at} />
    </span>
  );
}
