import { useState } from 'react';
import type { ReactElement } from 'react';
import type { OverrideView, ScheduleView } from '../../contract/schedules.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useChangeOverride } from '../queries/schedules.ts';
import { showToast } from '../shell/toasts.tsx';
import { ConfirmDialog } from '../ui/confirm-dialog.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { DayAndTime } from '../ui/time.tsx';
import { OverrideButton } from './override-button.tsx';
import { OverrideForm } from './override-form.tsx';
import { Person } from './person.tsx';

export function OverrideList({ schedule }: { readonly schedule: ScheduleView }): ReactElement {
  const t = useT();
  return (
    <>
      <h3>{t('onCall.overrides')}</h3>
      <ul className="schedule-rows schedule-overrides">
        {schedule.overrides.map((override) => (
          <OverrideRow key={override.id} schedule={schedule} of={override} />
        ))}
      </ul>
    </>
  );
}

interface RowProps {
  readonly schedule: ScheduleView;
  readonly of: OverrideView;
}

function OverrideRow({ schedule, of }: RowProps): ReactElement {
  const t = useT();
  const [opened, setOpened] = useState(false);
  const { mutate, isPending } = useChangeOverride(schedule.name, of.id);
  const { member, replaces, startsAt, endsAt, createdBy, comment, ignored } = of;
  const author = createdBy && t('onCall.author', { name: createdBy });
  const note = [comment, author].filter((text) => text !== '').join(' · ');
  const summary = (
    <>
      <strong>
        <Person name={member} />
      </strong>{' '}
      {replaces === undefined
        ? t('onCall.replacingAnyone')
        : t('onCall.replacing', { name: visibleText(replaces) })}
      {' · '}
      <DayAndTime at={startsAt} />
      {' – '}
      <DayAndTime at={endsAt} after={startsAt} />
    </>
  );
  const remove = (): void =>
    mutate(undefined, {
      onSuccess: () => showToast('good', t('onCall.deleted')),
      onError: ({ message }) => showToast('bad', message),
      onSettled: () => setOpened(false),
    });
  return (
    <li>
      <div>
        {summary}
        {ignored && <div className="bad">{t('onCall.ignored')}</div>}
        {note !== '' && <div className="soft">{visibleText(note)}</div>}
      </div>
      <div className="actions">
        <EditButton schedule={schedule} of={of} />
        <OverrideButton
          schedule={schedule}
          className="button button-small"
          onClick={() => setOpened(true)}
        >
          {t('onCall.delete')}
        </OverrideButton>
      </div>
      <ConfirmDialog
        opened={opened}
        title={t('onCall.deleteTitle')}
        confirmLabel={t('onCall.delete')}
        isPending={isPending}
        onConfirm={remove}
        onClose={() => setOpened(false)}
      >
        <p className="dialog-text">{summary}</p>
      </ConfirmDialog>
    </li>
  );
}

function EditButton({ schedule, of }: RowProps): ReactElement {
  const t = useT();
  const [opened, setOpened] = useState(false);
  const close = (): void => setOpened(false);
  return (
    <>
      <OverrideButton
        schedule={schedule}
        className="button button-small"
        onClick={() => setOpened(true)}
      >
        {t('onCall.edit')}
      </OverrideButton>
      <Dialog opened={opened} title={t('onCall.editTitle')} onClose={close}>
        <OverrideForm schedule={schedule} override={of} onClose={close} />
      </Dialog>
    </>
  );
}
