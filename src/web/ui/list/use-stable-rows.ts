import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { countChanges, holdRows, patchRows, type ShownRow } from './hold-rows.ts';
import { type Hold, useHold } from './use-hold.ts';

export interface RowSource<Row> {
  readonly rows: readonly Row[];
  /** Identifies a row across refreshes. */
  readonly keyOf: (row: Row) => string;
  /** Changes when the rows become those of another filter or order. They then replace the list. */
  readonly name?: string;
  /** Changes when rows come or go at the user's request, as by expanding a row or loading a page. */
  readonly revision?: string | number;
  /** Set for a list that people watch, whose news a resting mouse must not hold back. */
  readonly isMonitored?: boolean;
}

export interface StableRows<Row> extends Hold {
  readonly shown: readonly ShownRow<Row>[];
  /** The number of changes that are held back. */
  readonly waiting: number;
  /** Takes the element that contains the rows. Each row needs a `data-key`. */
  readonly attach: (list: HTMLElement | null) => void;
}

/** While the user points at a list, its rows get new content but keep their places. */
export function useStableRows<Row>(source: RowSource<Row>): StableRows<Row> {
  const { rows, keyOf, name, revision, isMonitored = false } = source;
  const [list, attach] = useState<HTMLElement | null>(null);
  const hold = useHold(list, isMonitored);
  const { isHeld } = hold;
  const last = useRef<View<Row>>(undefined);
  /* oxlint-disable react/refs -- the order to hold is the one that was last committed */
  const view = useMemo((): View<Row> => {
    const fresh = rows.map((row) => ({ key: keyOf(row), row, isGone: false }));
    const before = last.current;
    if (!isHeld || before === undefined || before.name !== name)
      return { name, revision, fresh, shown: fresh, waiting: 0 };
    const order =
      before.revision === revision ? before.shown : patchRows(before.shown, before.fresh, fresh);
    const shown = holdRows(order, fresh);
    return { name, revision, fresh, shown, waiting: countChanges(shown, fresh) };
  }, [rows, keyOf, name, revision, isHeld]);
  /* oxlint-enable react/refs */
  useLayoutEffect(() => {
    last.current = view;
  });
  return { ...hold, shown: view.shown, waiting: view.waiting, attach };
}

interface View<Row> extends Pick<StableRows<Row>, 'shown' | 'waiting'> {
  readonly name: string | undefined;
  readonly revision: string | number | undefined;
  readonly fresh: readonly ShownRow<Row>[];
}
