import type { ServerResponse } from 'node:http';
import type { Service, ServiceResponse } from '../../../src/receivers/testing/service.ts';
import type { Received } from '../../../src/receivers/testing/test-server.ts';

export interface ButtonMessage {
  /** The request body. */
  readonly text: string;
  /** What a press sends back. Undefined without a button. */
  readonly token: string | undefined;
}

/** A reply that the whole channel sees. */
export interface ChannelReply extends ButtonMessage {
  /** Whether it asks for a sound. */
  readonly isLoud: boolean;
  /** The Slack thread or Telegram topic. */
  readonly thread?: unknown;
}

/** A service with buttons, as the contract test sees it. */
export interface ButtonMock {
  /** The service's section of `acknowledge`, and an entry of its `*_configs`. */
  readonly section: object;
  readonly integration: object;
  /** The author of a press by the user alice. */
  readonly author: string;
  /** Whether a token that Tocsin has not signed gets a reply. */
  readonly answersInvalidTokens: boolean;
  readonly messages: readonly ButtonMessage[];
  /** The texts that the user who pressed was shown. */
  readonly replies: readonly string[];
  readonly channelReplies: readonly ChannelReply[];
  /** Rejects every message that has a button. */
  rejectsButtons: boolean;
  /** `thread` is the Slack thread or Telegram topic of the message. */
  press(token: string, thread?: string): void;
  /** Ends the listeners' connections, and rejects new ones while it is set. Messages are still accepted. */
  setListenersBlocked(isBlocked: boolean): void;
  close(): Promise<void>;
}

export function send(response: ServerResponse, { status, headers, body }: ServiceResponse): void {
  response.writeHead(status, headers).end(body);
}

/** Passes a request to the mock of the sending API. */
export function forward(
  service: Service,
  { method, url, headers, body }: Received,
): ServiceResponse {
  const request = { method, url: new URL(url, 'https://localhost'), body };
  return service.respond({ ...request, headers: headers as Record<string, string> });
}

/** A clock on which no rate limit is reached. */
export function fastClock(): () => number {
  let nowMs = 0;
  return () => (nowMs += 60_000);
}
