import { setTimeout as wait } from 'node:timers/promises';
import { httpRequest, type HttpResponse } from '../support/http.ts';
import type { SilenceExchange } from './silence-exchange.ts';

/** A response with IDs and times replaced by placeholders, so that it is the same in every run. */
export interface RecordedResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly text: string;
}

/** The headers that clients depend on. */
const HEADERS = [
  'content-type',
  'allow',
  'cache-control',
  'vary',
  'access-control-allow-origin',
  'access-control-allow-methods',
  'access-control-allow-headers',
];

/** A timestamp this close to the request time counts as "now". */
const NOW_MS = 15_000;
/** Delay between requests, so that no two silences end in the same millisecond and their order is deterministic. */
const PAUSE_MS = 3;
const UNIT_MS = { s: 1_000, m: 60_000, h: 3_600_000 };
const TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z/g;

/** Sends all requests in order. A closed connection is recorded as status 0. */
export async function replay(
  url: string,
  exchanges: readonly SilenceExchange[],
): Promise<ReadonlyMap<string, RecordedResponse>> {
  const run = new Run();
  const responses = new Map<string, RecordedResponse>();
  for (const exchange of exchanges) {
    if (responses.has(exchange.name)) throw new Error(`two exchanges are called ${exchange.name}`);
    responses.set(exchange.name, await run.httpRequest(url, exchange));
    await wait(PAUSE_MS);
  }
  return responses;
}

class Run {
  readonly #beginMs = Math.floor(Date.now() / 1000) * 1000;
  readonly #ids = new Map<string, string>();
  readonly #instants = new Map<string, string>();

  async httpRequest(url: string, exchange: SilenceExchange): Promise<RecordedResponse> {
    const { method, path, headers, body, keep } = exchange;
    const options = { method, headers, ...(body === undefined ? {} : { body: this.#fill(body) }) };
    const hungUp: HttpResponse = { status: 0, headers: {}, text: '' };
    const response = await httpRequest(url + this.#fill(path), options).catch(() => hungUp);
    if (keep !== undefined) this.#keep(keep, response.text);
    return this.#recorded(response);
  }

  #keep(name: string, text: string): void {
    const { silenceID } = JSON.parse(text) as { readonly silenceID?: unknown };
    if (typeof silenceID !== 'string') throw new Error(`no id for ${name} in ${text}`);
    this.#ids.set(name, silenceID);
  }

  #fill(text: string): string {
    return text
      .replace(/<id:([\w-]+)>/g, (_, name: string) => {
        const id = this.#ids.get(name);
        if (id === undefined) throw new Error(`nothing was kept as ${name}`);
        return id;
      })
      .replace(/<([+-])(\d+)([smh])>/g, (shown, sign: string, count: string, unit: string) => {
        const distance = Number(count) * UNIT_MS[unit as keyof typeof UNIT_MS];
        const at = this.#beginMs + (sign === '+' ? distance : -distance);
        const instant = new Date(at).toISOString();
        this.#instants.set(instant, shown);
        return instant;
      });
  }

  #recorded({ status, headers, text }: HttpResponse): RecordedResponse {
    const shown = HEADERS.flatMap((name) => {
      const value = headers[name];
      if (value === undefined) return [];
      return [[name, name === 'allow' ? sorted(String(value)) : String(value)] as const];
    });
    return { status, headers: Object.fromEntries(shown), text: this.#named(text) };
  }

  #named(text: string): string {
    let named = text.replace(
      /but \[([A-Z,]+)\] are/,
      (_, all: string) => `but [${sorted(all)}] are`,
    );
    // An ID keeps its first placeholder.
    for (const [name, id] of this.#ids) named = named.replaceAll(id, `<id:${name}>`);
    named = named.replace(
      /"silencedBy":\[([^\]]*)\]/g,
      (_, ids: string) => `"silencedBy":[${sorted(ids)}]`,
    );
    return named.replace(TIME, (time) => {
      const instant = this.#instants.get(time);
      if (instant !== undefined) return instant;
      return Math.abs(Date.parse(time) - Date.now()) < NOW_MS ? '<now>' : time;
    });
  }
}

function sorted(list: string): string {
  return list.split(/, */).sort().join(',');
}
