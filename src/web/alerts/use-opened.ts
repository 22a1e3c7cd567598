import { useEffect, useMemo, useRef, useState } from 'react';
import type { Matcher } from '../base/matchers.ts';
import { listStates } from '../ui/list/list-state.ts';
import type { ItemActions } from './items.ts';

interface Opened {
  readonly opened: ReadonlySet<string>;
  readonly actions: ItemActions;
}

/**
 * Tracks expanded rows by stable key. `only` is the group of a single-group list, which starts
 * expanded.
 */
export function useOpened(
  name: string,
  only: string | undefined,
  onFilter: (matcher: Matcher) => void,
): Opened {
  const [opened, setOpened] = useState(() => listStates.current().opened);
  const [initializedFor, setInitializedFor] = useState('');
  if (initializedFor !== name) {
    setInitializedFor(name);
    if (only !== undefined) setOpened(new Set([...opened, only]));
  }
  const filterRef = useRef(onFilter);
  // oxlint-disable-next-line react/refs -- keeps `actions` stable, so rows do not re-render
  filterRef.current = onFilter;
  const actions = useMemo<ItemActions>(
    () => ({
      toggle: (key) => setOpened((keys) => toggled(keys, key)),
      filter: (label, value) => filterRef.current({ name: label, operator: '=', value }),
    }),
    [],
  );
  useEffect(() => {
    listStates.current().opened = opened;
  });
  return { opened, actions };
}

function toggled(set: ReadonlySet<string>, key: string): ReadonlySet<string> {
  const next = new Set(set);
  if (!next.delete(key)) next.add(key);
  return next;
}
