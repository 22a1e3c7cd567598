// The state that earlier releases wrote; see ../fixtures/README.md.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { isFullRun } from '../../support/seeded.ts';
import { BUTTON_SCENARIO } from './button-scenario.ts';
import { CALL_OUTCOMES_SCENARIO } from './call-outcomes-scenario.ts';
import { FOLLOW_UPS_SCENARIO } from './follow-ups-scenario.ts';
import { ON_CALL_SCENARIO } from './on-call-scenario.ts';
import { withReassignment } from './reassignment-scenario.ts';
import { LONG, type Scenario, type Snapshot, withoutMilliseconds } from './scenario.ts';
import { TEST_CALL_SCENARIO } from './test-call-scenario.ts';

export const SCENARIOS = {
  ac3e5e2: FOLLOW_UPS_SCENARIO,
  d24e23d1: FOLLOW_UPS_SCENARIO,
  '4c4b4514': ON_CALL_SCENARIO,
  '7eb5aa8f': CALL_OUTCOMES_SCENARIO,
  '8d61faab': CALL_OUTCOMES_SCENARIO,
  d73956ee: TEST_CALL_SCENARIO,
  cea77c7a: BUTTON_SCENARIO,
  b54208af: BUTTON_SCENARIO,
  c38ffcb8: BUTTON_SCENARIO,
  '26065c05': BUTTON_SCENARIO,
  '9987ba76': BUTTON_SCENARIO,
  '2edfb97a': withReassignment(BUTTON_SCENARIO),
} as const;
export type Release = keyof typeof SCENARIOS;
export const RELEASES = Object.keys(SCENARIOS) as readonly Release[];
/** `first` and its successors. */
export const releasesSince = (first: Release): readonly Release[] =>
  RELEASES.slice(RELEASES.indexOf(first));

/** The oldest and the newest of `releases`, or all of them with `--full`. */
export function sampleOf(releases: readonly Release[]): readonly Release[] {
  if (isFullRun(process.env)) return releases;
  return releases.filter((_, index) => index === 0 || index === releases.length - 1);
}

/** The commit with which mixed clusters and rollback are promised and tested. */
export const PREVIOUS_RELEASE: Release = '2edfb97a';
export type Backend = 'sqlite' | 'postgres';

export const EXTERNAL_URL = 'https://alerts.example.org';
/** Signs the URLs in the fixtures, so it must not change. */
const LINK_KEY = '0123456789abcdef'.repeat(4);

export interface Fixture {
  /** What the release reported before it was killed. */
  readonly snapshot: Snapshot;
  /** Base64, by name. */
  readonly files: Readonly<Record<string, string>>;
  /** The server's time at that moment. Absent if the fixture is valid at any date. */
  readonly killedAtMs?: number;
  /** The paths of the signed URLs that the release handed out. */
  readonly paths?: Readonly<Record<'link' | 'answer' | 'check' | 'calendar', string>>;
  /** The status URL of a call whose outcome has not been reported. */
  readonly statusPath?: string;
  /** The token of an ntfy button that has not been pressed. */
  readonly buttonToken?: string;
  /** The events that it served at `paths.calendar`. */
  readonly events?: readonly string[];
  /** The output of `tocsin replay record`. */
  readonly recording?: string;
}

export function fixtureFile(release: string, backend: Backend): string {
  return join(import.meta.dirname, `../fixtures/${release}-${backend}.json.br`);
}

/** Unpacks a fixture's files into `directory`. */
export function unpack(release: Release, backend: Backend, directory: string): Fixture {
  const packed = readFileSync(fixtureFile(release, backend));
  const fixture = JSON.parse(brotliDecompressSync(packed).toString()) as Fixture;
  mkdirSync(directory, { recursive: true });
  for (const [file, content] of Object.entries(fixture.files))
    writeFileSync(join(directory, file), content, 'base64');
  const snapshot = {
    // This release has neither overrides nor updates of acknowledgements.
    ...(release === 'ac3e5e2' && { overrides: ['[[]]'], updates: ['[null]'] }),
    ...fixture.snapshot,
    escalations: (fixture.snapshot['escalations'] ?? []).map(withoutMilliseconds),
  };
  return { ...fixture, snapshot };
}

/** Writes the extensions file and the link key to `directory`. */
export function flagsOf(scenario: Scenario, sinkOrigin: string, directory: string): string[] {
  const file = join(directory, 'extensions.yml');
  writeFileSync(file, scenario.extensions(sinkOrigin));
  writeFileSync(join(directory, 'link.key'), LINK_KEY, { mode: 0o600 });
  return [
    `--config.extensions=${file}`,
    `--web.external-url=${EXTERNAL_URL}`,
    `--data.retention=${LONG}`,
    `--history.retention=${LONG}`,
  ];
}

/** The identity, period and title of each event in an iCalendar feed. */
export function eventsOf(feed: string): string[] {
  return feed.split('\r\n').filter((line) => /^(UID|DTSTART|DTEND|SUMMARY)\b/.test(line));
}
