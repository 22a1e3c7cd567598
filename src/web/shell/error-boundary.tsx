import { Component, useEffect, useState } from 'react';
import type { ReactElement, ReactNode } from 'react';
import { ApiError } from '../base/http.ts';
import { serverNow } from '../base/now.ts';
import { useConnection } from '../queries/live.tsx';
import { Failure } from '../ui/states.tsx';

/** Shows a page's render error without breaking the rest of the UI. */
export class ErrorBoundary extends Component<
  { readonly children: ReactNode },
  { readonly error?: Error }
> {
  override state: { readonly error?: Error } = {};

  static getDerivedStateFromError(error: Error): { readonly error: Error } {
    return { error };
  }

  override render(): ReactNode {
    const { error } = this.state;
    return error === undefined ? this.props.children : <ErrorFallback error={error} />;
  }
}

const RELOADED = 'tocsin.reloadedAt';
/** Prevents a reload loop. */
const MIN_RELOAD_INTERVAL_MS = 60_000;

/** If a code chunk failed to load, reloads once the server responds: it may have been upgraded. */
function ErrorFallback({ error }: { readonly error: Error }): ReactElement {
  const { lastResponseAtMs } = useConnection();
  const [brokenAtMs] = useState(serverNow);
  const isMissing = error instanceof ApiError && error.status === 0;
  useEffect(() => {
    if (!isMissing || lastResponseAtMs <= brokenAtMs) return;
    if (serverNow() - Number(sessionStorage.getItem(RELOADED)) < MIN_RELOAD_INTERVAL_MS) return;
    sessionStorage.setItem(RELOADED, String(serverNow()));
    window.location.reload();
  }, [isMissing, lastResponseAtMs, brokenAtMs]);
  return <Failure error={error} onRetry={() => window.location.reload()} />;
}
