import type { ComponentProps, ReactElement } from 'react';
import { type TextKey, useT } from '../i18n/i18n.tsx';

interface TableProps extends ComponentProps<'table'> {
  /** `false` omits a column. */
  readonly columns: readonly (TextKey | false)[];
}

/** The children are its rows. By default, a phone stacks their cells and hides the header. */
export function Table({ columns, children, ...props }: TableProps): ReactElement {
  const t = useT();
  return (
    <table className="table flushes" {...props}>
      <thead>
        <tr>
          {columns.map(
            (key) =>
              key && (
                <th key={key} scope="col">
                  {t(key)}
                </th>
              ),
          )}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
