import { useQuery } from '@tanstack/react-query';
import { useId, useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { visibleText } from '../../base/safe-link.ts';
import { settleEach } from '../../base/settle-each.ts';
import { useT } from '../../i18n/i18n.tsx';
import { QueryError } from '../states.tsx';
import { useErrorText } from './use-action.ts';

/** The subject of one request of a bulk action. */
export interface BatchItem {
  readonly id: string;
  readonly name: string;
  /** Why its last request failed. */
  readonly error?: Error;
}

export interface BatchSource<Item> {
  readonly load: () => Promise<readonly Item[]>;
  readonly onSent?: ((failedIds: readonly string[]) => void) | undefined;
}

interface Batch<Item> {
  /** Undefined until they are loaded. After an attempt, only those that failed. */
  readonly items: readonly Item[] | undefined;
  readonly loadError: Error | null;
  /** Passes the results of the successful requests to `report`. @throws Error with `failure` as its message */
  readonly send: <Result>(steps: {
    readonly request: (item: Item) => Promise<Result>;
    readonly report: (results: readonly Result[]) => void;
    readonly failure: (errors: readonly Error[]) => string;
  }) => Promise<void>;
}

/** Loads the items of a bulk action once, so that the form acts on exactly those that it lists. */
export function useBatch<Item extends BatchItem>({ load, onSent }: BatchSource<Item>): Batch<Item> {
  const { data, error: loadError } = useQuery({
    queryKey: ['batch', useId()],
    queryFn: load,
    staleTime: 'static',
    gcTime: 0,
    retry: false,
  });
  const [failed, setFailed] = useState<readonly Item[]>();
  const items = failed ?? data;
  return {
    items,
    loadError,
    send: async ({ request, report, failure }) => {
      const results = await settleEach(items ?? [], request);
      const left = (items ?? []).flatMap((item, index) => {
        const error = results[index];
        return error instanceof Error ? [{ ...item, error }] : [];
      });
      const succeeded = results.flatMap((result) => (result instanceof Error ? [] : [result]));
      if (succeeded.length > 0) report(succeeded);
      onSent?.(left.map(({ id }) => id));
      if (left.length === 0) return;
      setFailed(left);
      throw new Error(failure(left.map(({ error }) => error)));
    },
  };
}

export function BatchLoading({ error }: { readonly error: Error | null }): ReactElement {
  const t = useT();
  if (error !== null) return <QueryError error={error} />;
  return (
    <p className="dialog-text soft" role="status">
      {t('loading')}
    </p>
  );
}

/** Lists every item, because a selection can include rows that were never on the screen. */
export function BatchList<Item extends BatchItem>({
  items,
  children,
}: {
  readonly items: readonly Item[];
  readonly children: (item: Item) => ReactNode;
}): ReactElement {
  const t = useT();
  const textOf = useErrorText();
  return (
    <ul className="dialog-text dialog-groups" tabIndex={0} aria-label={t('selection.title')}>
      {items.map((item) => (
        <li key={item.id}>
          <span>{visibleText(item.name)}</span>
          {children(item)}
          {item.error !== undefined && <span className="bad">{textOf(item.error)}</span>}
        </li>
      ))}
    </ul>
  );
}
