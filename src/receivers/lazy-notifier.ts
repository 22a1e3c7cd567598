import type { Destination, Notification, Notifier, SendResult } from '../notify/notifier.ts';
import { finalFailure } from './http/retry.ts';

/** Creates its notifier on first use. A notifier takes several kilobytes, and most people are not paged between two reloads. */
export class LazyNotifier implements Notifier {
  readonly #create: () => Notifier;
  #notifier: Notifier | undefined;

  /** `create` may throw, for example while a certificate file is being replaced. The next attempt calls it again. */
  constructor(create: () => Notifier) {
    this.#create = create;
  }

  notify(notification: Notification, signal: AbortSignal): Promise<SendResult> {
    try {
      this.#notifier ??= this.#create();
    } catch (error) {
      return Promise.resolve({ ...finalFailure(error), retry: true });
    }
    return this.#notifier.notify(notification, signal);
  }

  destinationOf(notification: Notification): Destination | undefined {
    try {
      this.#notifier ??= this.#create();
    } catch {
      // `notify` reports the error.
      return undefined;
    }
    return this.#notifier.destinationOf?.(notification);
  }

  async close(): Promise<void> {
    await this.#notifier?.close?.();
  }
}
