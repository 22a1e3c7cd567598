import { useState } from 'react';
import type { ReactElement } from 'react';
import type { PagePreview } from '../../contract/incident-actions.ts';
import type { ScheduleView } from '../../contract/schedules.ts';
import { ActionButton } from '../access/action.tsx';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import { randomId } from '../on-call/change-form.tsx';
import { usePagePreview, usePageTeam } from '../queries/incident-actions.ts';
import { showToast } from '../shell/toasts.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Icon } from '../ui/icons.tsx';
import { ActionForm, namesOf } from './action-form.tsx';

/** Renders nothing unless the schedule has `page_labels`. */
export function PageTeamButton({
  schedule: { name, pageLabels, anyResponderCanPage },
}: {
  readonly schedule: ScheduleView;
}): ReactElement | null {
  const t = useT();
  const [opened, setOpened] = useState(false);
  if (pageLabels === undefined) return null;
  const close = (): void => setOpened(false);
  return (
    <>
      <ActionButton
        on={anyResponderCanPage ? {} : { alerts: [{ labels: pageLabels }] }}
        className="button"
        onClick={() => setOpened(true)}
      >
        <Icon name="bell" size={14} />
        {t('pageTeam.button')}
      </ActionButton>
      <Dialog
        opened={opened}
        title={t('pageTeam.title', { team: visibleText(name) })}
        onClose={close}
      >
        <PageForm schedule={name} onClose={close} />
      </Dialog>
    </>
  );
}

function PageForm({
  schedule,
  onClose,
}: {
  readonly schedule: string;
  readonly onClose: () => void;
}): ReactElement {
  const t = useT();
  const [id] = useState(randomId);
  const [message, setMessage] = useState('');
  const { data: preview, error: previewError } = usePagePreview(schedule);
  const { mutate, isPending, error } = usePageTeam(schedule);
  const who = namesOf(preview?.recipients ?? []);
  const submit = (by: string | undefined): void =>
    mutate(
      { id, message, preview: preview?.id, by },
      {
        onSuccess: ({ fingerprint }) => {
          showToast('good', t('pageTeam.done', { who }));
          // The alert's page shows whether the page was delivered and acknowledged.
          location.hash = `/alerts/${fingerprint}`;
        },
      },
    );
  return (
    <ActionForm
      submitLabel={t('pageTeam.confirm')}
      isDisabled={isPending || who === ''}
      problem={(error ?? previewError)?.message}
      onSubmit={submit}
      onClose={onClose}
    >
      <p className="dialog-text" aria-live="polite">
        {preview ? <Effect of={preview} /> : previewError === null && t('loading')}
      </p>
      <label className="field">
        <span className="field-label">{t('pageTeam.message')}</span>
        <input
          className="input"
          value={message}
          placeholder={t('pageTeam.placeholder')}
          maxLength={1000}
          required
          pattern=".*\S.*"
          data-autofocus
          onChange={(event) => setMessage(event.currentTarget.value)}
        />
      </label>
    </ActionForm>
  );
}

function Effect({ of: { recipients, mutedBy } }: { readonly of: PagePreview }): ReactElement {
  const t = useT();
  if (recipients.length === 0)
    return (
      <strong className="field-error">{t(`pageTeam.rejected.${mutedBy ?? 'unrouted'}`)}</strong>
    );
  return (
    <>
      <strong>{t('pageTeam.first', { who: namesOf(recipients) })}</strong>
      <br />
      <span className="soft">{t('pageTeam.text')}</span>
    </>
  );
}
