import type { HistoryFile } from './history-file.ts';

/** Methods of `HistoryFile` that the worker thread exposes. */
export type Method =
  | 'add'
  | 'append'
  | 'flushes'
  | 'alertFlushes'
  | 'notifications'
  | 'markers'
  | 'routes'
  | 'firings'
  | 'audit'
  | 'size';

/** Method call sent to the worker thread. */
export interface Request {
  readonly method: Method;
  readonly argument: unknown;
}

/** Response of the worker thread. `rejected` means that an event can never be stored, so a retry is pointless. */
export type Reply =
  | { readonly kind: 'done'; readonly result: unknown }
  | { readonly kind: 'rejected'; readonly reason: string; readonly stack: string | undefined };

/** Return type of a method. */
export type ResultOf<M extends Method> = ReturnType<HistoryFile[M]>;
