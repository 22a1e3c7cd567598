import type { Commit, Reloadable } from '../../base/reloadable.ts';
import type { Logger } from '../../base/logger.ts';
import type { TracingConfig } from './schema.ts';
import { NO_SPAN, type Span, type SpanOptions, type Tracer } from './tracer.ts';

/** A tracer with an exporter. */
export interface OpenTracer extends Tracer {
  /** Flushes pending spans, for a few seconds at most. */
  close(): Promise<void>;
}

/** Loads the SDK and opens a tracer. Rejects if the configuration is unusable. */
export type OpenTracing = (config: TracingConfig) => Promise<OpenTracer>;

interface WithTracingConfig {
  readonly config: { readonly tracing: TracingConfig | undefined };
}

/** Tracer that follows configuration reloads. Without a `tracing` section, the SDK is not loaded. */
export class Tracing implements Tracer, Reloadable<WithTracingConfig> {
  readonly #open: OpenTracing;
  readonly #logger: Logger;
  #current: OpenTracer | undefined;
  #changes: Promise<void> = Promise.resolve();

  constructor(open: OpenTracing, logger: Logger) {
    this.#open = open;
    this.#logger = logger;
  }

  /** Whether spans are exported. */
  get isOn(): boolean {
    return this.#current !== undefined;
  }

  start<T>(options: SpanOptions, work: (span: Span) => T): T {
    return this.#current === undefined ? work(NO_SPAN) : this.#current.start(options, work);
  }

  prepare({ config }: WithTracingConfig): Commit {
    return () => this.apply(config.tracing);
  }

  /** Applies a configuration asynchronously. On failure, logs the error and keeps the previous tracer. */
  apply(config: TracingConfig | undefined): void {
    this.#changes = this.#changes.then(() => this.#change(config));
  }

  /** Flushes pending spans. */
  async stop(): Promise<void> {
    this.apply(undefined);
    await this.#changes;
  }

  async #change(config: TracingConfig | undefined): Promise<void> {
    try {
      const previous = this.#current;
      this.#current = config && (await this.#open(config));
      await previous?.close();
    } catch (error) {
      this.#logger.error('Tracing failed', { err: error });
    }
  }
}
