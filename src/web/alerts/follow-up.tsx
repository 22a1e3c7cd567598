import type { ReactElement } from 'react';
import { groupBy } from '../../contract/group-by.ts';
import type { FollowUpView, GroupStatus } from '../../contract/groups.ts';
import { recipientKey, recipientName } from '../../contract/recipient-names.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { Countdown } from '../ui/time.tsx';

/** The earliest pending escalation to each recipient, in order. */
export function FollowUps({
  of,
}: {
  readonly of: readonly Pick<GroupStatus, 'followUps'>[];
}): ReactElement {
  const sorted = of
    .flatMap(({ followUps = [] }) => followUps)
    .sort((a, b) => Date.parse(a.dueAt) - Date.parse(b.dueAt));
  const byRecipient = groupBy(sorted, recipientKey);
  return (
    <>{Array.from(byRecipient, ([key, [first]]) => first && <FollowUp key={key} of={first} />)}</>
  );
}

/** The next escalation or fallback receiver, and the condition that cancels it. */
function FollowUp({ of }: { readonly of: FollowUpView }): ReactElement {
  const t = useT();
  return (
    <span className="who-line">
      <Icon name="clock" size={13} />
      <span>
        {t(of.returnsTo ? 'followUp.return' : 'followUp.next')}{' '}
        {visibleText(of.returnsTo ?? recipientName(of))} {t('followUp.in')}{' '}
        <Countdown to={of.dueAt} /> {t(`followUp.${of.unless}`)}
      </span>
    </span>
  );
}
