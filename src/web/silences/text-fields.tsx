import { useState } from 'react';
import type { ReactElement } from 'react';
import { useNarrow } from '../alerts/heights.ts';
import { useT } from '../i18n/i18n.tsx';
import { useMe } from '../queries/server.ts';
import { TextField } from '../ui/form/fields.tsx';
import { changesOnlyEnd, type Draft } from './draft.ts';

/** The creator and comment fields. */
export function TextFields({
  draft,
  start,
  problem,
  onChange,
}: {
  readonly draft: Draft;
  readonly start: Draft;
  /** The error of the comment. */
  readonly problem: string | undefined;
  readonly onChange: (changes: Partial<Draft>) => void;
}): ReactElement {
  const t = useT();
  const me = useMe().data;
  // With access control, the server decides the creator whatever the form says.
  const verified = me?.grants && me.user;
  // Select the default comment, so that typing replaces it.
  const replaceProposed = ({ currentTarget }: { currentTarget: HTMLTextAreaElement }): void => {
    if (draft.comment === t('scope.reason')) currentTarget.select();
  };
  // With matchers from a link, only these fields are left to fill in. On a phone, the keyboard would hide the matchers.
  const isNarrow = useNarrow();
  const [takesFocus] = useState(!isNarrow && draft.matchers.length > 0 && draft.typed === '');
  return (
    <>
      <TextField
        label={t('silence.createdBy')}
        value={verified === undefined || changesOnlyEnd(draft, start) ? draft.createdBy : verified}
        missing={t('draft.noCreator')}
        readOnly={verified !== undefined}
        maxLength={1024}
        autoComplete="username"
        autoFocus={takesFocus && draft.createdBy === ''}
        onChange={(createdBy) => onChange({ createdBy })}
      />
      <label className="field">
        <span className="field-label">{t('silence.comment')}</span>
        <textarea
          className="input"
          rows={3}
          maxLength={4096}
          value={draft.comment}
          aria-invalid={problem !== undefined}
          autoFocus={takesFocus && draft.createdBy !== ''}
          onFocus={replaceProposed}
          onClick={replaceProposed}
          onChange={(event) => onChange({ comment: event.currentTarget.value })}
        />
        {problem !== undefined && (
          <span className="field-error" role="alert">
            {problem}
          </span>
        )}
      </label>
    </>
  );
}
