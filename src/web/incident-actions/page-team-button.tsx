import { useState } from 'react';
import type { ReactElement } from 'react';
import type { PagePreview } from '../../contract/incident-actions.ts';
import type { ScheduleView } from '../../contract/schedules.ts';
import { ActionButton } from '../access/action.tsx';
import { goTo } from '../base/hash-route.ts';
import { isLostResponse } from '../base/http.ts';
import { randomId } from '../base/random-id.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { pageTeam, usePagePreview } from '../queries/incident-actions.ts';
import { showDialog } from '../ui/dialog.tsx';
import { AuthorField, TextField, useAuthor } from '../ui/form/fields.tsx';
import { FormDialog, FormError } from '../ui/form/form.tsx';
import { BatchLoading } from '../ui/form/use-batch.tsx';
import { Icon } from '../ui/icons.tsx';
import { namesOf } from './names.ts';

/** Renders nothing unless the schedule has `page_labels`. */
export function PageTeamButton({
  schedule: { name, pageLabels, pageOutOfScope },
}: {
  readonly schedule: ScheduleView;
}): ReactElement | null {
  const t = useT();
  if (pageLabels === undefined) return null;
  return (
    <ActionButton
      on={{ group: { outOfScope: pageOutOfScope } }}
      className="button"
      onClick={() => showDialog(<PageDialog schedule={name} />)}
    >
      <Icon name="bell" size={14} />
      {t('pageTeam.button')}
    </ActionButton>
  );
}

function PageDialog({ schedule }: { readonly schedule: string }): ReactElement {
  const t = useT();
  const by = useAuthor();
  const [id] = useState(randomId);
  const [message, setMessage] = useState('');
  // The page may have been sent, and the server rejects its ID with another message.
  const [isLocked, setLocked] = useState(false);
  const { data: preview, error } = usePagePreview(schedule);
  const who = namesOf(preview?.recipients ?? []);
  const submit = async (): Promise<string> => {
    const { fingerprint } = await pageTeam(schedule, {
      id,
      message,
      preview: preview?.id,
      by,
    }).catch((failure: unknown) => {
      if (isLostResponse(failure)) setLocked(true);
      throw failure;
    });
    // The alert's page shows whether the page was delivered and acknowledged.
    goTo(`#/alerts/${fingerprint}`);
    return t('pageTeam.done', { who });
  };
  return (
    <FormDialog
      title={t('pageTeam.title', { team: visibleText(schedule) })}
      submitLabel={t('pageTeam.confirm')}
      isDisabled={who === ''}
      onSubmit={submit}
    >
      {preview ? <Effect of={preview} /> : <BatchLoading error={error} />}
      <TextField
        label={t('pageTeam.message')}
        value={message}
        placeholder={t('pageTeam.placeholder')}
        missing={t('pageTeam.noMessage')}
        hasInitialFocus
        disabled={isLocked}
        onChange={setMessage}
      />
      <AuthorField label={t('action.by')} />
    </FormDialog>
  );
}

function Effect({ of: { recipients, mutedBy } }: { readonly of: PagePreview }): ReactElement {
  const t = useT();
  if (recipients.length === 0)
    return <FormError>{t(`pageTeam.rejected.${mutedBy ?? 'unrouted'}`)}</FormError>;
  return (
    <p className="dialog-text" role="status">
      <strong>{t('pageTeam.first', { who: namesOf(recipients) })}</strong>
      <br />
      <span className="soft">{t('pageTeam.text')}</span>
    </p>
  );
}
