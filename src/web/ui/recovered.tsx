import type { ReactElement } from 'react';
import type { Recovered } from '../../contract/alert-view.ts';
import { useT } from '../i18n/i18n.tsx';
import { useClockText } from './time.tsx';

/** Renders nothing unless only `keep_firing` keeps the alert firing. A brief badge has the time in its title. */
export function RecoveredBadge({
  of,
  brief = false,
}: {
  readonly of: Recovered | undefined;
  readonly brief?: boolean;
}): ReactElement | null {
  const t = useT();
  const clock = useClockText();
  if (of === undefined) return null;
  const text = t('recovered.text', { at: clock(of.resolvesAt) });
  return (
    <span className="badge badge-quiet" title={brief ? text : undefined}>
      {brief ? t('recovered.badge') : text}
    </span>
  );
}
