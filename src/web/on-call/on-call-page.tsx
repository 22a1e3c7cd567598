import type { ReactElement } from 'react';
import { type HashRoute, hrefOf } from '../base/hash-route.ts';
import { usePreferences } from '../base/preferences.ts';
import { zoneName } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { useSchedules } from '../queries/schedules.ts';
import { Empty, Failure, Loading } from '../ui/states.tsx';
import { AbsenceButton } from './absence-button.tsx';
import { assignHues } from './colors.ts';
import { ConflictList } from './conflict-list.tsx';
import { MyShifts } from './my-shifts.tsx';
import { OrphanedOverrides } from './override-list.tsx';
import { HuesContext } from './person.tsx';
import { Report } from './report.tsx';
import { ScheduleCard } from './schedule-card.tsx';
import { useOwnName } from './use-own-name.ts';
import './on-call.css';

const VIEWS = ['calendar', 'list', 'past', 'mine', 'report'] as const;
/** Each expanded schedule polls its shifts. */
const MAX_EXPANDED = 4;

export function OnCallPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const zone = zoneName(usePreferences().zone);
  const view = VIEWS.find((each) => each === route.params.get('view')) ?? 'calendar';
  const { data, error, refetch } = useSchedules();
  const ownName = useOwnName(data?.schedules.flatMap(({ members }) => members) ?? []) ?? '';
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  const { schedules, orphanedOverrides, conflicts } = data;
  // A calendar fills the screen, so only one is expanded.
  const own = schedules.find(({ members }) => members.includes(ownName)) ?? schedules[0];
  return (
    <HuesContext value={assignHues(schedules.map(({ members }) => members))}>
      <div className="page on-call">
        <div className="page-head">
          <h1>{t('nav.onCall')}</h1>
          <span className="soft">{t('onCall.displayZone', { zone })}</span>
          <nav className="states" aria-label={t('onCall.views')}>
            {VIEWS.map((each) => (
              <a
                key={each}
                className="state-toggle"
                href={hrefOf('/on-call', { view: each === 'calendar' ? undefined : each })}
                aria-current={each === view ? 'page' : undefined}
              >
                {t(`onCall.view.${each}`)}
              </a>
            ))}
          </nav>
          {schedules.length > 0 && <AbsenceButton schedules={schedules} />}
        </div>
        {schedules.length === 0 && <Empty icon="user" title={t('onCall.none')} />}
        {conflicts && view !== 'past' && view !== 'report' && (
          <ConflictList conflicts={conflicts} schedules={schedules} />
        )}
        {orphanedOverrides && <OrphanedOverrides of={orphanedOverrides} />}
        {view === 'report' ? (
          <Report />
        ) : view === 'mine' ? (
          <MyShifts schedules={schedules} />
        ) : (
          schedules.map((schedule, index) => (
            <ScheduleCard
              key={`${view}/${schedule.name}`}
              of={schedule}
              view={view}
              isCollapsed={view === 'calendar' ? schedule !== own : index >= MAX_EXPANDED}
            />
          ))
        )}
      </div>
    </HuesContext>
  );
}
