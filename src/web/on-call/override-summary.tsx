import type { ReactElement } from 'react';
import type { OverrideView } from '../../contract/schedules.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { DayAndTime } from '../ui/time.tsx';
import { Person } from './person.tsx';

export function OverrideSummary({
  of: { member, replaces, startsAt, endsAt },
}: {
  readonly of: OverrideView;
}): ReactElement {
  const t = useT();
  const duty =
    replaces === undefined
      ? t('onCall.replacingAnyone')
      : t(replaces === member ? 'onCall.isAbsent' : 'onCall.replacing', {
          name: visibleText(replaces),
        });
  return (
    <>
      <strong>
        <Person name={member} />
      </strong>{' '}
      {duty}
      {' · '}
      <DayAndTime at={startsAt} />
      {' – '}
      <DayAndTime at={endsAt} after={startsAt} />
    </>
  );
}
