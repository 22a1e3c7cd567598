import { Button, Loader } from '@mantine/core';
import { useIsFetching, type UseQueryResult } from '@tanstack/react-query';
import type { ReactElement, ReactNode } from 'react';
import { ApiError } from '../base/http.ts';
import { useT } from '../i18n/i18n.tsx';
import { useErrorText } from './form/use-action.ts';
import { Icon, type IconName } from './icons.tsx';

export function Loading(): ReactElement {
  const t = useT();
  return (
    <div className="state" role="status">
      <Loader size="sm" aria-hidden="true" />
      <span className="soft">{t('loading')}</span>
    </div>
  );
}

/** An empty state, with optional actions. */
export function Empty({
  icon = 'check',
  title,
  children,
}: {
  readonly icon?: IconName;
  readonly title: string;
  readonly children?: ReactNode;
}): ReactElement {
  return (
    <div className="state" role="status">
      <span className="state-icon">
        <Icon name={icon} size={26} />
      </span>
      <strong>{title}</strong>
      {children}
    </div>
  );
}

/** A failed read inside a form or panel. Renders nothing without an error. */
export function QueryError({ error }: { readonly error: Error | null }): ReactNode {
  const textOf = useErrorText('failure.unreachable');
  return (
    error && (
      <p className="field-error" role="alert">
        {textOf(error)}
      </p>
    )
  );
}

/** The state of a query that has no data yet. */
export function NotLoaded({
  of,
}: {
  readonly of: Pick<UseQueryResult, 'error' | 'refetch'>;
}): ReactElement {
  return of.error ? <Failure error={of.error} onRetry={() => void of.refetch()} /> : <Loading />;
}

/** An error state with the server's message. */
export function Failure({
  error,
  onRetry,
}: {
  readonly error: Error;
  readonly onRetry?: () => void;
}): ReactElement {
  const t = useT();
  const isRetrying = useIsFetching({ predicate: ({ state }) => state.error === error }) > 0;
  const textOf = useErrorText();
  const { status, reason } = error instanceof ApiError ? error : {};
  return (
    <div className="state" role="alert">
      <span className="state-icon state-icon-bad">
        {isRetrying ? (
          <Loader size="sm" color="currentColor" aria-hidden="true" />
        ) : (
          <Icon name="alert" size={26} />
        )}
      </span>
      <strong>{t(status === 0 ? 'failure.unreachable' : 'failure.title')}</strong>
      <span className="soft state-text">{reason ? textOf(error) : error.message}</span>
      {onRetry !== undefined && (
        <Button variant="default" size="xs" onClick={onRetry}>
          {t('retry')}
        </Button>
      )}
    </div>
  );
}
