import { readFileSync } from 'node:fs';

/** Reads a table of results from Go; see test/conformance/templates/html/README.md. */
export function readTable(name: string): readonly unknown[] {
  const directory = new URL('../../../../test/conformance/templates/html/', import.meta.url);
  const lines = readFileSync(new URL(name, directory), 'utf8').trim().split('\n');
  return lines.map((line) => JSON.parse(line) as unknown);
}
