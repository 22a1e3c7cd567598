import { useState } from 'react';
import type { ReactElement } from 'react';
import type { ScheduleView } from '../../contract/schedules.ts';
import { ActionButton } from '../access/action.tsx';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { type ScheduleChange, useScheduleChange } from '../queries/schedules.ts';
import { showToast } from '../shell/toasts.tsx';
import { Dialog } from '../ui/dialog.tsx';
import {
  ChangeForm,
  nameOption,
  randomId,
  SelectField,
  type SubmitHandler,
} from './change-form.tsx';
import { ChangePreview } from './change-preview.tsx';
import { PeriodFields, periodRequest } from './period-fields.tsx';
import { useOwnName } from './use-own-name.ts';

const DEFAULT_DURATION_MS = 86_400_000;

interface AbsenceProps {
  readonly schedules: readonly ScheduleView[];
}

/** Records an absence in all of a person's schedules. */
export function AbsenceButton({ schedules }: AbsenceProps): ReactElement {
  const t = useT();
  const [opened, setOpened] = useState(false);
  const close = (): void => setOpened(false);
  return (
    <>
      <ActionButton
        className="button"
        denial={schedules.some(({ canOverride }) => canOverride) ? undefined : t('onCall.outside')}
        onClick={() => setOpened(true)}
      >
        {t('onCall.absence')}
      </ActionButton>
      <Dialog opened={opened} title={t('onCall.absence')} onClose={close}>
        <AbsenceForm schedules={schedules} onClose={close} />
      </Dialog>
    </>
  );
}

function AbsenceForm({
  schedules,
  onClose,
}: AbsenceProps & { readonly onClose: () => void }): ReactElement {
  const t = useT();
  const [id] = useState(randomId);
  const [openedAtMs] = useState(Date.now);
  const people = [...new Set(schedules.flatMap(peopleOf))].sort();
  const [draft, setDraft] = useState({
    person: useOwnName(people) ?? people[0] ?? '',
    coveredBy: '',
    startsAtMs: openedAtMs,
    endsAtMs: openedAtMs + DEFAULT_DURATION_MS,
  });
  const { mutate, isPending, error } = useScheduleChange();
  const { person, coveredBy } = draft;
  const own = schedules.filter((schedule) => peopleOf(schedule).includes(person));
  const colleagues = people.filter(
    (name) => name !== person && own.some(({ members }) => members.includes(name)),
  );
  const period = periodRequest(draft, openedAtMs);
  const body = period && { person, coveredBy: coveredBy === '' ? [] : [coveredBy], ...period };
  const change = body && ({ kind: 'absence', id, body } satisfies ScheduleChange);
  const onSubmit: SubmitHandler = (author) => {
    const onSuccess = (): void => {
      showToast('good', t('onCall.absenceSaved'));
      onClose();
    };
    if (change) mutate({ ...change, body: { ...change.body, ...author } }, { onSuccess });
  };
  return (
    <ChangeForm
      submitLabel={t('onCall.saveAbsence')}
      isPending={isPending}
      problem={change === undefined ? t('onCall.invalidEnd') : error?.message}
      onSubmit={onSubmit}
      onClose={onClose}
    >
      <p className="dialog-text soft">
        {t('onCall.absenceText', {
          schedules: visibleText(own.map(({ name }) => name).join(', ')),
        })}
      </p>
      <div className="override-fields">
        <SelectField
          label={t('onCall.absentPerson')}
          value={person}
          onChange={(event) =>
            setDraft({ ...draft, person: event.currentTarget.value, coveredBy: '' })
          }
          data-autofocus
        >
          {people.map(nameOption)}
        </SelectField>
        <SelectField
          label={t('onCall.coveredBy')}
          value={coveredBy}
          onChange={(event) => setDraft({ ...draft, coveredBy: event.currentTarget.value })}
        >
          <option value="">{t('onCall.nextAvailable')}</option>
          {colleagues.map(nameOption)}
        </SelectField>
        <PeriodFields initial={draft} onChange={(times) => setDraft({ ...draft, ...times })} />
      </div>
      {change && <ChangePreview of={change} />}
    </ChangeForm>
  );
}

function peopleOf({ members, namedPeople = [] }: ScheduleView): readonly string[] {
  return [...members, ...namedPeople];
}
