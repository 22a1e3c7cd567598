import { createContext, useMemo, useState } from 'react';
import { usePermissions } from '../access/use-permissions.ts';
import type { AlertGroup, AlertsResponse } from '../../contract/alerts.ts';
import { chosen, type ChosenGroup } from './acknowledge-group.ts';
import type { Item } from './items.ts';

/** The rows that are selected for acknowledging. */
export interface Selection {
  /** By group ID. */
  readonly rows: ReadonlyMap<string, ChosenGroup>;
  readonly toggle: (group: AlertGroup) => void;
  readonly add: (groups: readonly AlertGroup[]) => void;
  /** Deselects all other groups. */
  readonly keep: (ids: readonly string[]) => void;
}

export const SelectionContext = createContext<Selection | undefined>(undefined);

/** Returns whether a group has unacknowledged alerts that the user may acknowledge. */
export function useIsSelectable(): (group: AlertGroup) => boolean {
  const { denial } = usePermissions();
  return (group) => chosen(group).count > 0 && denial({ group }) === undefined;
}

/** The selection of the list with this `name`. Another filter or grouping starts with none. */
export function useSelection(
  name: string,
  response: AlertsResponse,
  items: readonly Item[],
): Selection {
  const [state, setState] = useState<{ name: string; rows: readonly ChosenGroup[] }>({
    name,
    rows: [],
  });
  const isComplete = response.page.length === response.groups;
  const rows = useMemo(
    () => (state.name === name ? refreshed(state.rows, items, isComplete) : []),
    [state, name, items, isComplete],
  );
  // Forget dropped rows, so that a group that fires again is not selected again.
  if (state.name !== name || rows.length < state.rows.length) setState({ name, rows });
  return useMemo(() => {
    const byId = new Map(rows.map((row) => [row.group.id, row]));
    const change = (to: (before: readonly ChosenGroup[]) => readonly ChosenGroup[]): void =>
      setState((before) => (before.name === name ? { name, rows: to(before.rows) } : before));
    const add: Selection['add'] = (groups) =>
      change((before) => {
        const known = new Set(before.map(({ group }) => group.id));
        return [...before, ...groups.filter(({ id }) => !known.has(id)).map(chosen)];
      });
    return {
      rows: byId,
      add,
      toggle: (group) =>
        byId.has(group.id)
          ? change((before) => before.filter((row) => row.group.id !== group.id))
          : add([group]),
      keep: (ids) => change((before) => before.filter(({ group }) => ids.includes(group.id))),
    };
  }, [rows, name]);
}

/**
 * Drops the rows that have resolved or been acknowledged. Unless the list `isComplete`, a missing
 * row may only have moved to a page that is not loaded, so it stays selected.
 */
function refreshed(
  rows: readonly ChosenGroup[],
  items: readonly Item[],
  isComplete: boolean,
): readonly ChosenGroup[] {
  if (rows.length === 0) return rows;
  const listed = new Map(
    items.flatMap((item) => (item.kind === 'group' ? [[item.key, item.group] as const] : [])),
  );
  return rows.flatMap((row) => {
    const group = listed.get(row.group.id);
    if (group === undefined) return isComplete ? [] : [row];
    return chosen(group).count === 0 ? [] : [{ ...row, group }];
  });
}
