import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { httpRequest } from '../support/http.ts';
import type { HttpResponse } from '../support/http.ts';
import {
  alertmanagerProgram,
  openToPages,
  startServer,
  subjectProgram,
} from '../support/servers.ts';
import type { Server, ServerProgram } from '../support/servers.ts';
import { receiver, rootRoute } from './configs.ts';
import { comparable, compared } from './exchange.ts';
import { EXCHANGES } from './exchanges.ts';
import { reportMissingProgram } from '../support/prerequisites.ts';

jest.setTimeout(60_000);

const ROUTES = [
  '  routes:',
  '    - matchers: [team="x"]',
  '      receiver: team-x',
  '      continue: true',
  '    - match_re: {team: ".+"}',
  '      receiver: team-y',
  '      group_by: [team]',
].join('\n');
const CONFIG = `${rootRoute({ group_wait: '1h' }, ROUTES)}receivers:\n${['default', 'team-x', 'team-y'].map((name) => receiver(name, [])).join('')}`;

const original = alertmanagerProgram();
const pending: Server[] = [];

afterAll(() => Promise.all(pending.map((server) => server.stop())));

async function responses(program: ServerProgram): Promise<Map<string, HttpResponse>> {
  const server = await startServer({ program, config: CONFIG, flags: openToPages(program) });
  pending.push(server);
  const all = new Map<string, HttpResponse>();
  for (const { name, path, options } of EXCHANGES) {
    // Alertmanager panics on some requests and closes the connection. That result is compared too.
    const hungUp = { status: 0, headers: {}, text: '' };
    all.set(name, await httpRequest(`${server.url}${path}`, options).catch(() => hungUp));
  }
  return all;
}

if (original === undefined) {
  reportMissingProgram('comparison with Alertmanager', 'prometheus-alertmanager');
} else {
  describe('the same request to Tocsin and to the real Alertmanager', () => {
    let ours = new Map<string, HttpResponse>();
    let theirs = new Map<string, HttpResponse>();

    beforeAll(async () => {
      [ours, theirs] = await Promise.all([responses(subjectProgram()), responses(original)]);
    });

    function pair(name: string): readonly [HttpResponse, HttpResponse] {
      const [a, b] = [ours.get(name), theirs.get(name)];
      if (a === undefined || b === undefined) throw new Error(`${name} was not asked`);
      return [a, b];
    }

    const same = EXCHANGES.filter((exchange) => exchange.since === undefined);
    it.each(same.map((exchange) => [exchange.name, exchange] as const))(
      '%s: the same answer',
      (name, exchange) => {
        const [mine, real] = pair(name);
        expect(compared(exchange, mine)).toEqual(compared(exchange, real));
      },
    );

    const newer = EXCHANGES.flatMap(({ name, since }) =>
      since === undefined ? [] : [[name, since.reason, since] as const],
    );
    it.each(newer)('%s: matches the response of 0.34; in 0.25 %s', (name, _, since) => {
      const [mine, real] = pair(name);
      expect(mine.status).toBe(since.status);
      if (typeof since.text === 'string') expect(mine.text).toBe(since.text);
      else expect(mine.text).toMatch(since.text);
      expect(comparable(mine)).not.toEqual(comparable(real));
    });
  });
}
