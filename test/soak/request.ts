import { httpRequest } from '../support/http.ts';

/** As long as HAProxy waits. A busy machine must not end a run of half an hour. */
const TIMEOUT_MS = 30_000;
const SLOW_MS = 3000;

/** Sends `json`, if any, and returns the response body. Logs slow responses, and throws unless the status is 200. */
export async function request(method: string, url: string, json?: unknown): Promise<string> {
  const content =
    json === undefined
      ? {}
      : { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(json) };
  const startMs = performance.now();
  const { status, text } = await httpRequest(url, { method, timeoutMs: TIMEOUT_MS, ...content });
  const elapsedMs = Math.round(performance.now() - startMs);
  if (elapsedMs > SLOW_MS) console.log(`Slow response: ${method} ${url} took ${elapsedMs} ms.`);
  if (status !== 200) throw new Error(`${method} ${url} failed: ${status} ${text}`);
  return text;
}
