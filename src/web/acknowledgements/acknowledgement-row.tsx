import type { ReactElement } from 'react';
import { groupBy } from '../../contract/group-by.ts';
import type { AcknowledgedAlert, AcknowledgementView } from '../../contract/acknowledgements.ts';
import { alertHref, alertsHref, STATES, DEFAULT_VIEW } from '../alerts/alerts-url.ts';
import { locationOf } from '../alerts/location.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { LinkedText } from '../ui/linked-text.tsx';
import { Age, ClockTime, Countdown } from '../ui/time.tsx';
import { AcknowledgementActions } from './acknowledge-button.tsx';
import { AcknowledgementNotes } from './acknowledgement-notes.tsx';
import { Inclusions } from './inclusions.tsx';

export function AcknowledgementRow({ of }: { readonly of: AcknowledgementView }): ReactElement {
  const t = useT();
  const { state, by, comment, alerts, firing, page, updates, titles = [] } = of;
  return (
    <article className="silence">
      <div className="silence-text">
        <strong className="acknowledged-names">
          {page.length === 0 && (
            <>
              {visibleText(titles.join(', '))}
              <span className="soft">{t('alerts.inGroup', { n: alerts })}</span>
            </>
          )}
          {byName(page).map(([name, some]) => (
            <a key={name} href={hrefOf(name, some)}>
              {visibleText(name) || t('alerts.noName')}
              <Location of={some} />
              {some.length > 1 && <span className="alert-count">{some.length}</span>}
            </a>
          ))}
          {firing > page.length && (
            <span className="soft">{t('alerts.others', { n: firing - page.length })}</span>
          )}
        </strong>
        <span className="silence-comment">
          {comment !== '' && updates === undefined ? (
            <>
              <LinkedText text={comment} /> <span className="soft">— {visibleText(by)}</span>
            </>
          ) : (
            <span className="soft">{t('who.acknowledged', { who: visibleText(by) })}</span>
          )}
        </span>
        <Inclusions of={of} />
        {updates !== undefined && <AcknowledgementNotes of={of} />}
      </div>
      <div className="silence-facts">
        <span>
          <ClockTime at={of.at} />{' '}
          <span className="soft">
            (<Age at={of.at} brief /> {t('ago')})
          </span>
        </span>
        <Until of={of} />
      </div>
      {state === 'active' && <AcknowledgementActions of={of} />}
    </article>
  );
}

/** Where the alerts are, such as their cluster and namespace, as far as they agree. */
function Location({ of }: { readonly of: readonly AcknowledgedAlert[] }): ReactElement {
  const [first = [], ...others] = of.map(({ labels, object, reporterLabels }) => [
    ...new Set(locationOf(labels, {}, reporterLabels).concat(object ?? [])),
  ]);
  const shared = first.filter((value) => others.every((each) => each.includes(value)));
  return <span className="soft acknowledged-location">{visibleText(shared.join(' · '))}</span>;
}

function Until({
  of: { state, until, withdrawnAt },
}: {
  readonly of: AcknowledgementView;
}): ReactElement {
  const t = useT();
  if (withdrawnAt !== undefined)
    return (
      <span className="soft">
        {t('acknowledge.withdrawnAt')} <ClockTime at={withdrawnAt} />
      </span>
    );
  if (state === 'ended') return <span className="soft">{t('acknowledgement.over')}</span>;
  if (until === undefined) return <span className="soft">{t('acknowledge.untilResolved')}</span>;
  return (
    <span className="soft">
      {t('silence.endsIn')} <Countdown to={until} />
    </span>
  );
}

function byName(
  alerts: readonly AcknowledgedAlert[],
): readonly (readonly [name: string, alerts: readonly AcknowledgedAlert[]])[] {
  return [...groupBy(alerts, ({ labels }) => labels['alertname'] ?? '')];
}

function hrefOf(name: string, [first, ...others]: readonly AcknowledgedAlert[]): string {
  if (first !== undefined && others.length === 0) return alertHref(first);
  const matchers = [{ name: 'alertname', operator: '=', value: name } as const];
  return alertsHref({ ...DEFAULT_VIEW, matchers, states: STATES, acknowledged: true });
}
