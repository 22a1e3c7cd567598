import type { ReactElement } from 'react';
import { ActionButton } from '../access/action.tsx';
import type { SilenceView } from '../../contract/silences.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { expireSilences, useExpirePreview } from '../queries/silences.ts';
import { showDialog } from '../ui/dialog.tsx';
import { FormDialog } from '../ui/form/form.tsx';
import { Icon } from '../ui/icons.tsx';
import { nameOfSilence, SilenceMatchers } from './silence-matchers.tsx';

interface ExpireProps {
  readonly silences: readonly SilenceView[];
  /** Set for the bulk action. */
  readonly onDone?: () => void;
}

/** Expires one or more silences after confirmation. */
export function ExpireButton(props: ExpireProps): ReactElement {
  const { silences, onDone } = props;
  const t = useT();
  return (
    <ActionButton
      on={{ silences }}
      className={onDone ? 'button button-primary' : 'button button-small'}
      onClick={() => showDialog(<ExpireDialog {...props} />)}
    >
      <Icon name="trash" size={14} />
      {onDone ? t('expire.many', { n: silences.length }) : t('expire.one')}
    </ActionButton>
  );
}

/** The matchers of a silence never change, so its ID identifies what the user saw. */
function ExpireDialog({ silences, onDone }: ExpireProps): ReactElement {
  const t = useT();
  const ids = silences.map(({ id }) => id);
  const { unmuted = 0, stillMuted = 0 } = useExpirePreview(ids).data ?? {};
  const expire = async (): Promise<string> => {
    await expireSilences(ids);
    onDone?.();
    return t('expire.done', {
      n: ids.length,
      name: silences.slice(0, 1).map(nameOfSilence).join(),
    });
  };
  return (
    <FormDialog
      title={t('expire.title', { n: ids.length })}
      submitLabel={t('expire.confirm')}
      isDangerous
      onSubmit={expire}
    >
      <ul className="expire-list" tabIndex={0} aria-label={t('nav.silences')}>
        {silences.map((one) => (
          <li key={one.id}>
            <SilenceMatchers sets={one.matcherSets} related={one.related} />
            <span>{visibleText(one.comment)}</span>{' '}
            <span className="soft">– {visibleText(one.createdBy) || t('silence.nobody')}</span>
          </li>
        ))}
      </ul>
      {unmuted > 0 && <p>{t('expire.unmuted', { n: unmuted })}</p>}
      {stillMuted > 0 && <p>{t('expire.stillMuted', { n: stillMuted })}</p>}
    </FormDialog>
  );
}
