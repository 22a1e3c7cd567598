import type { ReactElement } from 'react';
import { type TextKey, useT } from '../i18n/i18n.tsx';
import { Age, Time } from './time.tsx';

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

export function TimeAgo({ at }: { readonly at: string }): ReactElement {
  const t = useT();
  return (
    <>
      <Time at={at} />{' '}
      <span className="soft">
        (<Age at={at} /> {t('ago')})
      </span>
    </>
  );
}
