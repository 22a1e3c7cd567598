import { useState } from 'react';
import type { ReactElement } from 'react';
import { DEFAULT_WORKING_HOURS } from '../../contract/review-options.ts';
import { usePreferences } from '../base/preferences.ts';
import { visibleText } from '../base/safe-link.ts';
import { partsOf } from '../base/zoned.ts';
import { useCount, useT } from '../i18n/i18n.tsx';
import { type Span, toIsoString } from '../notifications/notifications-url.ts';
import { SpanInputs } from '../notifications/span-inputs.tsx';
import { reportCsvUrl, useOnCallReport } from '../queries/schedules.ts';
import { TextOption } from '../review/review-tools.tsx';
import { Failure, Loading } from '../ui/states.tsx';
import { DayAndTime } from '../ui/time.tsx';
import '../notifications/notifications.css';

const DUTIES = ['onCall', 'backup'] as const;
const TYPES = ['workingMs', 'nightMs', 'weekendMs'] as const;

/** Each person's hours and pages. */
export function Report(): ReactElement {
  const t = useT();
  const count = useCount();
  const { zone } = usePreferences();
  const [span, setSpan] = useState<Span>({ fromMs: undefined, toMs: undefined });
  const [workingHours, setWorkingHours] = useState(DEFAULT_WORKING_HOURS);
  const { fromMs, toMs } = span;
  // The inputs end a day at 23:59, which would cost somebody a minute.
  const endMs = toMs !== undefined && partsOf(toMs, zone).time === '23:59' ? toMs + 60_000 : toMs;
  const query = { from: toIsoString(fromMs), to: toIsoString(endMs), workingHours };
  const { data, error, refetch } = useOnCallReport(query);
  const hours = (ms: number): string => count(Math.round(ms / 36_000) / 100);
  return (
    <section className="card schedule on-call-report" aria-label={t('onCall.view.report')}>
      <div className="span">
        <SpanInputs span={span} onChange={(changes) => setSpan({ ...span, ...changes })} />
        <TextOption
          label={t('review.workingHours')}
          value={workingHours}
          size={18}
          onCommit={(text) => setWorkingHours(text || DEFAULT_WORKING_HOURS)}
        />
      </div>
      {error !== null && <Failure error={error} onRetry={() => void refetch()} />}
      {error === null && data === undefined && <Loading />}
      {error === null && data !== undefined && (
        <>
          <div className="schedule-head">
            <h3>
              <DayAndTime at={data.from} /> – <DayAndTime at={data.to} />
            </h3>
            <a
              className="button"
              href={reportCsvUrl({ ...query, from: data.from, to: data.to })}
              download
            >
              {t('onCall.report.csv')}
            </a>
          </div>
          {data.unknownUntil !== undefined && (
            <p className="bad">
              {t('onCall.report.unknown')} <DayAndTime at={data.unknownUntil} />
            </p>
          )}
          <div className="report-table" tabIndex={0}>
            <table className="table">
              <thead>
                <tr>
                  <th rowSpan={2}>{t('alerts.person')}</th>
                  {DUTIES.map((duty) => (
                    <th key={duty} colSpan={3}>
                      {t(`onCall.report.${duty}`)}
                    </th>
                  ))}
                  <th rowSpan={2}>{t('onCall.report.computed')}</th>
                  <th rowSpan={2}>{t('onCall.report.pages')}</th>
                </tr>
                <tr>
                  {[...TYPES, ...TYPES].map((type, i) => (
                    <th key={i}>{t(`onCall.report.${type}`)}</th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {data.rows.map((row, position) => (
                  <tr key={position}>
                    <th scope="row">
                      {visibleText(row.person)}{' '}
                      <span className="soft">{visibleText(row.schedule)}</span>
                    </th>
                    {[
                      ...DUTIES.flatMap((duty) => TYPES.map((type) => row[duty][type])),
                      row.computedMs,
                    ].map((ms, i) => (
                      <td key={i}>{hours(ms)}</td>
                    ))}
                    <td>{count(row.pages)}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          </div>
          <div className="schedule-foot soft">
            {t('onCall.report.text')} {t('onCall.pastText')}
          </div>
        </>
      )}
    </section>
  );
}
