import type { ReactElement } from 'react';
import type { OnCallReport } from '../../contract/on-call-report.ts';
import { goTo, hrefOf } from '../base/hash-route.ts';
import { useNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { partsOf, zoneName } from '../base/zoned.ts';
import { useCount, useT } from '../i18n/i18n.tsx';
import { toIsoString } from '../notifications/notifications-url.ts';
import { SpanInputs } from '../notifications/span-inputs.tsx';
import { Toggles } from '../notifications/toggles.tsx';
import { reportCsvUrl, useOnCallReport } from '../queries/schedules.ts';
import { TextOption } from '../review/review-tools.tsx';
import { readReviewView, reviewParams, type ReviewView } from '../review/review-url.ts';
import { Failure, Loading } from '../ui/states.tsx';
import { DayAndTime } from '../ui/time.tsx';
import '../notifications/notifications.css';

const DUTIES = ['onCall', 'backup'] as const;
const TYPES = ['workingMs', 'nightMs', 'weekendMs'] as const;

/** The URL names a month with its time zone, so that a link shows everyone the same hours. */
export function Report({ params }: { readonly params: URLSearchParams }): ReactElement {
  const [t, { zone }] = [useT(), usePreferences()];
  const view = readReviewView(params);
  const month = params.get('month') ?? undefined;
  const timeZone = params.get('timeZone') ?? zoneName(zone);
  // The inputs end a day at 23:59, which would cost somebody a minute.
  const isEndOfDay = view.toMs !== undefined && partsOf(view.toMs, zone).time === '23:59';
  const to = toIsoString(isEndOfDay ? view.toMs + 60_000 : view.toMs);
  const query = { ...reviewParams(view), to, month, timeZone };
  const { data, error, refetch } = useOnCallReport(query);
  const shown = data && { fromMs: Date.parse(data.from), toMs: Date.parse(data.to) - 60_000 };
  const span = (month && shown) || view;
  const thisMonth = partsOf(useNow(), zone).day.slice(0, 7);
  const lastMonth = partsOf(Date.parse(thisMonth) - 1, 'utc').day.slice(0, 7);
  const show = (changes: Partial<ReviewView>, period?: object): void => {
    const options = reviewParams({ ...view, ...changes });
    goTo(hrefOf('/on-call', { view: 'report', ...options, ...period }), 'replace');
  };
  const showLastMonth = (): void =>
    show({ fromMs: undefined, toMs: undefined }, { month: lastMonth, timeZone: zoneName(zone) });
  return (
    <section className="card schedule on-call-report" aria-label={t('onCall.view.report')}>
      <div className="span">
        <Toggles
          label={t('review.period')}
          of={[[t('onCall.report.lastMonth'), month === lastMonth, showLastMonth]]}
        />
        <SpanInputs span={span} onChange={(changes) => show({ ...span, ...changes })} />
        <TextOption
          name="workingHours"
          view={view}
          onChange={(changes) => show(changes, month ? { month, timeZone } : {})}
        />
      </div>
      {error !== null && <Failure error={error} onRetry={() => void refetch()} />}
      {error === null && data === undefined && <Loading />}
      {error === null && data !== undefined && (
        <>
          <div className="schedule-head">
            <h3>{period(data)}</h3>
            <a className="button" href={reportCsvUrl(query, data)} download>
              {t('onCall.report.csv')}
            </a>
          </div>
          {data.unknown.map((each) => (
            <p key={each.from} className="bad">
              {t('onCall.report.noRecord')} {period(each)}
            </p>
          ))}
          <ReportTable of={data} />
          <div className="schedule-foot soft">
            {t('onCall.report.text')} {t('onCall.pastText')}
          </div>
        </>
      )}
    </section>
  );
}

function period({ from, to }: Pick<OnCallReport, 'from' | 'to'>): ReactElement {
  return (
    <>
      <DayAndTime at={from} withYear /> – <DayAndTime at={to} withYear />
    </>
  );
}

function ReportTable({ of: { rows, totals } }: { readonly of: OnCallReport }): ReactElement {
  const [t, count] = [useT(), useCount()];
  const withTotals = totals.flatMap((total) => {
    const own = rows.filter(({ person }) => person === total.person);
    return own.length > 1 ? [...own, { ...total, schedule: undefined }] : own;
  });
  return (
    <div className="report-table" tabIndex={0}>
      <table className="table">
        <thead>
          <tr>
            <th rowSpan={2}>{t('alerts.person')}</th>
            {DUTIES.map((duty) => (
              <th key={duty} colSpan={4}>
                {t(`onCall.report.${duty}`)}
              </th>
            ))}
            {(['computed', 'unknown', 'pages'] as const).map((name) => (
              <th key={name} rowSpan={2}>
                {t(`onCall.report.${name}`)}
              </th>
            ))}
          </tr>
          <tr>
            {(['total', ...TYPES, 'total', ...TYPES] as const).map((type, i) => (
              <th key={i}>{t(`onCall.report.${type}`)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {withTotals.map(({ person, schedule, computedMs, unknownMs, pages, ...row }, n) => (
            <tr key={n} className={schedule === undefined ? 'report-total' : undefined}>
              <th scope="row">
                {visibleText(person)}{' '}
                <span className="soft">{visibleText(schedule ?? t('onCall.report.total'))}</span>
              </th>
              {DUTIES.flatMap((duty) => [row[`${duty}Ms`], ...TYPES.map((type) => row[duty][type])])
                .concat(computedMs, unknownMs)
                .map((ms, i) => (
                  <td key={i}>{count(Math.round(ms / 36_000) / 100)}</td>
                ))}
              <td>{count(pages)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
