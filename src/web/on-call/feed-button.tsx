import { useState } from 'react';
import type { ReactElement } from 'react';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { useFeeds } from '../queries/schedules.ts';
import { CopyLink } from '../ui/copy-link.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { SelectField, TextField } from '../ui/form/fields.tsx';
import { Icon } from '../ui/icons.tsx';
import { Failure, Loading } from '../ui/states.tsx';

interface FeedProps {
  readonly schedule: string;
  /** The member whose feed is selected first. */
  readonly member?: string;
}

export function FeedButton(props: FeedProps): ReactElement {
  const t = useT();
  const [opened, setOpened] = useState(false);
  const title = t('onCall.feedTitle', { name: visibleText(props.schedule) });
  return (
    <>
      <button type="button" className="button" onClick={() => setOpened(true)}>
        <Icon name="calendar" />
        {t('onCall.subscribe')}
      </button>
      <Dialog opened={opened} title={title} onClose={() => setOpened(false)}>
        <FeedLink {...props} />
      </Dialog>
    </>
  );
}

function FeedLink({ schedule, member: initial = '' }: FeedProps): ReactElement {
  const t = useT();
  const [selected, setSelected] = useState(initial);
  const { data, error, refetch } = useFeeds(schedule);
  if (data === undefined)
    return error === null ? <Loading /> : <Failure error={error} onRetry={() => void refetch()} />;
  const url = data.feeds.find(({ member = '' }) => member === selected)?.url ?? '';
  return (
    <>
      <p className="dialog-text soft">{t('onCall.feedText')}</p>
      <SelectField
        label={t('onCall.member')}
        value={selected}
        onChange={(event) => setSelected(event.currentTarget.value)}
      >
        {data.feeds.map(({ member = '' }) => (
          <option key={member} value={member}>
            {member === '' ? t('onCall.allMembers') : visibleText(member)}
          </option>
        ))}
      </SelectField>
      <TextField
        label={t('onCall.feedUrl')}
        value={url}
        readOnly
        onFocus={(event) => event.currentTarget.select()}
      />
      <div className="actions actions-end">
        <a className="button button-small" href={url.replace(/^https?:/, 'webcal:')}>
          {t('onCall.openFeed')}
        </a>
        <CopyLink href={url} />
      </div>
    </>
  );
}
