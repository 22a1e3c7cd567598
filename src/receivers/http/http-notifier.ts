import type { Destination, Notification, Notifier, SendResult } from '../../notify/notifier.ts';
import type { ReceiverDeps } from '../deps.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import type { HttpConfig } from '../../go/http-client/config/schema.ts';
import { finalFailure } from './retry.ts';

/**
 * Sends one notification through `sender`. Throws only for permanent failures, such as a template error or an
 * unreadable file.
 */
export type SendFunction = (
  sender: HttpSender,
  notification: Notification,
  signal: AbortSignal,
) => Promise<SendResult>;

/** A notifier that owns an HTTP sender. */
export class HttpNotifier implements Notifier {
  readonly destinationOf?: (notification: Notification) => Destination;
  readonly #sender: HttpSender;
  readonly #send: SendFunction;

  /** @throws CodedError if the HTTP settings are invalid */
  constructor(
    http: HttpConfig,
    deps: ReceiverDeps,
    send: SendFunction,
    destinationOf?: (notification: Notification) => Destination,
  ) {
    this.#sender = deps.createHttpSender(http);
    this.#send = send;
    if (destinationOf !== undefined) this.destinationOf = destinationOf;
  }

  async notify(notification: Notification, signal: AbortSignal): Promise<SendResult> {
    try {
      return await this.#send(this.#sender, notification, signal);
    } catch (error) {
      return finalFailure(error);
    }
  }

  close(): Promise<void> {
    return this.#sender.close();
  }
}
