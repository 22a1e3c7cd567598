import { HOUR_MS } from '../../src/base/duration.ts';
import { getJson, httpRequest } from '../../test/support/http.ts';
import type { Member } from './demo-cluster.ts';

export interface ListedAlert {
  readonly fingerprint: string;
  readonly status: Readonly<Record<'inhibitedBy' | 'silencedBy', readonly string[]>>;
}

/** Resolves to the response body. Rejects if the status is not 2xx. */
export async function sendJson(method: string, url: string, value: unknown): Promise<string> {
  const headers = { 'Content-Type': 'application/json' };
  const { status, text } = await httpRequest(url, { method, headers, body: JSON.stringify(value) });
  if (status >= 300) throw new Error(`${method} ${url}: ${status} ${text}`);
  return text;
}

export async function listAlerts(
  { url }: Member,
  matcher: string,
): Promise<readonly ListedAlert[]> {
  return (await getJson(
    `${url}/api/v2/alerts?filter=${encodeURIComponent(matcher)}`,
  )) as ListedAlert[];
}

/** The request body for a silence that starts now. */
export function silenceOf(
  labels: Readonly<Record<string, string>>,
  { hours, ...fields }: { hours: number; createdBy: string; comment: string },
): object {
  return {
    matchers: Object.entries(labels).map(([name, value]) => ({ name, value, isRegex: false })),
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + hours * HOUR_MS).toISOString(),
    ...fields,
  };
}

/** Resolves to the ID of the silence. */
export async function createSilence({ url }: Member, silence: object): Promise<string> {
  const text = await sendJson('POST', `${url}/api/v2/silences`, silence);
  return (JSON.parse(text) as { silenceID: string }).silenceID;
}

export async function hasSilence({ url }: Member, id: string): Promise<boolean> {
  return (await httpRequest(`${url}/api/v2/silence/${id}`)).status === 200;
}
