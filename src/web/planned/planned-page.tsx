import type { ReactElement, ReactNode } from 'react';
import { ActionButton } from '../access/action.tsx';
import type { PlannedOccurrence, PlannedSilenceView } from '../../contract/planned-silences.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { expireSilences, usePlannedSilences } from '../queries/silences.ts';
import { SilenceMatchers } from '../silences/silence-matchers.tsx';
import { SilencesTabs } from '../silences/silences-tabs.tsx';
import { showDialog } from '../ui/dialog.tsx';
import { FormDialog } from '../ui/form/form.tsx';
import { LinkedText } from '../ui/linked-text.tsx';
import { StableList } from '../ui/list/stable-list.tsx';
import { Empty, Failure, Loading } from '../ui/states.tsx';
import { Countdown, DayAndTime } from '../ui/time.tsx';
import '../silences/silences.css';

/** Lists planned silences with their next occurrences. */
export function PlannedPage(): ReactElement {
  const t = useT();
  const { data, error, refetch } = usePlannedSilences();
  return (
    <div className="page">
      <SilencesTabs here="planned" />
      <p className="soft">{t('planned.text')}</p>
      {data === undefined ? (
        error === null ? (
          <Loading />
        ) : (
          <Failure error={error} onRetry={() => void refetch()} />
        )
      ) : data.planned.length === 0 ? (
        <Empty icon="clock" title={t('planned.none')} />
      ) : (
        <StableList className="acknowledgements" rows={data.planned} keyOf={({ name }) => name}>
          {(one) => <PlannedRow of={one} />}
        </StableList>
      )}
    </div>
  );
}

function PlannedRow({ of }: { readonly of: PlannedSilenceView }): ReactElement {
  const t = useT();
  const { name, matchers, comment, createdBy, next } = of;
  return (
    <article className="silence">
      <div className="silence-text">
        <span>
          <strong>{visibleText(name)}</strong>{' '}
          <span className="soft">— {visibleText(createdBy)}</span>
        </span>
        <SilenceMatchers sets={[matchers]} />
        {comment !== name && (
          <span className="silence-comment">
            <LinkedText text={comment} />
          </span>
        )}
      </div>
      <ol className="planned-times" aria-label={t('planned.next')}>
        {next.map((time) => (
          <li key={time.id}>
            <When planned={of} of={time} />
          </li>
        ))}
        {next.length === 0 && <li className="soft">{t('planned.never')}</li>}
      </ol>
    </article>
  );
}

/** One occurrence, with a countdown and a skip button. */
function When({
  planned,
  of: { id, startsAt, endsAt, state, replacedBy = id },
}: {
  readonly planned: PlannedSilenceView;
  readonly of: PlannedOccurrence;
}): ReactElement {
  const t = useT();
  const times = (
    <>
      <DayAndTime at={startsAt} withYear />
      {' – '}
      {endsAt === undefined ? (
        t('planned.open')
      ) : (
        <DayAndTime at={endsAt} after={startsAt} withYear />
      )}
    </>
  );
  // A pending occurrence may have no silence to link to yet.
  if (state === 'pending')
    return (
      <>
        <span>{times}</span>
        <span className="soft">
          {t('in')} <Countdown to={startsAt} />
        </span>
        <SkipButton id={id} planned={planned}>
          {times}
        </SkipButton>
      </>
    );
  return (
    <>
      <a href={`#/silences/${replacedBy}`}>{times}</a>
      {state === 'active' ? (
        <span className="badge badge-active">{t('silence.active')}</span>
      ) : (
        <span className="badge">{t(`planned.${state}`)}</span>
      )}
    </>
  );
}

/** `children` is the period of the occurrence. */
function SkipButton({
  id,
  planned,
  children,
}: {
  readonly id: string;
  readonly planned: PlannedSilenceView;
  readonly children: ReactNode;
}): ReactElement {
  const t = useT();
  const name = visibleText(planned.name);
  const skip = async (): Promise<string> => {
    await expireSilences([id]);
    return t('planned.skippedNow', { name });
  };
  const dialog = (
    <FormDialog
      title={t('planned.skipTitle')}
      submitLabel={t('planned.skipConfirm')}
      isDangerous
      onSubmit={skip}
    >
      <p className="dialog-text">
        <strong>{name}</strong>
        <br />
        {children}
      </p>
      <p className="dialog-text soft">{t('planned.skipText')}</p>
    </FormDialog>
  );
  return (
    <ActionButton
      on={{ silences: [planned] }}
      className="button button-small"
      onClick={() => showDialog(dialog)}
    >
      {t('planned.skip')}
    </ActionButton>
  );
}
