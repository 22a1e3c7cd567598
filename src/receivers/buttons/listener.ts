// The interface between the adapters in `receivers/kinds` and the handling of presses in `on-call/responding/buttons`.
import type { HttpSenderDeps } from '../../go/http-client/create-http-sender.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import type { HttpConfig } from '../../go/http-client/config/schema.ts';
import type { SendResult } from '../../notify/notifier.ts';
import type { Language } from '../../templates/translations/translations.ts';

/** One press of a button. All fields are untrusted. */
export interface Press {
  readonly token: string;
  /** Absent if the service does not identify the user. The token then names the recipient. */
  readonly user?: { readonly name: string; readonly id: string };
  /** Set if another listener may have handled it. It then gets a reply only if it acknowledges something. */
  readonly isReplay?: boolean;
  /** Shows the result, in one attempt. Resolves to undefined if nothing was sent. */
  reply(reply: PressReply, signal: AbortSignal): Promise<SendResult | undefined>;
}

export interface PressReply {
  /** Plain text. */
  readonly text: string;
  /** Whether this press created an acknowledgement. */
  readonly isAcknowledged: boolean;
  /** Whether `announce_to` tells the channel of that acknowledgement. */
  readonly isAnnounced: boolean;
  /** Whether alerts may remain unacknowledged. Any other reply makes no sound. */
  readonly needsAction: boolean;
  /** The token of a button for the remaining alerts that `text` names. */
  readonly token: string | undefined;
  /** `messages.language`, so that the button matches that of the notification. Only ntfy translates buttons. */
  readonly buttonLanguage?: Language | undefined;
  /** From `buttonRecipient`; empty if the token has none, or is invalid. */
  readonly address: string;
}

/** Whether a reply goes to the whole channel. A private reply can neither sound nor tell others who took the page. */
export function isForChannel({ isAcknowledged, isAnnounced, token }: PressReply): boolean {
  return token !== undefined || (isAcknowledged && !isAnnounced);
}

export interface ListenerSession {
  /** Not shared with any notifier. */
  readonly sender: HttpSender;
  readonly deps: HttpSenderDeps;
  /** Aborts when this replica stops listening. */
  readonly signal: AbortSignal;
  readonly onConnected: () => void;
  /** Resolves once the press is saved and answered. Never rejects. */
  readonly onPress: (press: Press) => Promise<void>;
}

/** Receives the presses of one service over a connection that Tocsin opens. */
export interface ButtonListener {
  readonly http: HttpConfig;
  /** How many replicas connect. The service must deliver a press to only one of them. */
  readonly replicas: number;
  /** Runs one connection to its end. A failure or a rejected promise means that it was lost; the caller reconnects. */
  listen(session: ListenerSession): Promise<SendResult>;
}

/** The result of `listen` if the service closed the connection routinely. */
export const CLOSED: SendResult = { kind: 'sent' };

/** The recipient in a token, for a service that does not identify the user. `address` gets the reply, and has no spaces. */
export function buttonRecipient(address: string, name: string): string {
  return `${address} ${name}`;
}

export function parseButtonRecipient(recipient: string): { address: string; name: string } {
  const [address = '', ...name] = recipient.split(' ');
  return { address, name: name.join(' ') };
}
