import { useState } from 'react';
import type { ReactElement } from 'react';
import type { ScheduleView } from '../../contract/schedules.ts';
import { ActionButton } from '../access/action.tsx';
import { serverNow } from '../base/now.ts';
import { randomId } from '../base/random-id.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { SelectField } from '../ui/form/fields.tsx';
import { ChangeDialog, nameOption } from './change-dialog.tsx';
import { useShowDialog } from './override-button.tsx';
import { PeriodFields, periodRequest } from './period-fields.tsx';
import { useOwnName } from './use-own-name.ts';

const DEFAULT_DURATION_MS = 86_400_000;

interface AbsenceProps {
  readonly schedules: readonly ScheduleView[];
}

/** Records an absence in all of a person's schedules. */
export function AbsenceButton({ schedules }: AbsenceProps): ReactElement {
  const t = useT();
  const show = useShowDialog();
  return (
    <ActionButton
      className="button"
      denial={peopleInScope(schedules).length > 0 ? undefined : t('onCall.outside')}
      onClick={() => show(<AbsenceDialog schedules={schedules} />)}
    >
      {t('onCall.absence')}
    </ActionButton>
  );
}

function AbsenceDialog({ schedules }: AbsenceProps): ReactElement {
  const t = useT();
  const [id] = useState(randomId);
  const [openedAtMs] = useState(serverNow);
  const people = peopleInScope(schedules);
  const [draft, setDraft] = useState({
    person: useOwnName(people) ?? people[0] ?? '',
    coveredBy: '',
    startsAtMs: openedAtMs,
    endsAtMs: openedAtMs + DEFAULT_DURATION_MS,
  });
  const comment = useState('');
  const { person, coveredBy } = draft;
  const own = schedules.filter((schedule) => peopleOf(schedule).includes(person));
  const colleagues = [...new Set(own.flatMap(({ members }) => members))]
    .filter((name) => name !== person)
    .sort();
  const period = periodRequest(draft, openedAtMs);
  const body = period && { person, coveredBy: coveredBy === '' ? [] : [coveredBy], ...period };
  return (
    <ChangeDialog
      title={t('onCall.absence')}
      submitLabel={t('onCall.saveAbsence')}
      done={t('named', { text: t('onCall.absenceSaved'), name: visibleText(person) })}
      change={body && { kind: 'absence', id, body }}
      comment={comment}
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
        <PeriodFields period={draft} onChange={(times) => setDraft({ ...draft, ...times })} />
      </div>
    </ChangeDialog>
  );
}

/** An absence changes all schedules of its person. */
function peopleInScope(schedules: readonly ScheduleView[]): readonly string[] {
  const outside = new Set(schedules.filter((each) => !each.canOverride).flatMap(peopleOf));
  return [...new Set(schedules.flatMap(peopleOf))].filter((name) => !outside.has(name)).sort();
}

function peopleOf({ members, namedPeople = [] }: ScheduleView): readonly string[] {
  return [...members, ...namedPeople];
}
