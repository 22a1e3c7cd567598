import type { UseQueryResult } from '@tanstack/react-query';
import { useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { ApiError } from '../../base/http.ts';
import { useT } from '../../i18n/i18n.tsx';
import { WarningBox } from '../warning-box.tsx';
import {
  accepted,
  type Edit,
  type Editable,
  type Question,
  questionOf,
  startEdit,
  withChanges,
} from './edit.ts';
import { NotSaved } from './form.tsx';
import { readEdit, storeEdit } from './stored-edit.ts';

interface EditOptions<Values, Data> {
  /** The object as the user saw it when they opened the form. */
  readonly opened: Values;
  /** Keeps an existing object up to date. `select` finds it in the query's data. */
  readonly source?:
    { readonly query: UseQueryResult<Data>; readonly select: (data: Data) => Values } | undefined;
  /** The fields that the save depends on, although the user does not edit them. */
  readonly dependsOn?: readonly (keyof Values)[];
  /** Keeps the changes while the user visits another page. */
  readonly storageId?: string;
}

export interface Editor<Values> {
  /** The object on the server. */
  readonly current: Values;
  /** `current` with the user's changes. */
  readonly values: Values;
  readonly change: (changes: Partial<Values>) => void;
  readonly question: Question | undefined;
  readonly accept: () => void;
  /**
   * Fetches the object again, and runs `request` with the changes applied. If its outcome is unknown, the form stops following
   * the object, whose next change may be the user's own, and a retry repeats the request.
   * @throws NotSaved if the fetched object raises a question
   */
  readonly save: <Result>(request: (values: Values) => Promise<Result>) => Promise<Result>;
  readonly isRestored: boolean;
  /** Deletes the stored changes. */
  readonly forget: () => void;
}

/** Stores only what the user changes, so that a save keeps what others have done to the object meanwhile. */
export function useEdit<Values extends Editable, Data>(
  options: EditOptions<Values, Data>,
): Editor<Values> {
  const { opened, source, dependsOn = [], storageId } = options;
  const [restored] = useState(() =>
    storageId === undefined ? undefined : readEdit<Values>(storageId),
  );
  const [edit, setEdit] = useState(() => restored ?? startEdit(opened, dependsOn));
  const valuesOf = (data: Data | undefined): Values =>
    source === undefined || data === undefined ? opened : source.select(data);
  const [attempted, setAttempted] = useState<Values>();
  const current = attempted ?? valuesOf(source?.query.data);
  const update = (to: (before: Edit<Values>) => Edit<Values>): void =>
    setEdit((before) => {
      const after = to(before);
      if (storageId !== undefined) storeEdit(storageId, after);
      return after;
    });
  return {
    current,
    values: { ...current, ...edit.changes },
    change: (changes) => update((before) => withChanges(before, current, changes)),
    question: questionOf(edit, current),
    accept: () => update((before) => accepted(before, current)),
    save: async (request) => {
      const fresh =
        attempted ?? valuesOf((await source?.query.refetch({ throwOnError: true }))?.data);
      if (questionOf(edit, fresh) !== undefined) throw new NotSaved();
      setAttempted(fresh);
      return request({ ...fresh, ...edit.changes }).catch((error: unknown) => {
        const { status = 0 } = error instanceof ApiError ? error : {};
        if (status >= 400 && status < 500) setAttempted(undefined);
        throw error;
      });
    },
    isRestored: restored !== undefined,
    forget: () => {
      if (storageId !== undefined) storeEdit(storageId, undefined);
    },
  };
}

interface QuestionProps {
  readonly of: Pick<Editor<unknown>, 'question' | 'accept'>;
  /** Says that the object has ended. */
  readonly ended?: string;
  /** The label of the button that continues with an ended object. Without it, the form can only be canceled. */
  readonly recreate?: string;
  /** Describes the current object. */
  readonly children?: ReactNode;
}

/** Blocks its form until the user has decided about another user's change. */
export function EditQuestion({
  of,
  ended,
  recreate,
  children,
}: QuestionProps): ReactElement | null {
  const t = useT();
  if (of.question === undefined) return null;
  const hasEnded = of.question === 'ended';
  const answer = hasEnded ? recreate : t('edit.continue');
  return (
    <WarningBox className="question" tabIndex={-1} data-blocker>
      <strong>{hasEnded ? ended : t('edit.changed')}</strong>
      {!hasEnded && <div>{children}</div>}
      {answer !== undefined && (
        <button type="button" className="button button-small" onClick={of.accept}>
          {answer}
        </button>
      )}
    </WarningBox>
  );
}
