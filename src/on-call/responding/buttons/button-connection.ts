import { Backoff } from '../../../base/backoff.ts';
import { settlesWithin, sleep } from '../../../base/clock.ts';
import type { Logger } from '../../../base/logger.ts';
import type { ButtonService } from '../../../contract/buttons.ts';
import type { HttpClients } from '../../../go/http-client/http-clients.ts';
import type { HttpSender } from '../../../go/http-client/http-sender.ts';
import type { FailureReason, SendFailure, SendResult } from '../../../notify/notifier.ts';
import type { ButtonListener, Press } from '../../../receivers/buttons/listener.ts';
import { finalFailure } from '../../../receivers/http/retry.ts';
import type { ButtonsMetrics } from './buttons.metrics.ts';
import type { PressHandler } from './press-handler.ts';

const BACKOFF = { initialMs: 1000, factor: 2, jitter: 0.2, maxMs: 30_000 };
/** A connection that lasted this long is replaced immediately, and resets the backoff. */
const STABLE_MS = 60_000;
/** ntfy allows an address one failed login a minute, and then rejects its pages too. */
const AUTH_ERROR_PAUSE_MS = 90_000;
/** Longer than a status interval, so that of two replicas that poll one Telegram bot, the substitute sees the other connected. */
const CLIENT_ERROR_PAUSE_MS = 10_000;
/** Limits the pause that a service can request. */
const MAX_PAUSE_MS = 300_000;
/** How long `stop` waits for the presses that are being handled. */
const STOP_TIMEOUT_MS = 3000;

const REJECTIONS: readonly FailureReason[] = ['authError', 'clientError', 'rateLimited'];

export interface ConnectionDeps {
  readonly http: Pick<HttpClients, 'create' | 'deps'>;
  readonly handler: Pick<PressHandler, 'handle'>;
  readonly metrics: ButtonsMetrics;
  readonly logger: Logger;
}

/** Keeps one listener connected, from construction until `stop`. */
export class ButtonConnection {
  isConnected = false;
  /** Whether the service rejected the last attempt, as it would that of any other replica. */
  isRejected = false;
  lastError: { readonly atMs: number; readonly message: string } | undefined;
  readonly #service: ButtonService;
  readonly #listener: ButtonListener;
  readonly #deps: ConnectionDeps;
  readonly #stopping = new AbortController();
  readonly #stopped = new AbortController();
  readonly #presses = new Set<Promise<void>>();
  readonly #running: Promise<void>;
  #sender: HttpSender | undefined;

  constructor(service: ButtonService, listener: ButtonListener, deps: ConnectionDeps) {
    this.#service = service;
    this.#listener = listener;
    this.#deps = { ...deps, logger: deps.logger.with({ component: 'buttons', service }) };
    this.#running = this.#run();
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    const finished = this.#running.then(() => Promise.all(this.#presses));
    await settlesWithin(this.#deps.http.deps.clock, STOP_TIMEOUT_MS, finished);
    this.#stopped.abort();
    await this.#sender?.close();
  }

  async #run(): Promise<void> {
    const { clock, random } = this.#deps.http.deps;
    const { signal } = this.#stopping;
    let backoff = new Backoff(BACKOFF, random);
    do {
      const startedMs = clock.monotonic();
      const result = await this.#listen();
      if (signal.aborted) return;
      const wasStable = this.isConnected && clock.monotonic() - startedMs >= STABLE_MS;
      this.#setConnected(false);
      if (wasStable) backoff = new Backoff(BACKOFF, random);
      const pauseMs = result.kind === 'failed' ? this.#onFailure(result) : 0;
      await sleep(clock, Math.max(pauseMs, wasStable ? 0 : backoff.nextMs()), signal);
    } while (!this.#stopping.signal.aborted);
  }

  async #listen(): Promise<SendResult> {
    const { http } = this.#deps;
    try {
      // Created here, so that an unreadable certificate is a connection error instead of a failed reload.
      this.#sender ??= http.create(this.#listener.http);
      return await this.#listener.listen({
        sender: this.#sender,
        deps: http.deps,
        signal: this.#stopping.signal,
        onConnected: () => this.#setConnected(true),
        onPress: (press) => this.#onPress(press),
      });
    } catch (error) {
      return finalFailure(error);
    }
  }

  #onPress(press: Press): Promise<void> {
    const handled = this.#deps.handler.handle(this.#service, press, this.#stopped.signal);
    this.#presses.add(handled);
    return handled.finally(() => this.#presses.delete(handled));
  }

  #setConnected(isConnected: boolean): void {
    if (isConnected === this.isConnected || this.#stopping.signal.aborted) return;
    this.isConnected = isConnected;
    this.isRejected = false;
    this.#deps.metrics.setConnected(this.#service, isConnected);
    if (isConnected) this.#deps.logger.debug('listening for button presses');
  }

  /** Returns the minimum pause before the next attempt. */
  #onFailure({ message, stack, reason, pauseMs = 0 }: SendFailure): number {
    const { http, metrics, logger } = this.#deps;
    this.lastError = { atMs: http.deps.clock.now(), message };
    this.isRejected = REJECTIONS.includes(reason);
    metrics.connectionFailed(this.#service);
    logger.warn('button connection failed; notifications and escalation continue', {
      err: message,
      stack,
    });
    if (reason === 'authError') return AUTH_ERROR_PAUSE_MS;
    return reason === 'clientError' ? CLIENT_ERROR_PAUSE_MS : Math.min(pauseMs, MAX_PAUSE_MS);
  }
}
