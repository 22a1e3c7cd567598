// Copies standard input to standard output, and replaces each position in the bundle with its source position.
// Releases ship this file with their source maps, so it imports only built-in modules.
// Usage: node scripts/resolve-stack.ts DIRECTORY < LOG, where DIRECTORY contains the source maps in dist/.
import { existsSync, readFileSync } from 'node:fs';
import { SourceMap, type SourceMapPayload } from 'node:module';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';

/** Captures the file below the installation directory, the line and the column. */
const POSITION = /(?:file:\/\/)?\/(?:[^():\\"]*\/)?(dist\/[\w/.-]+\.c?js):(\d+):(\d+)/g;

const [directory = import.meta.dirname] = process.argv.slice(2);
const maps = new Map<string, SourceMap | undefined>();

for await (const line of createInterface({ input: process.stdin }))
  console.log(line.replace(POSITION, resolvePosition).replaceAll('\\n    at ', '\n    at '));

function resolvePosition(position: string, file: string, line: string, column: string): string {
  if (!maps.has(file)) maps.set(file, readMap(file));
  // Stack traces count from 1, and source maps from 0.
  const entry = maps.get(file)?.findEntry(Number(line) - 1, Number(column) - 1);
  if (entry === undefined || !('originalSource' in entry)) return position;
  const source = join(dirname(file), entry.originalSource);
  return `${source}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
}

function readMap(file: string): SourceMap | undefined {
  const path = join(directory, `${file}.map`);
  if (existsSync(path))
    return new SourceMap(JSON.parse(readFileSync(path, 'utf8')) as SourceMapPayload);
  console.error(`missing ${path}: use the source maps of the version that wrote the log`);
  process.exitCode = 1;
  return undefined;
}
