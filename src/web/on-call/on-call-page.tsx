import type { ReactElement } from 'react';
import { usePermissions } from '../access/use-permissions.ts';
import { goTo, type HashRoute, hrefOf } from '../base/hash-route.ts';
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
import { matchesSearch, ownFirst, ownSchedules } from './own-first.ts';
import { HuesContext } from './person.tsx';
import { Report } from './report.tsx';
import { ScheduleCard } from './schedule-card.tsx';
import { useOwnName } from './use-own-name.ts';
import './on-call.css';

const VIEWS = ['calendar', 'list', 'past', 'mine', 'report'] as const;
/** Each expanded schedule polls its shifts. */
const MAX_EXPANDED = 4;
/** So few schedules are found faster by scrolling. */
const MAX_UNFILTERED = 3;

function onCallHref(view: (typeof VIEWS)[number], search: string): string {
  return hrefOf('/on-call', {
    view: view === 'calendar' ? undefined : view,
    q: search || undefined,
  });
}

export function OnCallPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const zone = zoneName(usePreferences().zone);
  const view = VIEWS.find((each) => each === route.params.get('view')) ?? 'calendar';
  const { data, error, refetch } = useSchedules();
  const ownName = useOwnName(data?.schedules.flatMap(({ members }) => members) ?? []);
  const isScoped = usePermissions().scopeText !== undefined;
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  const { schedules, orphanedOverrides, conflicts } = data;
  const search = route.params.get('q') ?? '';
  const own = ownSchedules(schedules, ownName, isScoped);
  const listed = ownFirst(schedules, (each) => own.includes(each)).filter((each) =>
    matchesSearch(each, search),
  );
  // A calendar fills the screen, so only one is expanded.
  const expanded = view === 'calendar' ? 1 : MAX_EXPANDED;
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
                href={onCallHref(each, search)}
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
          <Report params={route.params} />
        ) : view === 'mine' ? (
          <MyShifts schedules={schedules} />
        ) : (
          <>
            {(schedules.length > MAX_UNFILTERED || search !== '') && (
              <input
                type="search"
                className="input schedule-filter"
                aria-label={t('onCall.filter')}
                placeholder={t('onCall.filter')}
                value={search}
                onChange={(event) => goTo(onCallHref(view, event.currentTarget.value), 'replace')}
              />
            )}
            {listed.length === 0 && search !== '' && (
              <Empty icon="search" title={t('onCall.noMatch')} />
            )}
            {listed.map((schedule, index) => (
              <ScheduleCard
                key={`${view}/${schedule.name}/${index < expanded}`}
                of={schedule}
                view={view}
                isCollapsed={index >= expanded}
              />
            ))}
          </>
        )}
      </div>
    </HuesContext>
  );
}
