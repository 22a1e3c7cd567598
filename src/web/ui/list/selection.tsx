import { useMemo, useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { useT } from '../../i18n/i18n.tsx';
import { useShortcuts } from '../../shell/shortcuts.ts';
import { raiseToasts } from '../../shell/toasts.tsx';
import { useAction } from '../form/use-action.ts';
import { rowControl } from './virtual-list.tsx';

interface Identified {
  readonly id: string;
}

/** The rows that are selected for a bulk action. */
export interface Selection<Row> {
  /** By ID. */
  readonly rows: ReadonlyMap<string, Row>;
  readonly toggle: (row: Row) => void;
  readonly add: (rows: readonly Row[]) => void;
  /** Deselects all other rows. */
  readonly keep: (ids: readonly string[]) => void;
}

/**
 * The selection of the list with this `name`; another list starts with none. `refresh` returns the current version of a
 * selected row, or undefined to deselect it.
 */
export function useSelection<Row extends Identified>(
  name: string,
  refresh: (row: Row) => Row | undefined,
): Selection<Row> {
  const [state, setState] = useState<{ name: string; rows: readonly Row[] }>({ name, rows: [] });
  const rows = useMemo(
    () => (state.name === name ? state.rows.flatMap((row) => refresh(row) ?? []) : []),
    [state, name, refresh],
  );
  // Forget dropped rows, so that one that returns is not selected again.
  if (state.name !== name || rows.length < state.rows.length) setState({ name, rows });
  return useMemo(() => {
    const byId = new Map(rows.map((row) => [row.id, row]));
    const change = (to: (before: readonly Row[]) => readonly Row[]): void =>
      setState((before) => (before.name === name ? { name, rows: to(before.rows) } : before));
    const add = (added: readonly Row[]): void =>
      change((before) => {
        const known = new Set(before.map(({ id }) => id));
        return [...before, ...added.filter(({ id }) => !known.has(id))];
      });
    return {
      rows: byId,
      add,
      toggle: (row) =>
        byId.has(row.id)
          ? change((before) => before.filter(({ id }) => id !== row.id))
          : add([row]),
      keep: (ids) => change((before) => before.filter(({ id }) => ids.includes(id))),
    };
  }, [rows, name]);
}

export function SelectBox<Row extends Identified>({
  selection,
  row,
  name,
}: {
  readonly selection: Selection<Row>;
  readonly row: Row;
  readonly name: string;
}): ReactElement {
  const t = useT();
  return (
    <label className="row-select">
      <input
        type="checkbox"
        data-select
        aria-label={`${t('selection.select')}: ${name}`}
        checked={selection.rows.has(row.id)}
        onChange={() => selection.toggle(row)}
      />
    </label>
  );
}

interface SelectionBarProps<Row> {
  readonly selection: Selection<Row>;
  /** Such as "3 groups selected". */
  readonly summary: string;
  /** The number of rows in the list, and the most that `loadAll` returns. */
  readonly total: number;
  readonly limit: number;
  readonly loadAll: () => Promise<readonly Row[]>;
  /** The bulk actions. */
  readonly children: ReactNode;
}

/** Hidden while nothing is selected. */
export function SelectionBar<Row>(props: SelectionBarProps<Row>): ReactElement | null {
  const { selection, summary, total, limit, loadAll, children } = props;
  const t = useT();
  const selectAll = useAction(async () => selection.add(await loadAll()));
  useShortcuts({ x: () => rowControl('[data-select]')?.click(), X: selectAll });
  if (selection.rows.size === 0) return null;
  return (
    <div ref={raiseToasts} className="selection-bar" role="group" aria-label={t('selection.title')}>
      <strong role="status">{summary}</strong>
      {children}
      <button type="button" className="button" onClick={selectAll}>
        {total > limit ? t('selection.first', { n: limit }) : t('selection.all')}
      </button>
      <button type="button" className="button" onClick={() => selection.keep([])}>
        {t('selection.clear')}
      </button>
    </div>
  );
}
