import type { ReactElement } from 'react';
import type { ScheduleView } from '../../contract/schedules.ts';
import { changePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useMe } from '../queries/server.ts';
import { SelectField } from '../ui/form/fields.tsx';
import { nameOption } from './change-dialog.tsx';
import { FeedButton } from './feed-button.tsx';
import { Shifts } from './shifts.tsx';
import { useOwnName } from './use-own-name.ts';

/** Unless a member is signed in, the user selects their name once, and the browser remembers it. */
export function MyShifts({
  schedules,
}: {
  readonly schedules: readonly ScheduleView[];
}): ReactElement {
  const t = useT();
  const { person, user = '' } = useMe().data ?? {};
  const people = [...new Set(schedules.flatMap(({ members }) => members))].sort();
  const me = useOwnName(people) ?? '';
  return (
    <div className="my-shifts">
      {!people.includes(person ?? user) && (
        <SelectField
          label={t('onCall.yourName')}
          value={me}
          onChange={(event) => changePreferences({ onCallMember: event.currentTarget.value })}
        >
          <option value="" disabled>
            {t('onCall.selectName')}
          </option>
          {people.map(nameOption)}
        </SelectField>
      )}
      {schedules
        .filter(({ members }) => members.includes(me))
        .map((schedule) => (
          <section
            key={schedule.name}
            className="card schedule"
            aria-label={visibleText(schedule.name)}
          >
            <div className="schedule-head">
              <h2>
                {visibleText(schedule.name)} <small className="soft">{t('onCall.horizon')}</small>
              </h2>
              {schedule.hasFeeds && <FeedButton schedule={schedule.name} member={me} />}
            </div>
            <Shifts schedule={schedule} member={me} isList />
          </section>
        ))}
    </div>
  );
}
