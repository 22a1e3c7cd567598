import type { ReactElement } from 'react';
import { type HashRoute, hrefOf } from '../base/hash-route.ts';
import { usePreferences } from '../base/preferences.ts';
import { zoneName } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { useSchedules } from '../queries/schedules.ts';
import { Empty, Failure, Loading } from '../ui/states.tsx';
import { assignHues } from './colors.ts';
import { MyShifts } from './my-shifts.tsx';
import { HuesContext } from './person.tsx';
import { ScheduleCard } from './schedule-card.tsx';
import './on-call.css';

const VIEWS = ['calendar', 'list', 'mine'] as const;
/** Each expanded schedule polls its shifts. */
const MAX_EXPANDED = 4;

export function OnCallPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const zone = zoneName(usePreferences().zone);
  const view = VIEWS.find((each) => each === route.params.get('view')) ?? 'calendar';
  const { data, error, refetch } = useSchedules();
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  const { schedules } = data;
  return (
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
      </div>
      {schedules.length === 0 && <Empty icon="user" title={t('onCall.none')} />}
      <HuesContext value={assignHues(schedules.map(({ members }) => members))}>
        {view === 'mine' ? (
          <MyShifts schedules={schedules} />
        ) : (
          schedules.map((schedule, index) => (
            <ScheduleCard
              key={schedule.name}
              of={schedule}
              isList={view === 'list'}
              isCollapsed={index >= MAX_EXPANDED}
            />
          ))
        )}
      </HuesContext>
    </div>
  );
}
