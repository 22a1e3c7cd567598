import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { htmlDocument } from '../../src/api/ack/layout.ts';
import { type Markup, markup } from '../../src/api/ack/markup.ts';
import { messageOf } from '../../src/base/errors.ts';
import { eventually } from '../../test/support/eventually.ts';

const MAX_SHOWN = 40;

/** The request body of the demo's contact methods. */
export interface Message {
  readonly to: string;
  readonly by: 'push' | 'call' | 'chat';
  readonly text: string;
  /** `.AnswerURL` in a call, otherwise `.AckURL`. May be empty. */
  readonly url: string;
}

/** A mock of the push, call and chat services, with a web page that stands in for everyone's phone. */
export class Phones {
  readonly #messages: (Message & { readonly time: string })[] = [];
  readonly #replies = new Map<Message, string>();
  readonly #onMessage: (message: Message) => void;
  readonly #server = createServer((request, response) => {
    this.#handle(request, response).catch((error: unknown) =>
      response.writeHead(500).end(messageOf(error)),
    );
  });

  constructor(onMessage: (message: Message) => void) {
    this.#onMessage = onMessage;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async listen(): Promise<void> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
  }

  /** Resolves to the messages that a person has received by a method, once there is one. */
  async waitFor(to: string, by: Message['by']): Promise<readonly Message[]> {
    const matches = (message: Message): boolean => message.to === to && message.by === by;
    await eventually(() => this.#messages.some(matches), `${by} to ${to}`, 60_000);
    return this.#messages.filter(matches);
  }

  /** Sends the request that a telephony provider sends when the person presses 1. Resolves to whether it succeeded. */
  async press(call: Message): Promise<boolean> {
    const response = await fetch(call.url, {
      method: 'POST',
      body: new URLSearchParams({ Digits: '1' }),
    });
    this.#replies.set(call, await response.text());
    return response.ok;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (request.method !== 'POST') {
      response
        .writeHead(200, { 'content-type': 'text/html; charset=utf-8', refresh: '5' })
        .end(this.#page());
    } else if (request.url === '/send' && request.headers.origin === undefined) {
      const message = (await json(request)) as Message;
      this.#messages.push({ ...message, time: new Date().toLocaleTimeString() });
      this.#onMessage(message);
      response.end();
    } else {
      const call = this.#messages[Number(request.url?.replace('/press/', ''))];
      if (call?.by === 'call') await this.press(call);
      response.writeHead(303, { location: '/' }).end();
    }
  }

  #page(): string {
    const items = this.#messages.map(
      (
        message,
        index,
      ) => markup`<li><b>${message.to}</b> <small>${message.by} · ${message.time}</small>
<p>${message.text}</p>${this.#action(message, index)}</li>`,
    );
    const content = markup`<p class="quiet">Mock calls and messages, newest first.</p>
<ul>${items.slice(-MAX_SHOWN).reverse()}</ul>`;
    return htmlDocument('en', 'Demo phones', content);
  }

  #action(message: Message, index: number): Markup | undefined {
    const reply = this.#replies.get(message);
    if (reply !== undefined) return markup`<q>Pressed 1: ${reply}</q>`;
    if (message.url === '') return undefined;
    return message.by === 'call'
      ? markup`<form method="post" action="/press/${index}"><button>Press 1</button></form>`
      : markup`<a href="${message.url}">Open link</a>`;
  }
}
