import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { loadConfig } from './load.ts';
import { ConfigError } from './problem.ts';

const DIRECTORY = new URL('../../test/conformance/config/', import.meta.url);

interface Row {
  readonly text: string;
  readonly verdict: 'accept' | 'reject' | 'crash';
  readonly says?: readonly string[];
  readonly differs?: string;
}

const rows = readFileSync(new URL('verdicts.jsonl', DIRECTORY), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as Row);

/** The error message for a file, or undefined if it is valid. */
function complaint(text: string): string | undefined {
  try {
    loadConfig({ text, file: 'alertmanager.yml', mode: 'fallback' });
    return undefined;
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    throw error;
  }
}

describe('small files', () => {
  const judged = rows.map((row) => ({ ...row, ours: complaint(row.text) }));

  it('are accepted and rejected as in Alertmanager', () => {
    const wrong = judged.filter(
      ({ verdict, ours, differs }) =>
        differs === undefined && verdict !== (ours === undefined ? 'accept' : 'reject'),
    );
    expect(wrong).toEqual([]);
  });

  it('are rejected with a message that contains Alertmanager’s', () => {
    const wrong = judged.filter(
      ({ says = [], ours }) => !says.every((words) => ours?.includes(words)),
    );
    expect(wrong).toEqual([]);
  });

  it('differ from Alertmanager only in the known cases', () => {
    const differing = judged.filter(({ differs }) => differs !== undefined);
    expect(differing.length).toBeLessThanOrEqual(15);
    const agreeing = differing.filter(
      ({ verdict, ours }) => verdict === (ours === undefined ? 'accept' : 'reject'),
    );
    expect(agreeing).toEqual([]);
  });
});

describe('the printed configuration', () => {
  const names = readdirSync(new URL('marshalled/', DIRECTORY))
    .filter((name) => name.endsWith('.given'))
    .map((name) => name.slice(0, -'.given'.length));
  const read = (name: string): string =>
    readFileSync(new URL(`marshalled/${name}`, DIRECTORY), 'utf8');

  it.each(names)('is Alertmanager’s, byte for byte, for %s', (name) => {
    const file = `/etc/am/${name}.yml`;
    const { config } = loadConfig({ text: read(`${name}.given`), file, mode: 'fallback' });
    expect(config.marshalled).toBe(read(`${name}.golden`));
  });
});
