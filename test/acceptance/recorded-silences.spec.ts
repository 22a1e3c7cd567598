import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { startServer, subjectProgram } from '../support/servers.ts';
import type { Server } from '../support/servers.ts';
import { receiver, rootRoute } from './configs.ts';
import { SILENCE_EXCHANGES } from './silence-exchanges.ts';
import { type RecordedResponse, replay } from './silence-replay.ts';

jest.setTimeout(60_000);

/**
 * The responses of Alertmanager 0.35.1. To record them again, set `UPDATE_GOLDEN=1` and point `TOCSIN_SUBJECT` at that
 * binary.
 */
const FILE = join(import.meta.dirname, 'golden/silences.json');

const CONFIG = [
  rootRoute({ group_wait: '1h' }),
  `receivers:\n${receiver('default', [])}`,
  'inhibit_rules: [{source_matchers: [kind="cause"], target_matchers: [kind="effect"], equal: [site]}]',
].join('');

describe('silence requests recorded from Alertmanager 0.35', () => {
  let server: Server | undefined;
  let responses: ReadonlyMap<string, RecordedResponse> = new Map();

  beforeAll(async () => {
    const program = subjectProgram();
    server = await startServer({ program, config: CONFIG, flags: ['--web.cors.origin=.*'] });
    responses = await replay(server.url, SILENCE_EXCHANGES);
    if (process.env['UPDATE_GOLDEN'] === '1') {
      writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(responses), null, 2)}\n`);
    }
  });

  afterAll(() => server?.stop());

  const recorded = JSON.parse(readFileSync(FILE, 'utf8')) as Record<string, RecordedResponse>;

  it('the recording has exactly one response per request', () => {
    expect(Object.keys(recorded)).toEqual(SILENCE_EXCHANGES.map(({ name }) => name));
  });

  const alike = SILENCE_EXCHANGES.filter(({ differs }) => differs === undefined);
  it.each(alike.map(({ name }) => [name]))('%s: same response', (name) => {
    expect(inPieces(responses.get(name))).toEqual(inPieces(recorded[name]));
  });

  const own = SILENCE_EXCHANGES.flatMap(({ name, differs }) =>
    differs === undefined ? [] : [[name, differs.reason, differs] as const],
  );
  it.each(own)('%s: intended difference; %s', (name, _, differs) => {
    const response = responses.get(name);
    expect(response?.status).toBe(differs.status);
    if (typeof differs.text === 'string') expect(response?.text).toBe(differs.text);
    else expect(response?.text).toMatch(differs.text);
    expect(response).not.toEqual(recorded[name]);
  });
});

/** Go words this part of a JSON type error differently from one version to the next. */
const GO_DESTINATION = /(?<=cannot unmarshal \w+ into ).* of type/;

/** So that a failure shows which part differs. */
function inPieces(response: RecordedResponse | undefined): unknown {
  return { ...response, text: response?.text.replace(GO_DESTINATION, '').split(/(?<=\},)/) };
}
