import type { ReactElement } from 'react';
import { useT } from '../i18n/i18n.tsx';
import { Time } from './time.tsx';

/** An attempt that is still waiting for the response of a receiver's service. */
export function AttemptInProgress({
  since,
  className = 'block',
}: {
  readonly since: string;
  readonly className?: string;
}): ReactElement {
  const t = useT();
  return (
    <span className={`bad ${className}`}>
      {t('health.attemptSince')} <Time at={since} />
    </span>
  );
}
