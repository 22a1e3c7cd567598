import { hash } from 'node:crypto';
import { contentOf, type HttpResponse, type RequestBody } from './http-sender.ts';

const HEADER = 'Idempotency-Key';
/** The key is valid, and its first request is still in progress. */
const CONFLICT = 409;

/** The body for the target of a redirect. A server that has stored the redirect would replay it for the same key. */
export function withNextKey(body: RequestBody): RequestBody {
  if (typeof body === 'string') return body;
  return () => {
    const content = body();
    const key = content.headers?.[HEADER];
    if (key === undefined) return content;
    return { ...content, headers: { [HEADER]: hash('sha256', key).slice(0, key.length) } };
  };
}

/** The body without its key; undefined if it has none. */
export function withoutKey(body: RequestBody): RequestBody | undefined {
  const { bytes, headers } = contentOf(body);
  return headers?.[HEADER] === undefined ? undefined : () => ({ bytes });
}

/** Whether an error response blames the key, for example because it must be a UUID. The status varies: 400, 422, 500. */
export function isKeyError({ status, body }: HttpResponse): boolean {
  return status >= 400 && status !== CONFLICT && /idempoten/i.test(body);
}
