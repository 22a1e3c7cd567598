import type { ReactElement } from 'react';
import { useT } from '../i18n/i18n.tsx';
import { useConfiguration } from '../queries/configuration.ts';
import { ToolbarSelect } from './toolbar-select.tsx';

/** Undefined fields select all. */
interface RecipientFilter {
  readonly receiver: string | undefined;
  readonly person?: string | undefined;
}

/** The filters by receiver and, if the configuration has people, by person. */
export function RecipientSelects({
  view: { receiver, person },
  onChange,
}: {
  readonly view: RecipientFilter;
  readonly onChange: (changes: Partial<RecipientFilter>) => void;
}): ReactElement {
  const t = useT();
  const { receivers = [], people = [] } = useConfiguration().data ?? {};
  return (
    <>
      <NameSelect
        label={t('alerts.receiver')}
        placeholder={t('alerts.allReceivers')}
        names={receivers.map(({ name }) => name)}
        value={receiver}
        onChange={(name) => onChange({ receiver: name })}
      />
      <PersonSelect
        people={people}
        person={person}
        onChange={(name) => onChange({ person: name })}
      />
    </>
  );
}

/** Renders nothing if there is nobody to select. `people` may repeat names. */
export function PersonSelect({
  people,
  person,
  onChange,
}: {
  readonly people: readonly string[];
  readonly person: string | undefined;
  readonly onChange: (person: string | undefined) => void;
}): ReactElement | null {
  const t = useT();
  if (people.length === 0 && person === undefined) return null;
  return (
    <NameSelect
      label={t('alerts.person')}
      placeholder={t('alerts.allPeople')}
      names={[...new Set(people)].sort()}
      value={person}
      onChange={onChange}
    />
  );
}

interface NameSelectProps {
  readonly label: string;
  readonly placeholder: string;
  readonly names: readonly string[];
  readonly value: string | undefined;
  readonly onChange: (name: string | undefined) => void;
}

function NameSelect({
  label,
  placeholder,
  names,
  value = '',
  onChange,
}: NameSelectProps): ReactElement {
  const all = value === '' || names.includes(value) ? names : [value, ...names];
  return (
    <ToolbarSelect
      label={label}
      options={[
        { value: '', text: placeholder },
        ...all.map((name) => ({ value: name, text: name })),
      ]}
      value={value}
      isActive={value !== ''}
      onChange={(name) => onChange(name || undefined)}
    />
  );
}
