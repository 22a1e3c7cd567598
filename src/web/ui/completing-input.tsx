import { useId, useState } from 'react';
import type { KeyboardEvent, ReactElement, RefObject } from 'react';
import { parseMatchers } from '../base/matchers.ts';
import { visibleText } from '../base/safe-link.ts';
import type { AlertSelection } from '../queries/alerts.ts';
import { useCount, useT } from '../i18n/i18n.tsx';
import { type Completion, useCompletions } from './completion.ts';

interface CompletingInputProps {
  readonly inputRef: RefObject<HTMLInputElement | null>;
  readonly label: string;
  readonly placeholder: string;
  readonly selection: AlertSelection;
  readonly text: string;
  readonly describedBy: string | undefined;
  readonly onText: (text: string) => void;
  readonly onTake: (text: string) => void;
  readonly onBack: () => void;
}

/** A text input with autocomplete. */
export function CompletingInput(props: CompletingInputProps): ReactElement {
  const { inputRef, label, selection, text, describedBy, onText, onTake } = props;
  const listId = useId();
  const [open, setOpen] = useState(false);
  const [marked, setMarked] = useState(-1);
  const completions = useCompletions(text, selection, open);
  const choose = ({ replacement, isComplete }: Completion): void => {
    setMarked(-1);
    if (isComplete) {
      setOpen(false);
      onTake(replacement);
    } else onText(replacement);
    inputRef.current?.focus();
  };
  const shown = open && completions.length > 0;
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>): void =>
    completionKey(event, { ...props, completions, marked, shown, setOpen, setMarked, choose });
  return (
    <span className="completing">
      <input
        ref={inputRef}
        role="combobox"
        aria-label={label}
        aria-expanded={shown}
        aria-controls={listId}
        aria-autocomplete="list"
        aria-invalid={describedBy !== undefined}
        aria-describedby={describedBy}
        aria-activedescendant={shown && marked >= 0 ? `${listId}-${marked}` : undefined}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        placeholder={props.placeholder}
        value={text}
        onChange={(event) => {
          setOpen(true);
          setMarked(-1);
          onText(event.currentTarget.value);
        }}
        onFocus={() => setOpen(true)}
        onBlur={() => setOpen(false)}
        onKeyDown={onKeyDown}
      />
      <CompletionList
        id={listId}
        completions={shown ? completions : []}
        marked={marked}
        onChoose={choose}
      />
    </span>
  );
}

function completionKey(
  event: KeyboardEvent<HTMLInputElement>,
  props: CompletingInputProps & {
    readonly completions: readonly Completion[];
    readonly marked: number;
    readonly shown: boolean;
    readonly setOpen: (open: boolean) => void;
    readonly setMarked: (marked: number) => void;
    readonly choose: (completion: Completion) => void;
  },
): void {
  // Ctrl+Enter submits the form.
  if (event.nativeEvent.isComposing || event.ctrlKey || event.metaKey) return;
  const { text, completions, marked, shown } = props;
  const count = completions.length;
  const take = (): void => {
    const chosen = shown ? completions[marked] : undefined;
    if (chosen !== undefined) {
      props.choose(chosen);
      return;
    }
    props.setOpen(false);
    props.onTake(text);
  };
  switch (event.key) {
    case 'ArrowDown':
      event.preventDefault();
      if (shown) props.setMarked((marked + 1) % count);
      else props.setOpen(true);
      return;
    case 'ArrowUp':
      event.preventDefault();
      if (shown) props.setMarked((marked - 1 + count) % count);
      return;
    case 'Enter':
      event.preventDefault();
      take();
      return;
    case 'Escape':
      if (shown) props.setOpen(false);
      else event.currentTarget.blur();
      return;
    case 'Backspace':
      if (text === '') props.onBack();
      return;
    case ',':
      if (text.trim() === '' || parseMatchers(text).kind !== 'ok') return;
      event.preventDefault();
      take();
  }
}

function CompletionList({
  id,
  completions,
  marked,
  onChoose,
}: {
  readonly id: string;
  readonly completions: readonly Completion[];
  readonly marked: number;
  readonly onChoose: (completion: Completion) => void;
}): ReactElement {
  const t = useT();
  const count = useCount();
  return (
    <ul
      id={id}
      role="listbox"
      aria-label={t('matchers.proposals')}
      className="completions"
      // Browsers would otherwise make a scrollable list a tab stop.
      tabIndex={-1}
      hidden={completions.length === 0}
    >
      {completions.map((completion, index) => (
        <li
          key={completion.text}
          id={`${id}-${index}`}
          role="option"
          aria-selected={index === marked}
          // The input keeps the focus.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => onChoose(completion)}
        >
          <span className="completion-text">{visibleText(completion.text)}</span>
          <span className="soft">{count(completion.alerts)}</span>
        </li>
      ))}
    </ul>
  );
}
