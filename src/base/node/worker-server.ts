import { parentPort } from 'node:worker_threads';
import { type ErrorSummary, summarizeError } from '../errors.ts';

/** Message from a `WorkerClient` to its thread. */
export type ClientMessage<Request> =
  | { readonly kind: 'request'; readonly id: number; readonly request: Request }
  | { readonly kind: 'close' };

/** Message from a thread to its `WorkerClient`. */
export type ServerMessage<Response, Notice> =
  | { readonly kind: 'response'; readonly id: number; readonly response: Response }
  | { readonly kind: 'error'; readonly id: number; readonly error: ErrorSummary }
  | { readonly kind: 'notice'; readonly notice: Notice };

/** Implementation of a worker thread. */
export interface RequestHandler<Request, Response> {
  /** Called in request order; asynchronous handlers may overlap. */
  readonly handle: (request: Request) => Response | Promise<Response>;
  readonly close?: () => void;
}

/** Serves the requests of a `WorkerClient`. Call it once, from the entry point of the thread. */
export function serveRequests<Request, Response>(handler: RequestHandler<Request, Response>): void {
  const respond = async (id: number, request: Request): Promise<void> => {
    try {
      post({ kind: 'response', id, response: await handler.handle(request) });
    } catch (error) {
      post({ kind: 'error', id, error: summarizeError(error) });
    }
  };
  parentPort?.on('message', (message: ClientMessage<Request>) => {
    if (message.kind === 'request') {
      void respond(message.id, message.request);
      return;
    }
    handler.close?.();
    parentPort?.close();
  });
}

/** Sends a message that belongs to no request to the client's `onNotice`. */
export function postNotice(notice: unknown): void {
  post({ kind: 'notice', notice });
}

function post(message: ServerMessage<unknown, unknown>): void {
  parentPort?.postMessage(message);
}
