import type { ReactElement } from 'react';
import type { AlertDetail } from '../../contract/alerts.ts';
import { severityOf } from '../../contract/severity.ts';
import { useNow } from '../base/now.ts';
import { usePreferences } from '../base/preferences.ts';
import { formatDuration } from '../base/time.ts';
import { usePastAlerts } from '../queries/history.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { firedWithin, hoursOf } from './last-day.ts';

/** Maximum number of firing periods to fetch, newest first. */
const MAX_PERIODS = 500;

/** Beyond this fraction of the strip, a phone has no room for a label to the right of its tick. */
const LAST_LABEL_AT = 0.87;

const percent = (share: number): string => `${share * 100}%`;

/**
 * Timeline of when an alert fired in the last 24 hours, to reveal flapping. For a resolved alert,
 * the 24 hours before it resolved.
 */
export function DayStrip({ of }: { readonly of: AlertDetail }): ReactElement | null {
  const t = useT();
  const language = useLanguage();
  const { zone } = usePreferences();
  const nowMs = useNow();
  const { fingerprint, labels, isOver = false, endsAt } = of;
  const past = usePastAlerts({ fingerprint, limit: MAX_PERIODS });
  if (past.data === undefined || past.isPlaceholderData) return null;
  const toMs = isOver ? Date.parse(endsAt) : nowMs;
  const { spans, totalMs } = firedWithin(past.data.alerts, toMs);
  if (spans.length === 0) return null;
  const n = spans.length;
  const text = t('day.fired', { n, time: formatDuration(totalMs, language, true) });
  return (
    <figure className="day">
      <figcaption className="soft">{text}</figcaption>
      <div className="day-strip" aria-hidden>
        {hoursOf(toMs, zone).map(({ at, time }) => (
          <span
            key={time}
            className={at > LAST_LABEL_AT ? 'day-hour day-hour-end' : 'day-hour'}
            style={{ left: percent(at) }}
          >
            {time}
          </span>
        ))}
        {spans.map(({ from, length }) => (
          <span
            key={from}
            className={`day-span severity-${severityOf(labels)}`}
            style={{ left: `min(${percent(from)}, 100% - 3px)`, width: percent(length) }}
          />
        ))}
      </div>
    </figure>
  );
}
