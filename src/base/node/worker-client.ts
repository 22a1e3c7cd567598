import { Worker } from 'node:worker_threads';
import { unhandled, withStack } from '../errors.ts';
import type { ClientMessage, ServerMessage } from './worker-server.ts';

/** Options of a {@link WorkerClient}. */
export interface WorkerClientOptions<Notice> {
  /** Thread name, shown in errors and profiles. */
  readonly name: string;
  /** Entry point, which calls `serveRequests`. */
  readonly url: URL;
  readonly workerData?: unknown;
  /** By default V8 retains tens of megabytes of short-lived garbage per thread. */
  readonly maxYoungGenerationSizeMb?: number;
  /** Receives the messages that the thread sends with `postNotice`. */
  readonly onNotice?: (notice: Notice) => void;
}

interface Thread<Response> {
  readonly worker: Worker;
  readonly pending: Map<number, PromiseWithResolvers<Response>>;
}

/**
 * Sends requests to a worker thread. The first call starts the thread, and the next call after a crash replaces it. The
 * thread keeps the process alive only while a call is pending.
 */
export class WorkerClient<Request, Response, Notice = never> {
  readonly #options: WorkerClientOptions<Notice>;
  #thread: Thread<Response> | undefined;
  #lastId = 0;

  constructor(options: WorkerClientOptions<Notice>) {
    this.#options = options;
  }

  /** Rejects if the handler throws or the thread exits before it responds. */
  async call(request: Request): Promise<Response> {
    const { worker, pending } = (this.#thread ??= this.#start());
    const id = ++this.#lastId;
    worker.postMessage({ kind: 'request', id, request } satisfies ClientMessage<Request>);
    const call = Promise.withResolvers<Response>();
    pending.set(id, call);
    worker.ref();
    return call.promise;
  }

  /** Lets the thread handle the queued requests and release its resources, then waits for it to exit. */
  async close(): Promise<void> {
    const worker = this.#detach();
    if (worker === undefined) return;
    const exited = new Promise((resolve) => worker.once('exit', resolve));
    worker.postMessage({ kind: 'close' } satisfies ClientMessage<Request>);
    await exited;
  }

  /** Stops the thread immediately and rejects the pending calls. */
  async terminate(): Promise<void> {
    await this.#detach()?.terminate();
  }

  #detach(): Worker | undefined {
    const worker = this.#thread?.worker;
    this.#thread = undefined;
    worker?.ref();
    return worker;
  }

  #start(): Thread<Response> {
    const { name, url, workerData, maxYoungGenerationSizeMb } = this.#options;
    const worker = new Worker(url, {
      name,
      workerData,
      resourceLimits: { maxYoungGenerationSizeMb },
    });
    const thread: Thread<Response> = { worker, pending: new Map() };
    worker.on('message', (message: ServerMessage<Response, Notice>) => {
      this.#onMessage(thread, message);
    });
    worker.on('error', (error: Error) => this.#onExit(thread, unhandled(error)));
    worker.on('exit', () => this.#onExit(thread, new Error(`${name} worker thread exited`)));
    worker.unref();
    return thread;
  }

  #onMessage(thread: Thread<Response>, message: ServerMessage<Response, Notice>): void {
    if (message.kind === 'notice') {
      this.#options.onNotice?.(message.notice);
      return;
    }
    const call = thread.pending.get(message.id);
    thread.pending.delete(message.id);
    // A closing thread stays referenced, so that the process waits for its cleanup.
    if (thread.pending.size === 0 && this.#thread === thread) thread.worker.unref();
    if (message.kind === 'response') call?.resolve(message.response);
    else call?.reject(new Error(message.error.message, withStack(message.error.stack)));
  }

  #onExit(thread: Thread<Response>, error: Error): void {
    if (this.#thread === thread) this.#thread = undefined;
    for (const call of thread.pending.values()) call.reject(error);
    thread.pending.clear();
  }
}
