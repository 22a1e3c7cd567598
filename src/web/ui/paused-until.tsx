import type { ReactElement } from 'react';
import { useT } from '../i18n/i18n.tsx';
import { Time } from './time.tsx';

/** A pause that a receiver's service has requested. */
export function PausedUntil({ at }: { readonly at: string }): ReactElement {
  const t = useT();
  return (
    <div className="bad">
      {t('health.pausedUntil')} <Time at={at} />
    </div>
  );
}
