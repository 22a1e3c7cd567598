import { backoffMs } from '../../base/backoff.ts';
import { type Clock, sleep, type Timer } from '../../base/clock.ts';
import { type ErrorSummary, summarizeError } from '../../base/errors.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import type { EventRecorderMetrics } from './event-recorder.metrics.ts';
import type { EncodedEvent, EventOutput } from './output.ts';
import type { OutputProblems } from './output-problems.ts';
import type { EventWebhook } from './schema.ts';
import { WaitingEvents } from './waiting-events.ts';

type Limits = Readonly<
  Record<
    | 'timeoutMs'
    | 'workers'
    | 'maxRetries'
    | 'retryBackoffMs'
    | 'batchMaxEvents'
    | 'batchMaxBytes'
    | 'batchFlushIntervalMs',
    number
  >
>;

/** As in Alertmanager. */
export const WEBHOOK_DEFAULTS: Limits = {
  timeoutMs: 10_000,
  workers: 4,
  maxRetries: 3,
  retryBackoffMs: 500,
  batchMaxEvents: 100,
  batchMaxBytes: 1024 * 1024,
  batchFlushIntervalMs: 100,
};
const MAX_BACKOFF_MS = 30_000;

const JSON_HEADERS = { 'content-type': 'application/json' };

/** Dependencies of {@link WebhookOutput}. */
export interface WebhookDeps {
  readonly clock: Clock;
  readonly metrics: Pick<EventRecorderMetrics, 'outputDropped'>;
  readonly problems: Pick<OutputProblems, 'note'>;
  readonly sender: HttpSender;
  /** See `WaitingEventsOptions`. */
  readonly outputCount?: number;
}

/** Posts events singly or as JSON arrays, with limited concurrency. Drops them once the retries are exhausted. */
export class WebhookOutput implements EventOutput {
  readonly name: string;
  readonly isLines = false;
  readonly #url: string;
  readonly #isBatch: boolean;
  readonly #limits: Limits;
  readonly #deps: WebhookDeps;
  readonly #aborted = new AbortController();
  readonly #requests = new Set<Promise<void>>();
  readonly #waiting: WaitingEvents;
  /** Timer that sends an incomplete batch. */
  #flush: Timer | undefined;
  #isClosing = false;

  constructor(config: EventWebhook, deps: WebhookDeps) {
    this.#url = config.url?.reveal() ?? '';
    this.name = `webhook:${config.name ?? withoutSecrets(this.#url)}`;
    this.#isBatch = config.batch;
    this.#limits = limitsOf(config);
    this.#deps = deps;
    this.#waiting = new WaitingEvents(deps);
    deps.metrics.outputDropped(this.name, 0);
  }

  /** Queues the events and resolves immediately. */
  send(events: readonly EncodedEvent[]): Promise<void> {
    const dropped = events.reduce((sum, { json }) => sum + this.#waiting.add(json), 0);
    if (dropped > 0) this.#drop(dropped, 'queue full; dropping events');
    this.#next();
    return Promise.resolve();
  }

  async close(signal: AbortSignal): Promise<void> {
    const abort = (): void => this.#aborted.abort();
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort, { once: true });
    this.#isClosing = true;
    this.#next();
    while (this.#requests.size > 0) await Promise.all(this.#requests);
    this.#flush?.cancel();
    signal.removeEventListener('abort', abort);
    await this.#deps.sender.close();
  }

  /** Starts requests while a batch is ready and the concurrency limit allows. */
  #next(isDue = this.#isClosing): void {
    while (this.#requests.size < this.#limits.workers) {
      const count = this.#isBatch ? this.#batchSize(isDue) : 1;
      const events = this.#waiting.take(count);
      if (events.length === 0) return;
      const request = this.#deliver(events).finally(() => {
        this.#requests.delete(request);
        this.#next();
      });
      this.#requests.add(request);
    }
  }

  /** Size of the next batch; 0 while it may still grow. */
  #batchSize(isDue: boolean): number {
    const { batchMaxEvents, batchMaxBytes, batchFlushIntervalMs } = this.#limits;
    let count = 0;
    let bytes = 1;
    while (count < batchMaxEvents && count < this.#waiting.count) {
      bytes += this.#waiting.bytesAt(count) + 1;
      if (bytes > batchMaxBytes && count > 0) return count;
      count++;
    }
    if (isDue || count === batchMaxEvents || bytes >= batchMaxBytes) return count;
    if (count > 0)
      this.#flush ??= this.#deps.clock.after(batchFlushIntervalMs, () => {
        this.#flush = undefined;
        this.#next(true);
      });
    return 0;
  }

  async #deliver(events: readonly string[]): Promise<void> {
    const body = this.#isBatch ? `[${events.join(',')}]` : events.join('');
    const { maxRetries, retryBackoffMs } = this.#limits;
    const backoff = { initialMs: retryBackoffMs, factor: 2, maxMs: MAX_BACKOFF_MS };
    for (let attempt = 0; attempt < maxRetries && !this.#aborted.signal.aborted; attempt++) {
      if (attempt > 0)
        await sleep(this.#deps.clock, backoffMs(backoff, attempt - 1), this.#aborted.signal);
      const problem = await this.#post(body);
      if (problem === undefined) return;
      this.#deps.problems.note(this.name, problem.message, problem.stack);
    }
    this.#drop(events.length, 'delivery to the webhook failed; dropping events');
  }

  /** Makes one attempt and returns its error, if any. */
  async #post(body: string): Promise<ErrorSummary | undefined> {
    const { clock, sender } = this.#deps;
    const request = new AbortController();
    const abort = (): void => request.abort();
    const timer = clock.after(this.#limits.timeoutMs, abort);
    this.#aborted.signal.addEventListener('abort', abort, { once: true });
    if (this.#aborted.signal.aborted) abort();
    const { signal } = request;
    try {
      const outgoing = { method: 'POST', url: this.#url, headers: JSON_HEADERS, body, signal };
      const { status } = await sender.send(outgoing);
      return status >= 200 && status < 300
        ? undefined
        : { message: `unexpected status code ${status}` };
    } catch (error) {
      return summarizeError(error);
    } finally {
      timer.cancel();
      this.#aborted.signal.removeEventListener('abort', abort);
    }
  }

  #drop(count: number, reason: string): void {
    this.#deps.metrics.outputDropped(this.name, count);
    this.#deps.problems.note(this.name, reason);
  }
}

/** Values of 0 or less select the default. */
function limitsOf(config: EventWebhook): Limits {
  const chosen = Object.entries(WEBHOOK_DEFAULTS).map(([key, usual]) => {
    const given = config[key as keyof Limits];
    return [key, given > 0 ? given : usual];
  });
  return Object.fromEntries(chosen) as Limits;
}

/** A URL without credentials, query and fragment. */
function withoutSecrets(url: string): string {
  return url.replace(/[?#].*$/s, '').replace(/^([^/]*\/\/)[^/]*@/, '$1');
}
