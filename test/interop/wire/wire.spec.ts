// Sends the same alerts through Alertmanager and Tocsin, and compares what mail servers and webhooks receive.
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { programOf } from '../replica.ts';
import { CASES, type WireCase } from './cases.ts';
import { DIFFERENCES, type Subject } from './differences.ts';
import { type Endpoint, record, startEndpoint } from './recorder.ts';
import type { Transcript } from './transcript.ts';
import { versionOf } from './version.ts';

const alertmanager = programOf('alertmanager');
const { version, isOlder } = versionOf(alertmanager);
const cases = CASES.filter(({ needsCurrentVersion }) => !(isOlder && needsCurrentVersion));

type Expected = Readonly<Record<string, unknown>>;

/** The differences that many cases have: from Alertmanager's transcript, the fields that Tocsin sends instead. */
const COMMON: Partial<Record<Subject, (theirs: Transcript) => Expected | false>> = {
  'SMTP envelope': ({ 'MAIL FROM': from = '', 'RCPT TO': to = '' }) => {
    const utf8 = /[^\0-\x7f].*@/.test(from + to) ? ' SMTPUTF8' : '';
    const pattern = from.replace(/ (BODY=8BITMIME) SMTPUTF8$/, `${utf8} $1`);
    return (
      from.endsWith('SMTPUTF8') && { 'MAIL FROM': expect.stringMatching(`^${pattern} SIZE=\\d+$`) }
    );
  },
  '`Message-Id`': ({ 'Message-Id': id = '' }) =>
    /^<\d+\.\d+@/.test(id) && {
      'Message-Id': expect.stringMatching(/^<[0-9a-f]{32}@example\.org>$/),
    },
  '`User-Agent`': (theirs) => {
    const name = spelling(theirs, 'User-Agent');
    return (
      name in theirs && {
        [name]: expect.stringMatching(/^Alertmanager\/0\.35\.1 \(Tocsin\/\S+\)$/),
      }
    );
  },
  '`Idempotency-Key`': (theirs) =>
    theirs['body']?.startsWith('{') === true && {
      [spelling(theirs, 'Idempotency-Key')]: expect.stringMatching(/^[0-9a-f]{32}$/),
    },
  'Omitted HTTP headers': (theirs) => {
    const isToken = theirs['request']?.startsWith('POST /token ') === true;
    const name = spelling(theirs, isToken ? 'Accept-Encoding' : 'Referer');
    return name in theirs && { [name]: undefined };
  },
};

/** HTTP/2 and the test proxy have lower-case header names. */
function spelling(transcript: Transcript, name: string): string {
  return 'Host' in transcript ? name : name.toLowerCase();
}

function expectedOf(theirs: Transcript, { difference }: WireCase): Expected {
  const common = Object.values(COMMON).map((differ) => differ(theirs));
  return Object.assign({}, theirs, ...common, difference?.[1]) as Expected;
}

/** Removes the payload fields that an older Alertmanager lacks. */
function downgraded(ours: Transcript): Transcript {
  const { body = '' } = ours;
  const older = body.replace(/"notification_reason":"[^"]*",|"routeLabels":\{\},/g, '');
  if (older === body) return ours;
  const name = spelling(ours, 'Content-Length');
  return {
    ...ours,
    body: older,
    [name]: String(Number(ours[name]) - (body.length - older.length)),
  };
}

describe(`compared with Alertmanager ${version}`, () => {
  let theirs: readonly (readonly Transcript[])[];
  let ours: typeof theirs;

  beforeAll(async () => {
    await using cleanup = new AsyncDisposableStack();
    const endpoints: Endpoint[] = [];
    for (const each of cases) endpoints.push(cleanup.use(await startEndpoint(each)));
    theirs = await record(alertmanager, endpoints);
    ours = await record(programOf('tocsin'), endpoints);
  }, 120_000);

  it.each(cases.map((each, index) => ({ each, index, ...each })))(
    '$kind: $title',
    ({ each, index }) => {
      const [reference = [], actual = []] = [theirs[index], ours[index]];
      expect(reference.length).toBeGreaterThanOrEqual(2);
      expect(isOlder ? actual.map(downgraded) : actual).toEqual(
        reference.map((transcript) => expectedOf(transcript, each)),
      );
      // A difference that has disappeared must leave the list.
      for (const [field, value] of Object.entries(each.difference?.[1] ?? {}))
        if (typeof value !== 'object') expect(reference[0]?.[field]).not.toBe(value);
    },
  );

  it('every listed difference occurs', () => {
    const common = Object.entries(COMMON).filter(([, differ]) => theirs.flat().some(differ));
    const seen = [
      ...common,
      ...cases.flatMap(({ difference }) => (difference ? [difference] : [])),
    ];
    expect(new Set(seen.map(([subject]) => subject))).toEqual(new Set(Object.keys(DIFFERENCES)));
  });
});

it('the manual lists exactly the accepted differences', () => {
  const manual = readFileSync(
    new URL('../../../docs/internals/alertmanager-differences.md', import.meta.url),
    'utf8',
  );
  const section = /^## Email and webhooks on the wire$([^]*?)^## /m.exec(manual)?.[1] ?? '';
  const rows = [...section.matchAll(/^\| (.*?) \| (.*) \|$/gm)].map((row) => row.slice(1));
  expect(rows.slice(2)).toEqual(Object.entries(DIFFERENCES));
});
