import type { ReactElement } from 'react';
import { ActionLink } from '../access/action.tsx';
import { RELATED_ANNOTATION } from '../../contract/related-silences.ts';
import type { SilenceView } from '../../contract/silences.ts';
import { silenceHref } from '../alerts/alerts-url.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { Icon } from '../ui/icons.tsx';
import { LinkedText } from '../ui/linked-text.tsx';
import { SelectBox, type Selection } from '../ui/list/selection.tsx';
import { Age, Countdown, Time } from '../ui/time.tsx';
import { ExpireButton } from './expire.tsx';
import { ExtendButton } from './extend.tsx';
import { alertsOfSilenceHref } from './silences-url.ts';
import { SilenceMatchers } from './silence-matchers.tsx';

export function SilenceRow({
  silence,
  selection,
}: {
  readonly silence: SilenceView;
  readonly selection: Selection<SilenceView>;
}): ReactElement {
  const t = useT();
  const { id, state, comment, createdBy } = silence;
  const name = visibleText(comment === '' ? id : comment);
  return (
    <article className={`silence silence-${state}`}>
      {state !== 'expired' && <SelectBox selection={selection} row={silence} name={name} />}
      <div className="silence-text">
        <SilenceMatchers sets={silence.matcherSets} related={silence.related} />
        <div className="silence-why">
          <a
            href={silenceHref(id)}
            className="silence-link"
            data-main
            aria-label={`${t('silences.open')}: ${name}`}
          >
            <Icon name="link" size={13} />
          </a>
          <span className="silence-comment">
            {comment === '' ? (
              <span className="soft">{t('silence.noComment')}</span>
            ) : (
              <LinkedText text={comment} />
            )}
          </span>{' '}
          <span className="soft">
            — {createdBy === '' ? t('silence.nobody') : visibleText(createdBy)}
          </span>
        </div>
      </div>
      <div className="silence-facts">
        <Remaining of={silence} />
        {silence.alerts !== undefined && (
          <a
            className="soft"
            href={silence.related ? silenceHref(id) : alertsOfSilenceHref(silence)}
          >
            {t(state === 'active' ? 'silence.hits' : 'silence.wouldHit', { n: silence.alerts })}
          </a>
        )}
      </div>
      <SilenceButtons silence={silence} />
    </article>
  );
}

export function SilenceButtons({ silence }: { readonly silence: SilenceView }): ReactElement {
  const t = useT();
  const { state, related = [], annotations } = silence;
  // The form edits a machine through the silence that the others were derived from.
  const { id } = related.find((one) => one.id === annotations[RELATED_ANNOTATION]) ?? silence;
  const isExpired = state === 'expired';
  // The form and API v2 support only one matcher set.
  const editable = silence.matcherSets.length === 1;
  return (
    <div className="silence-buttons">
      {!isExpired && editable && <ExtendButton silence={silence} />}
      {editable && (
        <ActionLink
          on={{ silences: [silence] }}
          className="button button-small"
          href={`${silenceHref(id)}/edit`}
        >
          <Icon name={isExpired ? 'refresh' : 'edit'} size={14} />
          {t(isExpired ? 'silence.recreate' : 'silence.edit')}
        </ActionLink>
      )}
      {!isExpired && <ExpireButton silences={[silence]} />}
    </div>
  );
}

/** The time until a silence starts or ends, or since it expired. */
function Remaining({ of }: { readonly of: SilenceView }): ReactElement {
  const t = useT();
  switch (of.state) {
    case 'active':
    case 'pending': {
      const isActive = of.state === 'active';
      const at = isActive ? of.endsAt : of.startsAt;
      return (
        <span>
          {t(isActive ? 'silence.endsIn' : 'silence.startsIn')}{' '}
          <strong>
            <Countdown to={at} />
          </strong>{' '}
          <span className="soft">
            (<Time at={at} />
            {!isActive && (
              <>
                {' '}
                – <Time at={of.endsAt} />
              </>
            )}
            )
          </span>
        </span>
      );
    }
    case 'expired':
      return (
        <span className="soft">
          {t('silence.ended')} <Age at={of.endsAt} brief /> {t('ago')} (<Time at={of.endsAt} />)
        </span>
      );
  }
}
