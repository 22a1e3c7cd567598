import { request as nodeRequest } from 'node:http';
import type { IncomingHttpHeaders, OutgoingHttpHeaders, Agent } from 'node:http';

export interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

export interface HttpRequestOptions {
  readonly method?: string;
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: string | Uint8Array;
  /** Timeout for the complete response. The default only detects a hang, however busy the host is. */
  readonly timeoutMs?: number;
  /** For keep-alive connections. By default, each request opens a new one. */
  readonly agent?: Agent;
}

/** Sends a request exactly as given, adding only the Host, Connection and Content-Length headers. */
export function httpRequest(
  url: string,
  requestOptions: HttpRequestOptions = {},
): Promise<HttpResponse> {
  const { method = 'GET', headers = {}, body, timeoutMs = 60_000, agent } = requestOptions;
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      outgoing.destroy(new Error(`${method} ${url}: no response within ${timeoutMs} ms`));
    }, timeoutMs);
    const fail = (error: Error): void => {
      clearTimeout(timer);
      reject(error);
    };
    const length = body === undefined ? {} : { 'Content-Length': Buffer.byteLength(body) };
    const options = { method, headers: { ...length, ...headers }, agent: agent ?? false };
    const outgoing = nodeRequest(url, options, (incoming) => {
      const chunks: Buffer[] = [];
      incoming.on('data', (chunk: Buffer) => chunks.push(chunk));
      incoming.once('error', fail);
      incoming.once('end', () => {
        clearTimeout(timer);
        const text = Buffer.concat(chunks).toString('utf8');
        resolve({ status: incoming.statusCode ?? 0, headers: incoming.headers, text });
      });
    });
    outgoing.once('error', fail);
    outgoing.end(body);
  });
}

/** POSTs `value` as JSON. */
export function postJson(
  url: string,
  value: unknown,
  options?: Pick<HttpRequestOptions, 'timeoutMs'>,
): Promise<HttpResponse> {
  return httpRequest(url, {
    ...options,
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(value),
  });
}

/** Returns the JSON body of a 200 response. Any other status throws an error that includes the response. */
export async function getJson(url: string): Promise<unknown> {
  const response = await httpRequest(url);
  if (response.status !== 200) throw new Error(`GET ${url}: ${response.status} ${response.text}`);
  return JSON.parse(response.text) as unknown;
}

/** Opens a page and submits its form as a browser would, with `fields` filled in. */
export async function submitForm(
  url: string,
  fields: Readonly<Record<string, string>> = {},
): Promise<HttpResponse> {
  const form = new URLSearchParams(fields);
  for (const [input] of (await httpRequest(url)).text.matchAll(/<input [^>]*>/g)) {
    const of = (name: string): string => new RegExp(` ${name}="([^"]*)"`).exec(input)?.[1] ?? '';
    if (fields[of('name')] === undefined) form.append(of('name'), of('value'));
  }
  return postForm(url, form);
}

export function postForm(
  url: string,
  fields: URLSearchParams | Readonly<Record<string, string>>,
): Promise<HttpResponse> {
  const headers = { 'Content-Type': 'application/x-www-form-urlencoded' };
  return httpRequest(url, {
    method: 'POST',
    headers,
    body: new URLSearchParams(fields).toString(),
  });
}
