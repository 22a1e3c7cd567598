import type { ReactElement } from 'react';
import type { AcknowledgementView } from '../../contract/acknowledgements.ts';
import { hrefOf, type HashRoute } from '../base/hash-route.ts';
import { useT } from '../i18n/i18n.tsx';
import { useAcknowledgements } from '../queries/acknowledgements.ts';
import { StableList } from '../ui/list/stable-list.tsx';
import { Empty, Failure, Loading } from '../ui/states.tsx';
import { AcknowledgementRow } from './acknowledgement-row.tsx';
import '../silences/silences.css';

const STATES = ['active', 'ended'] as const satisfies AcknowledgementView['state'][];

/** Lists acknowledgements oldest first, because forgotten ones are the main risk. */
export function AcknowledgementsPage({ route }: { readonly route: HashRoute }): ReactElement {
  const t = useT();
  const state = STATES.find((one) => one === route.params.get('state')) ?? 'active';
  return (
    <div className="page">
      <h1>{t('nav.acknowledgements')}</h1>
      <p className="soft">{t('acknowledge.text')}</p>
      <nav className="states" aria-label={t('silences.states')}>
        {STATES.map((one) => (
          <a
            key={one}
            className="state-toggle"
            href={hrefOf('/acknowledgements', { state: one === 'active' ? undefined : one })}
            aria-current={one === state ? 'page' : undefined}
          >
            {t(`acknowledgement.${one}`)}
          </a>
        ))}
      </nav>
      <Listed state={state} />
    </div>
  );
}

function Listed({ state }: Pick<AcknowledgementView, 'state'>): ReactElement {
  const t = useT();
  const { data, error, refetch, isPlaceholderData } = useAcknowledgements(state);
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  if (data.acknowledgements.length === 0)
    return <Empty icon="user-check" title={t(`acknowledgement.none.${state}`)} />;
  return (
    <StableList
      className="acknowledgements"
      rows={data.acknowledgements}
      keyOf={({ id }) => id}
      name={`${state} ${isPlaceholderData}`}
    >
      {(one) => <AcknowledgementRow of={one} />}
    </StableList>
  );
}
