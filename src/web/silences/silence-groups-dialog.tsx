import { useState } from 'react';
import type { ReactElement } from 'react';
import type { PreviewResponse } from '../../contract/silences.ts';
import { SilenceLimits, useSilencePresets } from '../access/silence-limits.tsx';
import type { Matcher } from '../base/matchers.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { saveSilence } from '../queries/silences.ts';
import { showToast } from '../shell/toasts.tsx';
import { AuthorField, Durations, TextField, useAuthor } from '../ui/form/fields.tsx';
import { FormDialog } from '../ui/form/form.tsx';
import {
  type BatchItem,
  BatchList,
  BatchLoading,
  type BatchSource,
  useBatch,
} from '../ui/form/use-batch.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import { DEFAULT_DURATION_MS } from './draft.ts';
import { SilenceMatchers } from './silence-matchers.tsx';

/** The silence for one row of the alert list. */
export interface GroupSilence extends BatchItem, Pick<PreviewResponse, 'alerts' | 'forbidden'> {
  /** The idempotency key of its request. */
  readonly key: string;
  readonly matchers: readonly Matcher[];
  /** How many of its `alerts` the row did not show. */
  readonly unseen: number;
}

/** Creates one silence per selected row, so that each can be extended or expired alone. */
export function SilenceGroupsDialog(source: BatchSource<GroupSilence>): ReactElement {
  const t = useT();
  const language = useLanguage();
  const presetsMs = useSilencePresets();
  const createdBy = useAuthor();
  const { items, loadError, send } = useBatch(source);
  const [durationMs, setDurationMs] = useState(DEFAULT_DURATION_MS);
  const [comment, setComment] = useState('');
  const create = ({ key, matchers }: GroupSilence): Promise<unknown> =>
    saveSilence({ key, matchers, durationMs, createdBy, comment: comment.trim() });
  const submit = (): Promise<void> =>
    send({
      request: create,
      report: ({ length: n }) => showToast('good', t('silenceGroups.done', { n })),
      failure: ({ length: n }) => t('group.errors', { n }),
    });
  const time = formatDuration(durationMs, language);
  return (
    <FormDialog
      title={t('selection.silence')}
      submitLabel={
        items ? t('silenceGroups.confirm', { n: items.length, time }) : t('silences.create')
      }
      isDisabled={items === undefined}
      onSubmit={submit}
    >
      <p className="dialog-text soft">{t('silenceGroups.text')}</p>
      {items?.some(({ unseen }) => unseen > 0) === true && (
        <WarningBox>{t('silenceGroups.wider')}</WarningBox>
      )}
      {items === undefined ? (
        <BatchLoading error={loadError} />
      ) : (
        <BatchList items={items}>
          {({ matchers, alerts, unseen }) => (
            <>
              <span className="soft nowrap">
                {t('alerts.inGroup', { n: alerts })}
                {unseen > 0 && <strong> {t('silenceGroups.unseen', { n: unseen })}</strong>}
              </span>
              <SilenceMatchers sets={[matchers]} />
            </>
          )}
        </BatchList>
      )}
      <SilenceLimits isForbidden={items?.some(({ forbidden }) => forbidden)} />
      <Durations chosenMs={durationMs} presetsMs={presetsMs} onChoose={setDurationMs} />
      <AuthorField label={t('silence.createdBy')} />
      <TextField
        label={t('silence.comment')}
        value={comment}
        missing={t('draft.noComment')}
        hasInitialFocus
        onChange={setComment}
      />
    </FormDialog>
  );
}
