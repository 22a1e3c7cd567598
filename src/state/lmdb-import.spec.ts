import {
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { nsToMs } from './records/records.ts';
import { exportState } from './export-state.ts';
import { lmdbStateFile, stateFile } from './state-files.ts';
import { aSilence } from './testing/changes.ts';
import { openTestState, takeAll } from './testing/open-test-state.ts';

type All = ReturnType<typeof takeAll>;

interface Shown {
  readonly alerts: readonly {
    readonly labels: Readonly<Record<string, string>>;
    readonly annotations: Readonly<Record<string, string>>;
    readonly startsAt: string;
    readonly endsAt: string;
    readonly generatorURL?: string;
  }[];
  readonly silences: readonly {
    readonly id: string;
    readonly endsAt: string;
    readonly comment: string;
    readonly matchers: readonly { readonly name: string }[];
  }[];
}

const fixture = (name: string): Buffer =>
  gunzipSync(readFileSync(new URL(`./lmdb/fixtures/${name}.gz`, import.meta.url)));

let directory: string;
let legacyFile: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-former-'));
  legacyFile = lmdbStateFile(directory);
  mkdirSync(join(directory, 'tocsin'));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

async function opened(logger = new MemoryLogger()): Promise<All & { readonly how: string }> {
  const { opening, store } = await openTestState(directory, logger);
  const all = takeAll(opening);
  await store.close();
  return { how: opening.how, ...all };
}

const byText = (a: string, b: string): number => (a < b ? -1 : 1);

/** Alerts and silences as the API returns them, without time-dependent fields. */
function shownOf({ alerts, silences }: Shown): readonly string[][] {
  return [
    alerts
      .map(({ labels, annotations, startsAt, endsAt, generatorURL = '' }) =>
        JSON.stringify([
          sorted(labels),
          sorted(annotations),
          Date.parse(startsAt),
          Date.parse(endsAt),
          generatorURL,
        ]),
      )
      .sort(byText),
    silences
      .map(({ id, endsAt, comment, matchers }) =>
        JSON.stringify([id, Date.parse(endsAt), comment, matchers.map(({ name }) => name)]),
      )
      .sort(byText),
  ];
}

function storedOf({ alerts, silences }: All): readonly string[][] {
  const parse = (text: string) => sorted(JSON.parse(text) as Record<string, string>);
  return [
    alerts
      .filter(({ times }) => times.ends > times.updated)
      .map(({ labels, annotations, times, url }) =>
        JSON.stringify([parse(labels), parse(annotations), times.starts, times.ends, url]),
      )
      .sort(byText),
    silences
      .map(({ id, endsAtNs, comment, matcherSets }) =>
        JSON.stringify([id, nsToMs(endsAtNs), comment, matcherSets.flat().map(({ name }) => name)]),
      )
      .sort(byText),
  ];
}

function sorted(record: Readonly<Record<string, string>>): readonly (readonly [string, string])[] {
  return Object.entries(record).sort(([a], [b]) => byText(a, b));
}

it.each(['clean', 'killed'])(
  'imports a %s LMDB store completely and keeps the file',
  async (name) => {
    writeFileSync(legacyFile, fixture(`${name}.mdb`));
    const logger = new MemoryLogger();
    const taken = await opened(logger);
    expect(taken.how).toBe('taken-over');
    const shown = JSON.parse(fixture(`${name}.json`).toString()) as Shown;
    expect(storedOf(taken)).toEqual(shownOf(shown));
    expect(taken.groups).toHaveLength(8);
    expect(taken.notifications.map(({ receiver }) => receiver.groupName)).toContain('other');
    expect(taken.parts).toMatchObject([{ routes: [expect.stringContaining('part')] }]);
    expect(logger.lines.map(({ level }) => level)).toEqual(['info']);
    expect(existsSync(legacyFile)).toBe(false);
    expect(readFileSync(`${legacyFile}.imported`).equals(fixture(`${name}.mdb`))).toBe(true);
    const { how, ...again } = await opened();
    expect(how).toBe('unclean');
    expect(storedOf(again)).toEqual(storedOf(taken));
  },
);

it('imports the readable data of a corrupt store', async () => {
  const damaged = fixture('clean.mdb');
  damaged.fill(0xee, 0, 8192);
  writeFileSync(legacyFile, damaged);
  const logger = new MemoryLogger();
  const taken = await opened(logger);
  expect(taken.how).toBe('salvaged');
  expect(taken.silences).toHaveLength(12);
  expect(taken.alerts.length).toBeGreaterThan(50);
  expect(logger.lines).toMatchObject([{ level: 'error', fields: { damage: expect.any(String) } }]);
});

it('completes an interrupted import at the next startup', async () => {
  writeFileSync(legacyFile, fixture('clean.mdb'));
  writeFileSync(`${stateFile(directory)}.new`, 'half a store');
  const taken = await opened();
  expect(taken.silences).toHaveLength(12);
  // Interrupted between the two renames: data written since then is kept.
  renameSync(`${legacyFile}.imported`, legacyFile);
  const { store } = await openTestState(directory);
  await store.commit([[{ kind: 'silence', record: aSilence('new') }]]);
  await store.close();
  renameSync(`${legacyFile}.imported`, legacyFile);
  expect((await opened()).silences).toHaveLength(13);
});

it('merges changes made during a rollback', async () => {
  writeFileSync(legacyFile, fixture('clean.mdb'));
  await opened();
  writeFileSync(legacyFile, fixture('killed.mdb'));
  const both = await opened();
  expect(both.silences).toHaveLength(24);
  expect(both.alerts).toHaveLength(61);
  expect(readFileSync(`${legacyFile}.imported`).equals(fixture('killed.mdb'))).toBe(true);
});

it('completes an interrupted second import', async () => {
  writeFileSync(legacyFile, fixture('clean.mdb'));
  await opened();
  const kept = `${legacyFile}.imported`;
  linkSync(kept, `${kept}-${statSync(kept).mtime.toISOString()}`);
  writeFileSync(legacyFile, fixture('killed.mdb'));
  expect((await opened()).silences).toHaveLength(24);
});

it('exports a store that was never imported', async () => {
  writeFileSync(legacyFile, fixture('killed.mdb'));
  const to = mkdtempSync(join(directory, 'out-'));
  const unread = (what: string): never => {
    throw new Error(what);
  };
  const { silences, log } = await exportState({ from: directory, to, force: false, unread });
  expect(silences).toBe(12);
  expect(log).toBeGreaterThan(7);
  expect(existsSync(legacyFile)).toBe(true);
});
