import type { ReactElement } from 'react';
import type { ShiftView } from '../../contract/schedules.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Person } from './person.tsx';

/** The member of a shift, or the mark of a gap. */
export function Member({
  of: { member, override, replaces, unreachable },
}: {
  readonly of: Pick<ShiftView, 'member' | 'override' | 'replaces' | 'unreachable'>;
}): ReactElement {
  const t = useT();
  if (unreachable !== undefined)
    return (
      <span className="bad">{t('onCall.unreachable', { name: visibleText(unreachable) })}</span>
    );
  if (member === undefined) return <span className="bad">{t('onCall.nobody')}</span>;
  return (
    <>
      <Person name={member} />{' '}
      {replaces !== undefined && (
        <span className="soft">{t('onCall.replacing', { name: visibleText(replaces) })}</span>
      )}
      {override !== undefined && replaces === undefined && (
        <span className="badge badge-accent">{t('onCall.overridden')}</span>
      )}
    </>
  );
}
