import type { ComponentProps, ReactElement, ReactNode } from 'react';
import { useT } from '../../i18n/i18n.tsx';
import type { ShownRow } from './hold-rows.ts';
import { type RowSource, type StableRows, useStableRows } from './use-stable-rows.ts';
import './list.css';

export interface ListProps<Row> extends RowSource<Row> {
  readonly label?: string;
  readonly className?: string;
  readonly children: (row: Row) => ReactNode;
}

/** A list whose rows never move under the pointer. For thousands of rows, use `VirtualList`. */
export function StableList<Row>(props: ListProps<Row>): ReactElement {
  const { label, className, children } = props;
  const stable = useStableRows(props);
  return (
    <ListFrame of={stable}>
      <div role="list" aria-label={label} className={className}>
        {stable.shown.map((each) => (
          <ListRow key={each.key} of={each}>
            {children(each.row)}
          </ListRow>
        ))}
      </div>
    </ListFrame>
  );
}

/** The area that the pointer holds, with a button that applies the waiting changes. */
export function ListFrame({
  of: { attach, waiting, release },
  children,
}: {
  readonly of: StableRows<unknown>;
  readonly children: ReactNode;
}): ReactElement {
  const t = useT();
  return (
    <div ref={attach}>
      {waiting > 0 && (
        <div className="waiting">
          <button type="button" onClick={release}>
            {t('list.waiting', { n: waiting })}
          </button>
        </div>
      )}
      {children}
    </div>
  );
}

/** A row that has left the list, or is stale, is dimmed and takes no input. */
export function ListRow({
  of: { key, isGone },
  isStale = false,
  children,
  ...props
}: {
  readonly of: ShownRow<unknown>;
  readonly isStale?: boolean;
} & ComponentProps<'div'>): ReactElement {
  const t = useT();
  return (
    <div role="listitem" data-key={key} data-gone={isGone ? t('list.gone') : undefined} {...props}>
      <div className="list-row" inert={isGone || isStale}>
        {children}
      </div>
    </div>
  );
}
