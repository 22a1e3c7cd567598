import type { ReactElement } from 'react';
import type { AlertView } from '../../contract/alert-view.ts';
import type { AlertDetail } from '../../contract/alerts.ts';
import { piecesOf, visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Fact } from '../ui/fact.tsx';
import { LinkedText } from '../ui/linked-text.tsx';
import { Countdown } from '../ui/time.tsx';
import { TimeAgo } from '../ui/time-note.tsx';
import { isLink } from './links.ts';

/** The annotations, except the summary and links, which are shown elsewhere, and the internal ID. */
export function Annotations({
  of,
  shown,
}: {
  readonly of: AlertView;
  /** The text that the alert's row shows. It is repeated only if it has links or line breaks, which a row drops. */
  readonly shown?: string | undefined;
}): ReactElement | null {
  const isRepeated = (value: string): boolean =>
    value === shown &&
    !value.trim().includes('\n') &&
    piecesOf(value).every(({ href }) => href === undefined);
  const entries = Object.entries(of.annotations).filter(
    ([name, value]) =>
      !['summary', 'source_alert_id'].includes(name) && !isLink(value) && !isRepeated(value),
  );
  if (entries.length === 0) return null;
  return (
    <dl className="annotations">
      {entries.map(([name, value]) => (
        <div key={name}>
          <dt className={name === 'description' ? 'sr-only' : ''}>{visibleText(name)}</dt>
          <dd>
            <LinkedText text={value} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Clicking a label filters by it. */
export function LabelList({
  of,
  onFilter,
}: {
  readonly of: AlertView;
  readonly onFilter: (name: string, value: string) => void;
}): ReactElement {
  const t = useT();
  return (
    <dl className="label-list">
      {Object.entries(of.labels).map(([name, value]) => (
        <div key={name}>
          <dt>{visibleText(name)}</dt>
          <dd>
            <button type="button" title={t('labels.filter')} onClick={() => onFilter(name, value)}>
              {visibleText(value)}
            </button>
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** The start, last update and expiry time of an alert. */
export function Facts({
  alert,
  detail,
}: {
  readonly alert: AlertView;
  readonly detail: AlertDetail | undefined;
}): ReactElement {
  const t = useT();
  return (
    <dl className="facts">
      <Fact name={t('panel.started')}>
        <TimeAgo at={alert.startsAt} />
      </Fact>
      {detail !== undefined && (
        <>
          <Fact name={t('panel.updated')}>
            <TimeAgo at={detail.updatedAt} />
          </Fact>
          <Fact name={t(detail.recovered ? 'recovered.ends' : 'panel.ends')}>
            <Countdown to={detail.endsAt} />{' '}
            <span className="soft">
              {t(detail.recovered ? 'recovered.unlessFiring' : 'panel.unlessReceived')}
            </span>
          </Fact>
        </>
      )}
    </dl>
  );
}
