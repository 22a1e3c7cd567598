import { useId, useRef, useState } from 'react';
import type { ReactElement, RefObject } from 'react';
import {
  formatMatcher,
  parseMatchers,
  sameMatcher,
  type Matcher,
  type ParsedMatchers,
} from '../base/matchers.ts';
import { isPlainText, quoteTerm, wordsOf } from '../base/search-text.ts';
import { visibleText } from '../base/safe-link.ts';
import type { AlertSelection } from '../queries/alerts.ts';
import { useT } from '../i18n/i18n.tsx';
import { CompletingInput } from './completing-input.tsx';
import { Icon } from './icons.tsx';

interface MatcherInputProps {
  readonly label: string;
  readonly matchers: readonly Matcher[];
  readonly onChange: (matchers: readonly Matcher[], texts: readonly string[]) => void;
  /** Search terms. If set, input that is not a matcher becomes one. */
  readonly texts?: readonly string[];
  /** Makes a bare word the value of this label. */
  readonly defaultLabel?: string;
  /** The alerts whose labels are suggested. */
  readonly selection: AlertSelection;
  readonly inputRef?: RefObject<HTMLInputElement | null>;
  /** Defaults to an example matcher. */
  readonly placeholder?: string;
  /** An error from the server or the form. */
  readonly problem?: string | undefined;
  readonly startText?: string;
  /** Reports incomplete input as an error. */
  readonly showIncomplete?: boolean;
  /** Called with the uncommitted input text. */
  readonly onTyped?: (text: string) => void;
}

interface Filter {
  readonly matchers: readonly Matcher[];
  readonly texts: readonly string[];
}

const NO_TEXTS: readonly string[] = [];

/** Matchers as chips, with autocomplete and inline validation. */
export function MatcherInput(props: MatcherInputProps): ReactElement {
  const { label, matchers, onChange, selection, texts = NO_TEXTS } = props;
  const t = useT();
  const ownRef = useRef<HTMLInputElement>(null);
  const inputRef = props.inputRef ?? ownRef;
  const { text, wrong, take, change } = useTyped(props);
  const id = useId();
  /** Commits the input first, which the chip would otherwise replace. */
  const edit = (chip: string | undefined, others: Filter): void => {
    if (chip !== undefined && take(text, others)) change(chip);
    inputRef.current?.focus();
  };
  const editMatcher = (index: number): void =>
    edit(matchers.map(formatMatcher)[index], { matchers: matchers.toSpliced(index, 1), texts });
  const editText = (index: number): void =>
    edit(texts.map(quoteTerm)[index], { matchers, texts: texts.toSpliced(index, 1) });
  const isEmpty = matchers.length + texts.length === 0;
  return (
    <div className="matchers">
      <div
        className={wrong === undefined ? 'matchers-box' : 'matchers-box matchers-wrong'}
        onClick={(event) => event.target === event.currentTarget && inputRef.current?.focus()}
      >
        <Icon name="search" />
        <Chips
          of={matchers.map(formatMatcher)}
          onRemove={(index) => onChange(matchers.toSpliced(index, 1), texts)}
          onEdit={editMatcher}
        />
        <Chips
          of={texts}
          onRemove={(index) => onChange(matchers, texts.toSpliced(index, 1))}
          onEdit={editText}
        />
        <CompletingInput
          inputRef={inputRef}
          label={label}
          placeholder={isEmpty ? (props.placeholder ?? t('matchers.example')) : ''}
          selection={selection}
          text={text}
          describedBy={wrong === undefined ? undefined : `${id}-wrong`}
          onText={change}
          onTake={(typed) => typed.trim() !== '' && take(typed, { matchers, texts })}
          onBack={() =>
            texts.length > 0 ? editText(texts.length - 1) : editMatcher(matchers.length - 1)
          }
        />
      </div>
      {wrong !== undefined && (
        <div className="field-error" id={`${id}-wrong`} role="alert">
          {wrong}
        </div>
      )}
    </div>
  );
}

/** The input text and its error, with functions to change and commit it. */
function useTyped(props: MatcherInputProps): {
  readonly text: string;
  readonly wrong: string | undefined;
  readonly change: (text: string) => void;
  /** Adds the text to a filter, and returns false if it is invalid. */
  readonly take: (text: string, to: Filter) => boolean;
} {
  const { onChange, defaultLabel, startText = '', showIncomplete = false } = props;
  const [text, setText] = useState(startText);
  const [tried, setTried] = useState(false);
  const isWord = (typed: string): boolean =>
    (props.texts ?? defaultLabel) !== undefined && isPlainText(typed);
  const problem = useProblem(parseMatchers(text), text, tried || showIncomplete);
  const change = (next: string): void => {
    setText(next);
    setTried(false);
    props.onTyped?.(next);
  };
  const take = (from: string, { matchers, texts }: Filter): boolean => {
    const read = parseMatchers(from);
    if (isWord(from)) {
      const words = wordsOf(from);
      if (defaultLabel === undefined) onChange(matchers, [...new Set([...texts, ...words])]);
      else
        onChange(
          [...matchers, { name: defaultLabel, operator: '=', value: words.join(' ') }],
          texts,
        );
    } else if (read.kind === 'ok') {
      const added = read.matchers.filter((m) => !matchers.some((known) => sameMatcher(known, m)));
      onChange([...matchers, ...added], texts);
    } else {
      setTried(true);
      return false;
    }
    change('');
    return true;
  };
  return { text, wrong: (isWord(text) ? undefined : problem) ?? props.problem, change, take };
}

/** Reports a syntax error after a submit, or as soon as more typing could not fix it. */
function useProblem(parsed: ParsedMatchers, text: string, tried: boolean): string | undefined {
  const t = useT();
  if (parsed.kind === 'ok') return undefined;
  const unfinished = parsed.at >= text.trimEnd().length || parsed.problem === 'quote';
  if (!tried && unfinished) return undefined;
  return t('matchers.wrongAt', { what: t(`matchers.wrong.${parsed.problem}`), n: parsed.at + 1 });
}

function Chips({
  of,
  onRemove,
  onEdit,
}: {
  readonly of: readonly string[];
  readonly onRemove: (index: number) => void;
  readonly onEdit: (index: number) => void;
}): ReactElement {
  const t = useT();
  return (
    <>
      {of.map((text, index) => {
        const shown = visibleText(text);
        return (
          <span key={shown} className="matcher-chip">
            <button
              type="button"
              title={t('matchers.edit')}
              aria-label={`${t('matchers.edit')}: ${shown}`}
              onClick={() => onEdit(index)}
            >
              {shown}
            </button>
            <button
              type="button"
              aria-label={`${t('matchers.remove')}: ${shown}`}
              onClick={() => onRemove(index)}
            >
              <Icon name="close" size={12} />
            </button>
          </span>
        );
      })}
    </>
  );
}
