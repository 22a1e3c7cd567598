import { useVirtualizer, type Virtualizer } from '@tanstack/react-virtual';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { useT } from '../../i18n/i18n.tsx';
import { useShortcuts } from '../../shell/shortcuts.ts';
import type { ShownRow } from './hold-rows.ts';
import { type ListState, listStates } from './list-state.ts';
import { type Layout, scrollAdjustment } from './scroll-anchor.ts';
import { ListFrame, type ListProps, ListRow } from './stable-list.tsx';
import { type StableRows, useStableRows } from './use-stable-rows.ts';

type Scroller = Virtualizer<HTMLDivElement, Element>;

interface VirtualListProps<Row> extends ListProps<Row> {
  /** In pixels. */
  readonly estimateHeight: (row: Row) => number;
  readonly classOf?: (row: Row) => string;
  /** The rows that the j and k keys skip. The others need an element with `data-main`. */
  readonly isHeading?: (row: Row) => boolean;
  /** Reports the range of rendered rows. Must keep its identity. */
  readonly onRange?: (rows: readonly Row[], first: number, last: number) => void;
  /** Set while the rows are still those of the previous filter. */
  readonly isStale?: boolean;
  readonly footer?: ReactNode;
}

/** A `StableList` that fills the page, renders only the visible rows and remembers its scroll position. */
export function VirtualList<Row>(props: VirtualListProps<Row>): ReactElement {
  const { name, label, className = '', estimateHeight, classOf, isHeading, onRange } = props;
  const { isStale = false } = props;
  const t = useT();
  const stable = useStableRows(props);
  const { shown } = stable;
  const scrollRef = useRef<HTMLDivElement>(null);
  const [initial] = useState(() => ({ ...listStates.current() }));
  // oxlint-disable-next-line react/incompatible-library -- no compiler memoises anything here
  const virtualizer: Scroller = useVirtualizer<HTMLDivElement, Element>({
    count: shown.length,
    getScrollElement: () => scrollRef.current,
    getItemKey: (index) => shown[index]?.key ?? index,
    estimateSize: (index) => (shown[index] === undefined ? 0 : estimateHeight(shown[index].row)),
    paddingEnd: 24,
    // Estimate the viewport, so that the first render already has rows.
    initialRect: { width: 0, height: window.innerHeight },
    initialOffset: initial.scrollTop,
    initialMeasurementsCache: initial.sizes,
  });
  useScrollPosition(virtualizer, stable, name);
  useRowKeys(virtualizer, shown, isHeading);
  const range = virtualizer.getVirtualItems();
  const [first, last] = [range.at(0)?.index ?? 0, range.at(-1)?.index ?? 0];
  useEffect(
    () =>
      onRange?.(
        shown.map(({ row }) => row),
        first,
        last,
      ),
    [onRange, shown, first, last],
  );
  return (
    <div className={`list-scroll ${className}`} ref={scrollRef}>
      {isStale && (
        <div className="waiting" role="status">
          <span>{t('loading')}</span>
        </div>
      )}
      <ListFrame of={stable}>
        <div
          className="list-canvas"
          role="list"
          aria-label={label}
          style={{ height: virtualizer.getTotalSize() }}
        >
          {range.map(({ key, index, start }) => {
            const each = shown[index];
            if (each === undefined) return null;
            return (
              <ListRow
                key={key}
                of={each}
                isStale={isStale}
                ref={virtualizer.measureElement}
                data-index={index}
                className={`line ${classOf?.(each.row) ?? ''}`}
                style={{ transform: `translateY(${start}px)` }}
              >
                {props.children(each.row)}
              </ListRow>
            );
          })}
        </div>
      </ListFrame>
      {props.footer}
    </div>
  );
}

/** Adjusts the scroll position when rows come, go or move, and saves it for the return to this list. */
function useScrollPosition(
  virtualizer: Scroller,
  { shown, pointedKey }: StableRows<unknown>,
  name: string | undefined,
): void {
  const last = useRef<Layout & { readonly name: string | undefined }>(undefined);
  const state = useRef<ListState>(undefined);
  const indexes = useMemo(() => new Map(shown.map(({ key }, index) => [key, index])), [shown]);
  const keys = useMemo(() => [...indexes.keys()], [indexes]);
  useLayoutEffect(() => {
    const { measurementsCache, scrollElement } = virtualizer;
    const startOf = (key: string): number | undefined =>
      measurementsCache[indexes.get(key) ?? -1]?.start;
    const before = last.current;
    last.current = { name, keys, startOf };
    if (before === undefined || before.name !== name) {
      state.current = listStates.visit();
      // Scroll through the virtualizer, which would otherwise treat the new rows as resized ones.
      if (before !== undefined) virtualizer.scrollToOffset(state.current.scrollTop);
    } else if (scrollElement !== null && before.keys !== keys) {
      const moved = scrollAdjustment(before, startOf, pointedKey(), scrollElement.scrollTop);
      if (Math.abs(moved) >= 1) scrollElement.scrollBy({ top: moved, behavior: 'instant' });
    }
  });
  useEffect(() => {
    const element = virtualizer.scrollElement;
    const scrolled = (): void => {
      if (element !== null && state.current !== undefined)
        state.current.scrollTop = element.scrollTop;
    };
    element?.addEventListener('scroll', scrolled, { passive: true });
    return () => {
      element?.removeEventListener('scroll', scrolled);
      if (state.current !== undefined) state.current.sizes = virtualizer.takeSnapshot();
    };
  }, [virtualizer]);
}

/** The j and k keys move between rows, including rows that are not rendered. */
function useRowKeys<Row>(
  virtualizer: Scroller,
  shown: readonly ShownRow<Row>[],
  isHeading: ((row: Row) => boolean) | undefined,
): void {
  const isSkipped = (each: ShownRow<Row> | undefined): boolean =>
    each !== undefined && (each.isGone || isHeading?.(each.row) === true);
  const move = (step: 1 | -1): void => {
    const current = currentRow()?.dataset['index'];
    let next =
      current === undefined ? (virtualizer.range?.startIndex ?? 0) : Number(current) + step;
    while (isSkipped(shown[next])) next += step;
    if (next < 0 || next >= shown.length) return;
    virtualizer.scrollToIndex(next, { align: 'auto' });
    focusRow(next);
  };
  useShortcuts({ j: () => move(1), k: () => move(-1) });
}

/** A control of the focused row, or else of the hovered one. */
export function rowControl(selector: string): HTMLElement | null | undefined {
  return currentRow()?.querySelector<HTMLElement>(`.list-row:not([inert]) ${selector}`);
}

function currentRow(): HTMLElement | null {
  return (
    document.activeElement?.closest<HTMLElement>('[data-index]') ??
    document.querySelector('[data-index]:hover')
  );
}

const FOCUS_TRIES = 10;

/** Retries, because a row scrolled into view is rendered a frame or two later. */
function focusRow(index: number, tries = FOCUS_TRIES): void {
  const main = document.querySelector<HTMLElement>(`[data-index="${index}"] [data-main]`);
  if (main !== null) main.focus({ preventScroll: true });
  else if (tries > 0) requestAnimationFrame(() => focusRow(index, tries - 1));
}
