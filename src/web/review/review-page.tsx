import { useMemo, useRef } from 'react';
import type { ReactElement } from 'react';
import type { ReviewResponse } from '../../contract/review.ts';
import { goTo, type HashRoute } from '../base/hash-route.ts';
import { usePreferences } from '../base/preferences.ts';
import { zoneName } from '../base/zoned.ts';
import { useT } from '../i18n/i18n.tsx';
import { ALL_ALERTS } from '../queries/alerts.ts';
import { useReview } from '../queries/history.ts';
import { useShortcuts } from '../shell/shortcuts.ts';
import { Icon } from '../ui/icons.tsx';
import { MatcherInput } from '../ui/matcher-input.tsx';
import { Empty, Failure, Loading } from '../ui/states.tsx';
import { DayAndTime, useClockText } from '../ui/time.tsx';
import { UnavailablePeers } from '../ui/unavailable-peers.tsx';
import { PeopleTable } from './people-table.tsx';
import { ReviewTable } from './review-table.tsx';
import { type ReviewProps, ReviewTools } from './review-tools.tsx';
import { readReviewView, reviewHref, reviewParams, type ReviewView } from './review-url.ts';
import '../notifications/notifications.css';
import './review.css';

const MAX_ROWS = 100;

/** Alerts ranked by their firings and notifications in a period. */
export function ReviewPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const search = route.params.toString();
  const view = useMemo(() => readReviewView(new URLSearchParams(search)), [search]);
  const change = (changes: Partial<ReviewView>): void => goTo(reviewHref({ ...view, ...changes }));
  const inputRef = useRef<HTMLInputElement>(null);
  useShortcuts({ '/': () => inputRef.current?.focus() });
  return (
    <div className="alerts-page">
      <h1 className="sr-only">{t('nav.review')}</h1>
      <div className="alerts-top">
        <MatcherInput
          label={t('review.filter')}
          placeholder={t('review.placeholder')}
          matchers={view.matchers}
          selection={ALL_ALERTS}
          inputRef={inputRef}
          onChange={(matchers) => change({ matchers })}
        />
        <ReviewTools view={view} onChange={change} />
      </div>
      <Results view={view} onChange={change} />
    </div>
  );
}

function Results({ view, onChange }: ReviewProps): ReactElement {
  const t = useT();
  const timeZone = zoneName(usePreferences().zone);
  const query = { ...reviewParams(view), timeZone, limit: MAX_ROWS };
  const { data, error, refetch, isPlaceholderData } = useReview(query);
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  return (
    <div className="review" aria-busy={isPlaceholderData}>
      <p className="soft review-period">
        {t('review.period')} <DayAndTime at={data.from} /> – <DayAndTime at={data.to} /> (
        {data.timeZone})
      </p>
      <Notices review={data} />
      {data.rowCount === 0 ? (
        <Empty icon="search" title={t('review.none')} />
      ) : (
        <ReviewTable review={data} view={view} onChange={onChange} />
      )}
      {data.rowCount > data.rows.length && (
        <p className="soft">{t('review.limited', { n: data.rows.length, of: data.rowCount })}</p>
      )}
      <PeopleTable review={data} view={view} />
      <p className="soft review-legend">{t('review.legend')}</p>
    </div>
  );
}

/** The reasons why the counts may be too low. */
function Notices({ review }: { readonly review: ReviewResponse }): ReactElement {
  const t = useT();
  const clock = useClockText();
  const texts = review.gaps.map(({ reason, from, to }) => {
    if (reason === 'limit') return t('review.tooLarge');
    const values = { to: clock(to), reason: t(reason === 'new' ? 'review.new' : `gap.${reason}`) };
    return from === undefined
      ? t('gap.before', values)
      : t('gap.between', { ...values, from: clock(from) });
  });
  if (review.acknowledgementsIncomplete === true) texts.push(t('review.unknownAcknowledgements'));
  return (
    <>
      <UnavailablePeers peers={review.unavailablePeers} departed={review.departedPeers} />
      {[...new Set(texts)].map((text) => (
        <p key={text} className="unavailable-peers" role="status">
          <Icon name="alert" />
          <span>{text}</span>
        </p>
      ))}
    </>
  );
}
