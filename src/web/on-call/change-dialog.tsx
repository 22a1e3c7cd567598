import { type ReactElement, type ReactNode, useState } from 'react';
import type { OverridePreview } from '../../contract/schedules.ts';
import { isLostResponse } from '../base/http.ts';
import { visibleText } from '../base/safe-link.ts';
import { useT } from '../i18n/i18n.tsx';
import {
  changeSchedule,
  fetchChangePreview,
  type ScheduleChange,
  useChangePreview,
} from '../queries/schedules.ts';
import { AuthorField, TextField, useAuthor } from '../ui/form/fields.tsx';
import { FormDialog, FormError } from '../ui/form/form.tsx';
import { ChangePreview } from './change-preview.tsx';

interface ChangeDialogProps {
  readonly title: string;
  readonly submitLabel: string;
  /** The toast after saving. */
  readonly done: string;
  /** Undefined while the period is invalid. */
  readonly change: ScheduleChange | undefined;
  /** Undefined for a cancellation, which has neither a comment nor an author. */
  readonly comment?: readonly [value: string, onChange: (value: string) => void];
  /** For an existing override: submits the change to its current version. */
  readonly save?: (
    submit: (change?: ScheduleChange, comment?: string) => Promise<string>,
  ) => Promise<string>;
  readonly children: ReactNode;
}

/** The form of every schedule change. It saves the change only if it still moves the duties that the preview showed. */
export function ChangeDialog(props: ChangeDialogProps): ReactElement {
  const { title, submitLabel, done, change, comment, children } = props;
  const t = useT();
  const createdBy = useAuthor();
  // After a lost response, the change may be stored, so a new preview of it would list no effect.
  const [sent, setSent] = useState<string>();
  const preview = useChangePreview(change, sent !== JSON.stringify(change));
  const submit = async (wanted?: ScheduleChange, note = ''): Promise<string> => {
    if (wanted === undefined) throw new Error(t('rejected.pastEnd'));
    const shown = preview.isPlaceholderData ? undefined : preview.data;
    const fresh = shown && (await fetchChangePreview(wanted));
    // A change that is repeated after a lost response moves no duty.
    if (fresh?.changes.length && dutiesOf(fresh) !== dutiesOf(shown)) {
      setSent(undefined);
      throw new Error(t('onCall.previewChanged'));
    }
    setSent(JSON.stringify(change));
    await changeSchedule(wanted, { createdBy, comment: note.trim() }).catch((error: unknown) => {
      if (!isLostResponse(error)) setSent(undefined);
      throw error;
    });
    return done;
  };
  return (
    <FormDialog
      title={title}
      submitLabel={submitLabel}
      isDangerous={comment === undefined}
      isDisabled={change === undefined}
      onSubmit={() => props.save?.(submit) ?? submit(change, comment?.[0])}
    >
      {children}
      {change === undefined ? (
        <FormError>{t('rejected.pastEnd')}</FormError>
      ) : (
        <ChangePreview schedule={change.schedule} of={preview} />
      )}
      {comment !== undefined && (
        <>
          <AuthorField label={t('onCall.by')} />
          <TextField
            label={t('acknowledge.comment')}
            value={comment[0]}
            maxLength={1024}
            onChange={comment[1]}
          />
        </>
      )}
    </FormDialog>
  );
}

/** Omits the start times, which follow the clock for a change that starts now. */
function dutiesOf(preview: OverridePreview | undefined): string {
  const fields = ['schedule', 'duty', 'person', 'before', 'after', 'endsAt'];
  return JSON.stringify([preview?.changes, preview?.conflicts], fields);
}

export function nameOption(name: string): ReactElement {
  return (
    <option key={name} value={name}>
      {visibleText(name)}
    </option>
  );
}
