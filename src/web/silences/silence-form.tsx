import type { UseQueryResult } from '@tanstack/react-query';
import { useState } from 'react';
import type { ReactElement } from 'react';
import { SilenceLimits } from '../access/silence-limits.tsx';
import type { AlertView } from '../../contract/alert-view.ts';
import type { SilenceView } from '../../contract/silences.ts';
import { silenceHref } from '../alerts/alerts-url.ts';
import { goBack } from '../base/hash-route.ts';
import { useNow } from '../base/now.ts';
import { visibleText } from '../base/safe-link.ts';
import { formatDuration } from '../base/time.ts';
import { useLanguage, useT } from '../i18n/i18n.tsx';
import { raiseToasts } from '../shell/toasts.tsx';
import { Form, useTried } from '../ui/form/form.tsx';
import { type Editor, EditQuestion, useEdit } from '../ui/form/use-edit.tsx';
import { Time } from '../ui/time.tsx';
import { WarningBox } from '../ui/warning-box.tsx';
import { ContradictionWarning } from './contradiction-warning.tsx';
import { problemsOf, timesOf, type Draft, type DraftProblem } from './draft.ts';
import { MachineFields } from './machine-fields.tsx';
import { Preview } from './preview.tsx';
import { TextFields } from './text-fields.tsx';
import { type Affected, useAffected } from './use-affected.ts';
import { useSave } from './use-save.ts';
import { MatcherFields } from './matcher-fields.tsx';
import { When } from './when.tsx';

interface SilenceFormProps {
  /** Identifies the form for restoring a draft. */
  readonly formId: string;
  readonly start: Draft;
  /** The silence to edit or recreate. */
  readonly silence: UseQueryResult<SilenceView | null> | undefined;
  readonly draftOf: (silence: SilenceView) => Draft;
  /** Whether to offer scope presets. */
  readonly hasScopes: boolean;
  /** The alert that the user came from. */
  readonly alert: AlertView | undefined;
  /** The URL of the alert list that the user came from. */
  readonly from: string | undefined;
  readonly onRestart: () => void;
}

/**
 * The silence form. The preview and the saved silence use the same matchers, including text that is
 * not a chip yet.
 */
export function SilenceForm(props: SilenceFormProps): ReactElement {
  const { formId, start, silence, draftOf, from, onRestart } = props;
  const t = useT();
  const select = (found: SilenceView | null): Draft =>
    found === null ? { ...start, id: undefined, saved: undefined, hasEnded: true } : draftOf(found);
  const source = silence && { query: silence, select };
  const editor = useEdit({ opened: start, source, storageId: formId });
  const { values: draft, current, question, forget } = editor;
  const affected = useAffected(draft, from);
  const isNew = draft.id === undefined && question === undefined;
  const createLabel = useCreateLabel(draft, affected);
  const leave = (to: () => void) => (): void => {
    forget();
    to();
  };
  return (
    <div ref={raiseToasts} className="page silence-form">
      <Form
        submitLabel={isNew ? createLabel : t('silences.save')}
        onSubmit={useSave(editor, affected)}
        onCancel={leave(() => goBack(start.id === undefined ? '#/alerts' : silenceHref(start.id)))}
      >
        <h1>{t(isNew ? 'silences.new' : 'silences.change')}</h1>
        <EditQuestion
          of={editor}
          ended={t('rejected.silenceExpired')}
          recreate={t('silence.asNew')}
        >
          {visibleText(`${current.comment} — ${current.createdBy}`)} · {t('silence.ends')}{' '}
          {current.endMs !== undefined && <Time at={new Date(current.endMs).toISOString()} />}
        </EditQuestion>
        {editor.isRestored && (
          <p className="draft-back">
            {t('draft.isBack')}{' '}
            <button type="button" className="button button-small" onClick={leave(onRestart)}>
              {t('draft.startOver')}
            </button>
          </p>
        )}
        {start.typed !== '' && draft.typed === start.typed && (
          <WarningBox>{t('draft.invalidLink')}</WarningBox>
        )}
        <Fields {...props} editor={editor} affected={affected} />
      </Form>
      <section className="silence-preview" aria-label={t('preview.title')}>
        <h2>{t('preview.title')}</h2>
        <Preview {...affected} />
      </section>
    </div>
  );
}

/** States the effect, if the silences affect any alerts at once. */
function useCreateLabel(draft: Draft, { preview, isOld }: Affected): string {
  const t = useT();
  const language = useLanguage();
  const nowMs = useNow();
  const { startMs, endMs } = timesOf(draft, nowMs);
  const alerts = isOld ? 0 : (preview.data?.alerts ?? 0);
  if (alerts === 0 || startMs > nowMs || endMs <= startMs) return t('silences.create');
  return t('silences.createFor', { n: alerts, time: formatDuration(endMs - startMs, language) });
}

function Fields({
  start,
  hasScopes,
  alert,
  editor: { values: draft, current, change },
  affected,
}: SilenceFormProps & {
  readonly editor: Editor<Draft>;
  readonly affected: Affected;
}): ReactElement {
  const t = useT();
  const tried = useTried();
  const [confirmedAll, setConfirmedAll] = useState(false);
  const problems = problemsOf(draft, useNow(), confirmedAll);
  const errorFor = (...of: DraftProblem[]): string | undefined => {
    const found = of.find((one) => problems.includes(one));
    return tried && found !== undefined ? t(`draft.${found}`) : undefined;
  };
  return (
    <>
      <SilenceLimits
        owner={affected.preview.data?.owner}
        isForbidden={affected.matchers.length > 0 && affected.preview.data?.forbidden}
      />
      <MatcherFields
        hasScopes={hasScopes}
        alert={alert}
        linked={start.matchers}
        draft={draft}
        showIncomplete={tried}
        problem={errorFor('noMatchers', 'matchesEmpty')}
        onChange={change}
      />
      <ContradictionWarning {...affected} />
      <MachineFields draft={draft} affected={affected} onChange={change} />
      {(problems.includes('matchesAll') || confirmedAll) && (
        <WarningBox>
          <strong>{t('draft.matchesAll')}</strong>
          <label>
            <input
              type="checkbox"
              checked={confirmedAll}
              aria-invalid={tried && !confirmedAll}
              onChange={(event) => setConfirmedAll(event.currentTarget.checked)}
            />
            {t('draft.sure')}
          </label>
        </WarningBox>
      )}
      <When
        draft={draft}
        tried={tried}
        problem={errorFor('invalidTime', 'endsBeforeStart', 'endsInPast')}
        onChange={change}
      />
      <TextFields draft={draft} start={current} problem={errorFor('noComment')} onChange={change} />
    </>
  );
}
