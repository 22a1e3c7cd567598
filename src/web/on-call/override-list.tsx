import { useState } from 'react';
import type { ReactElement } from 'react';
import type { OverrideView, ScheduleView } from '../../contract/schedules.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useScheduleChange } from '../queries/schedules.ts';
import { showToast } from '../shell/toasts.tsx';
import { ConfirmDialog } from '../ui/confirm-dialog.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { DayAndTime } from '../ui/time.tsx';
import { ChangePreview } from './change-preview.tsx';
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

/** The overrides of schedules that were renamed or removed. */
export function OrphanedOverrides({ of }: { readonly of: readonly OverrideView[] }): ReactElement {
  const t = useT();
  return (
    <section className="card schedule" aria-label={t('onCall.orphans')}>
      <div className="schedule-head">
        <h2>
          {t('onCall.orphans')} <small className="soft">{t('onCall.orphansText')}</small>
        </h2>
      </div>
      <ul className="schedule-rows schedule-overrides">
        {of.map((override) => (
          <OverrideRow key={`${override.id}/${override.schedule}`} of={override} />
        ))}
      </ul>
    </section>
  );
}

interface RowProps {
  /** Undefined if the schedule no longer exists. */
  readonly schedule?: ScheduleView | undefined;
  readonly of: OverrideView;
}

function OverrideRow({ schedule, of }: RowProps): ReactElement {
  const t = useT();
  const { createdBy, comment, problem } = of;
  const author = createdBy && t('onCall.author', { name: createdBy });
  const note = [comment, author].filter((text) => text !== '').join(' · ');
  return (
    <li>
      <div>
        <Summary of={of} />
        {problem && (
          <div className="bad">
            {t(`onCall.problem.${problem}`, { name: visibleText(of.schedule) })}
          </div>
        )}
        {note !== '' && <div className="soft">{visibleText(note)}</div>}
      </div>
      <div className="actions">
        {schedule && !of.absence && <EditButton schedule={schedule} of={of} />}
        <CancelButton schedule={schedule} of={of} />
      </div>
    </li>
  );
}

function Summary({ of: { member, replaces, startsAt, endsAt } }: RowProps): ReactElement {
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

/** Deletes the override together with the rest of its swap or absence. */
function CancelButton({ schedule, of }: RowProps): ReactElement {
  const t = useT();
  const [opened, setOpened] = useState(false);
  const { mutate, isPending } = useScheduleChange();
  const type = of.swap === undefined ? (of.absence && schedule ? 'absence' : 'override') : 'swap';
  const change = { kind: 'cancellation', schedule: of.schedule, id: of.swap ?? of.id } as const;
  const cancel = (): void =>
    mutate(change, {
      onSuccess: () => showToast('good', t(`onCall.canceled.${type}`)),
      onError: ({ message }) => showToast('bad', message),
      onSettled: () => setOpened(false),
    });
  return (
    <>
      <OverrideButton
        schedule={schedule}
        className="button button-small"
        onClick={() => setOpened(true)}
      >
        {t(`onCall.cancel.${type}`)}
      </OverrideButton>
      <ConfirmDialog
        opened={opened}
        title={t(`onCall.cancelTitle.${type}`)}
        confirmLabel={t(`onCall.cancel.${type}`)}
        isPending={isPending}
        onConfirm={cancel}
        onClose={() => setOpened(false)}
      >
        <p className="dialog-text">
          <Summary of={of} />
        </p>
        <ChangePreview of={change} />
      </ConfirmDialog>
    </>
  );
}

function EditButton({
  schedule,
  of,
}: RowProps & { readonly schedule: ScheduleView }): ReactElement {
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
