import type { ReactElement } from 'react';
import { type TextKey, useT } from '../i18n/i18n.tsx';
import { Time } from './time.tsx';

interface TimeNoteProps {
  readonly text: TextKey;
  readonly at: string | undefined;
  readonly className?: string;
}

/** A line that ends in a time. Renders nothing without one. */
export function TimeNote({
  text,
  at,
  className = 'block bad',
}: TimeNoteProps): ReactElement | null {
  const t = useT();
  if (at === undefined) return null;
  return (
    <span className={className}>
      {t(text)} <Time at={at} />
    </span>
  );
}
