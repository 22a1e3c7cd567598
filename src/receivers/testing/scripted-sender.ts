import {
  contentOf,
  type HttpRequest,
  type HttpResponse,
  type HttpSender,
} from '../../go/http-client/http-sender.ts';

export interface RecordedRequest {
  readonly method: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** A body with status 200, a status and body, or an error instead of a response. */
export type Scripted = string | readonly [status: number, body: string] | Error;

/** A sender that returns scripted responses in order, and fails when they run out. */
export class ScriptedSender implements HttpSender {
  readonly requests: RecordedRequest[] = [];
  readonly #responses: Scripted[];

  constructor(...responses: readonly Scripted[]) {
    this.#responses = [...responses];
  }

  /** The number of unused responses. */
  get remaining(): number {
    return this.#responses.length;
  }

  send({ method, url, headers, body }: HttpRequest): Promise<HttpResponse> {
    const text = contentOf(body).bytes.toString();
    this.requests.push({ method, url, headers, body: text });
    const next = this.#responses.shift() ?? new Error(`no scripted response for ${method} ${url}`);
    if (next instanceof Error) return Promise.reject(next);
    const [status, reply] = typeof next === 'string' ? [200, next] : next;
    return Promise.resolve({ status, headers: {}, body: reply });
  }

  redact(text: string): string {
    return text;
  }

  close(): Promise<void> {
    return Promise.resolve();
  }
}
