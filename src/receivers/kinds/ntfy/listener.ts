import { StringDecoder } from 'node:string_decoder';
import type { Clock, Timer } from '../../../base/clock.ts';
import type { HttpConfig } from '../../../go/http-client/config/schema.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import { translationOf } from '../../../templates/translations/translations.ts';
import { CLOSED } from '../../buttons/listener.ts';
import type { ButtonListener, ListenerSession, PressReply } from '../../buttons/listener.ts';
import { ReplyLimit } from '../../buttons/reply-limit.ts';
import type { NtfyButtons } from '../../buttons/services.ts';
import { attempt } from '../../http/attempt.ts';
import { parsedObject, textAt } from '../../../go/http-client/reply.ts';
import { finalFailure } from '../../http/retry.ts';
import { buttonAction } from './payload.ts';

/** How far back a new listener reads the server's cache, for the presses that its predecessor missed. */
const CATCH_UP = '15m';
/** ntfy sends a keepalive event every 45 seconds by default. */
const SILENCE_LIMIT_MS = 100_000;
/** In characters. A longer event cannot be a press, and is skipped. */
const MAX_LINE_LENGTH = 4096;

/** Subscribes to the answer topic, to which a button's `http` action publishes its token. */
export class NtfyListener implements ButtonListener {
  readonly http: HttpConfig;
  /** Every subscriber gets every message. */
  readonly replicas = 1;
  readonly #config: NtfyButtons;
  /** The ID of the last message, once there is one. */
  #since = CATCH_UP;
  /** When the subscription opened, in the server's Unix seconds. Another replica may have handled earlier presses. */
  #openedAt = Infinity;
  readonly #replyLimit = new ReplyLimit();

  constructor(config: NtfyButtons) {
    this.http = config.http;
    this.#config = config;
  }

  async listen(session: ListenerSession): Promise<SendResult> {
    const { sender, signal, deps } = session;
    const url = new URL(this.#config.url.reveal());
    url.pathname = `${url.pathname.replace(/\/+$/, '')}/${this.#config.topic}/json`;
    url.searchParams.set('since', this.#since);
    const stream = { isOpen: false };
    const watchdog = new Watchdog(deps.clock);
    const readLines = lineReader((line) => {
      if (this.#onEvent(line, session) === 'open') stream.isOpen = true;
    });
    const result = await attempt(sender, {
      method: 'GET',
      url: url.href,
      headers: {},
      body: '',
      secrets: [this.#config.topic],
      signal: AbortSignal.any([signal, watchdog.signal]),
      streamBody: () => (chunk) => {
        watchdog.reset();
        readLines(chunk);
      },
    });
    watchdog.stop();
    if (watchdog.signal.aborted)
      return finalFailure(`no keepalive event within ${SILENCE_LIMIT_MS / 1000} s`);
    if (result.kind === 'failed') return result;
    return stream.isOpen
      ? CLOSED
      : finalFailure('invalid response: expected a JSON stream of ntfy');
  }

  /** Returns the type of the event. */
  #onEvent(line: string, session: ListenerSession): string {
    const event = parsedObject(line) ?? {};
    const [type, time] = [textAt(event, 'event'), Number(event['time'])];
    if (type === 'open') {
      this.#openedAt = time;
      session.onConnected();
    } else if (type === 'message') {
      this.#since = textAt(event, 'id');
      void session.onPress({
        token: textAt(event, 'message'),
        isReplay: time < this.#openedAt,
        reply: (reply, signal) => this.#reply(reply, session, signal),
      });
    }
    return type;
  }

  async #reply(
    reply: PressReply,
    { sender, deps }: ListenerSession,
    signal: AbortSignal,
  ): Promise<SendResult | undefined> {
    const { text, token, address: topic } = reply;
    if (topic === '' || !this.#replyLimit.admit(topic, reply, deps.clock)) return undefined;
    const { acknowledge } = translationOf({ language: reply.buttonLanguage }).captions;
    const body = JSON.stringify({
      topic,
      message: text,
      priority: priorityOf(reply),
      actions: token && [buttonAction(this.#config.answerUrl, token, acknowledge)],
    });
    const secrets = [topic, this.#config.topic, token ?? []].flat();
    return attempt(sender, { url: this.#config.url.reveal(), body, signal, secrets });
  }
}

/** The apps make no sound below priority 3. From 4, they show a pop-over, which puts the button within reach. */
function priorityOf({ needsAction, token }: PressReply): number {
  if (token !== undefined) return 4;
  return needsAction ? 3 : 2;
}

/** Aborts its signal unless it is reset within `SILENCE_LIMIT_MS`. */
class Watchdog {
  readonly #clock: Clock;
  readonly #silent = new AbortController();
  readonly signal = this.#silent.signal;
  #timer: Timer | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.reset();
  }

  reset(): void {
    this.stop();
    this.#timer = this.#clock.after(SILENCE_LIMIT_MS, () => this.#silent.abort());
  }

  stop(): void {
    this.#timer?.cancel();
  }
}

/** Splits a stream into lines, and skips those beyond the limit without buffering them. */
function lineReader(onLine: (line: string) => void): (chunk: Buffer) => void {
  const decoder = new StringDecoder();
  let rest = '';
  return (chunk) => {
    const lines = (rest + decoder.write(chunk)).split('\n');
    rest = lines.pop()?.slice(0, MAX_LINE_LENGTH + 1) ?? '';
    for (const line of lines) if (line.length <= MAX_LINE_LENGTH) onLine(line);
  };
}
