import { Injectable } from '@nestjs/common';
import { Clock, nextTurn } from '../../../base/clock.ts';
import { Logger } from '../../../base/logger.ts';
import { withTimeout } from '../../../base/timeout.ts';
import { ActiveConfig } from '../../../config/active-config.ts';
import type { ButtonService } from '../../../contract/buttons.ts';
import { type AnsweredCall, AnswerLinks } from '../../acknowledgements/answer-links.ts';
import { Announcer } from '../../messages/announcements/announcer.ts';
import {
  parseButtonRecipient,
  type Press,
  type PressReply,
} from '../../../receivers/buttons/listener.ts';
import { shortName } from '../../../receivers/calls/speech.ts';
import { CallAcknowledger } from '../answers/call-acknowledger.ts';
import { awaitReplication } from '../answers/replication-wait.ts';
import { ButtonsMetrics } from './buttons.metrics.ts';
import { needsAction, type PressResult, replyText } from './replies.ts';

const REPLY_TIMEOUT_MS = 10_000;
/** An identical press is dropped while the first one is handled, and for this long afterwards. */
const REPEAT_WINDOW_MS = 1000;
/** Presses with a valid signature that are being handled. Further ones are dropped. */
const MAX_PRESSES = 1000;

/** The service identifies the user, but Tocsin has not signed them in. */
const UNAUTHENTICATED = { identity: undefined, address: undefined, authorHeader: '' };

interface HandledPress {
  readonly result: PressResult;
  /** Absent unless the token names alerts. */
  readonly call?: AnsweredCall;
}

/** Handles the press of a button as the key press of a call, and replies with the result. */
@Injectable()
export class PressHandler {
  readonly #recent = new Set<string>();
  #lastTurn: Promise<void> = Promise.resolve();

  constructor(
    private readonly links: AnswerLinks,
    private readonly acknowledger: CallAcknowledger,
    private readonly announcer: Announcer,
    private readonly config: ActiveConfig,
    private readonly metrics: ButtonsMetrics,
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {}

  /** Resolves after the write and the reply. Never rejects. `signal` aborts only the reply. */
  async handle(service: ButtonService, press: Press, signal: AbortSignal): Promise<void> {
    try {
      const button = this.links.readButton(service, press.token);
      const recipient = parseButtonRecipient(button?.recipient ?? '');
      const name = shortName(press.user?.name ?? recipient.name);
      const handled: HandledPress | undefined =
        button === undefined
          ? { result: { outcome: 'invalid' } }
          : await this.#admit(service, press, name);
      const outcome = handled?.result.outcome ?? 'dropped';
      if (press.isReplay === true && outcome !== 'acknowledged') return;
      this.metrics.pressed(service, outcome);
      if (handled === undefined) return;

      const reply = await this.#replyOf(service, handled, { name, address: recipient.address });
      const timedOut = `no response within ${REPLY_TIMEOUT_MS / 1000} s`;
      const sent = await withTimeout(this.clock, REPLY_TIMEOUT_MS, timedOut, signal, (limited) =>
        press.reply(reply, limited),
      );
      if (sent?.kind === 'failed')
        this.logger.warn('failed to reply to a button press', {
          service,
          err: sent.message,
          stack: sent.stack,
        });
    } catch (error) {
      this.logger.error('failed to handle a button press', { service, err: error });
    }
  }

  /** Limits the cost of a flood of valid tokens. Resolves to undefined if the press is dropped. */
  async #admit(
    service: ButtonService,
    press: Press,
    name: string,
  ): Promise<HandledPress | undefined> {
    const key = `${press.token} ${press.user?.id ?? ''} ${String(press.isReplay)}`;
    if (this.#recent.has(key) || this.#recent.size >= MAX_PRESSES) return undefined;
    this.#recent.add(key);
    try {
      // Each press scans the alerts, so only one starts per turn of the event loop.
      await (this.#lastTurn = this.#lastTurn.then(() => nextTurn(this.clock)));
      return await awaitReplication(
        this.clock,
        () => this.#acknowledge(service, press, name),
        ({ result }) => result.outcome !== 'unavailable',
      );
    } finally {
      this.clock.after(REPEAT_WINDOW_MS, () => this.#recent.delete(key));
    }
  }

  async #acknowledge(service: ButtonService, press: Press, name: string): Promise<HandledPress> {
    const call = this.links.readButton(service, press.token)?.call ?? 'invalid';
    if (typeof call === 'string') return { result: { outcome: call } };
    if (call.kind !== 'page') return { result: { outcome: 'test' } };
    const account = press.user === undefined ? service : `${service}:${shortName(press.user.id)}`;
    const author = { by: `${name} (${account})`, via: 'chat' } as const;
    const pressed = { ...call, ...author, includeNew: false };
    return { result: await this.acknowledger.acknowledge(pressed, UNAUTHENTICATED), call };
  }

  async #replyOf(
    service: ButtonService,
    { result, call }: HandledPress,
    { name, address }: { readonly name: string; readonly address: string },
  ): Promise<PressReply> {
    const { extensions, acknowledgeForMs: forMs } = this.config.current;
    const isAcknowledged = result.outcome === 'acknowledged';
    const remaining = 'others' in result ? result.others.alerts : [];
    return {
      text: replyText(result, { language: extensions?.page?.language ?? 'en', name, forMs }),
      address,
      needsAction: needsAction(result),
      token:
        call && remaining.length > 0
          ? this.links.followUpTokenOf(service, call, remaining)
          : undefined,
      buttonLanguage: extensions?.messages?.language,
      isAcknowledged,
      isAnnounced:
        isAcknowledged &&
        call !== undefined &&
        (await this.announcer.reaches({
          type: service,
          groups: call.groups,
          alerts: result.alerts,
        })),
    };
  }
}
