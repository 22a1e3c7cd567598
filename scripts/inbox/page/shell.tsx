import {
  QueryClient,
  QueryClientProvider,
  useQuery,
  type UseQueryResult,
} from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import './shell.css';

const POLL_INTERVAL_MS = 500;

export function mount(page: ReactNode): void {
  // Loopback is reachable even if the browser is offline.
  const options = { retry: false, networkMode: 'always' } as const;
  const client = new QueryClient({ defaultOptions: { queries: options, mutations: options } });
  const root = document.getElementById('root');
  if (root === null) throw new Error('missing element #root');
  if (matchMedia('(prefers-color-scheme: dark)').matches)
    document.documentElement.dataset['mantineColorScheme'] = 'dark';
  createRoot(root).render(<QueryClientProvider client={client}>{page}</QueryClientProvider>);
}

/** Resolves to the response body. Rejects with it if the status is not 2xx. */
export async function request(path: string, method = 'GET'): Promise<string> {
  const response = await fetch(path, { method });
  const text = await response.text();
  if (!response.ok) throw new Error(text);
  return text;
}

export function usePolling<Data>(path: string): UseQueryResult<Data> {
  return useQuery({
    queryKey: [path],
    queryFn: async () => JSON.parse(await request(path)) as Data,
    refetchInterval: POLL_INTERVAL_MS,
  });
}

interface HeaderProps {
  readonly title: string;
  readonly subtitle: string;
  readonly children?: ReactNode;
}

export function Header({ title, subtitle, children }: HeaderProps): ReactNode {
  return (
    <header className="masthead">
      <title>{title}</title>
      <img src="/icon.svg" alt="" width={36} height={36} />
      <div>
        <h1>{title}</h1>
        <p className="secondary">{subtitle}</p>
      </div>
      {children}
    </header>
  );
}
