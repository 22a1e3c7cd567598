import { execFileSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import ICAL from 'ical.js';
import { renderFeed } from '../../src/on-call/responding/schedules/feed.ts';
import { DAY_MS, HOUR_MS } from '../../src/base/duration.ts';
import { finish } from '../../src/base/time-slices.ts';
import { UTC } from '../../src/go/zones/location.ts';
import { Zones } from '../../src/go/zones/zones.ts';
import { loadConfig } from '../../src/config/load.ts';
import type { FeedsResponse, ShiftsResponse } from '../../src/contract/schedules.ts';
import { Roster } from '../../src/on-call/schedules/roster.ts';
import { AccessFiles, type ApiCall, bearer, clientOf, keyOf } from '../support/access.ts';
import { freePort } from '../support/ports.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

jest.setTimeout(60_000);

const SCHEDULES = '/api/ext/v1/schedules';
/** Needs escaping, and folding between multibyte characters. */
const LONG_NAME = `O'Neil, a;b\\c\nEND:VEVENT ${'张伟🙂'.repeat(20)}`;
const MAIN = 'route: { receiver: ops }\nreceivers: [{ name: ops }]';
const EXTENSIONS = `
acknowledge: { link_key_file: link.key }
schedules:
  - name: ops
    calendar: true
    location: Europe/Berlin
    substitutes: [carol, dave]
    rotations: [{ start: '2020-01-06T09:00', every: 1w, members: [alice, ${JSON.stringify(LONG_NAME)}] }]
access:
  tokens: [{ name: admin, token_file: admin.key }]
  grants: [{ to: ['token:admin'], role: admin }]
`;
const PYTHON_PARSER = `
import icalendar, json, sys
calendar = icalendar.Calendar.from_ical(sys.stdin.buffer.read())
assert not any(component.errors for component in calendar.walk())
ms = lambda time: time.dt.timestamp() * 1000
print(json.dumps([
  dict(summary=e['SUMMARY'], startMs=ms(e['DTSTART']), endMs=ms(e['DTEND'])) for e in calendar.walk('VEVENT')
]))`;

interface ParsedEvent {
  readonly summary: string;
  readonly startMs: number;
  readonly endMs: number;
}

const files = new AccessFiles(EXTENSIONS);
let server: Server;
let admin: ApiCall;

beforeAll(async () => {
  const port = await freePort();
  const flags = [...files.flags, `--web.external-url=http://localhost:${port}/am`];
  server = await startServer({
    program: tocsinProgram(),
    config: MAIN,
    flags,
    port,
    prefix: '/am',
  });
  admin = clientOf(server.url, bearer('admin'));
});

afterAll(async () => {
  await server.stop();
  files.remove();
});

/** Also asserts that ical.js and Python's icalendar agree. */
function parse(text: string): readonly ParsedEvent[] {
  const events = ICAL.Component.fromString(text)
    .getAllSubcomponents('vevent')
    .map((component) => new ICAL.Event(component))
    .map(({ summary, startDate, endDate }) => ({
      summary,
      startMs: startDate.toUnixTime() * 1000,
      endMs: endDate.toUnixTime() * 1000,
    }));
  const output = execFileSync('/usr/bin/python3', ['-c', PYTHON_PARSER], { input: text });
  expect(JSON.parse(output.toString())).toEqual(events);
  expect(text.split('\r\n').filter((line) => Buffer.byteLength(line) > 75)).toEqual([]);
  return events;
}

async function shiftsBetween(fromMs: number, toMs: number): Promise<readonly ParsedEvent[]> {
  const query = `from=${new Date(fromMs).toISOString()}&to=${new Date(toMs).toISOString()}`;
  const { text } = await admin('GET', `${SCHEDULES}/ops/shifts?${query}`);
  return (JSON.parse(text) as ShiftsResponse).shifts.map(({ member = '', startsAt, endsAt }) => ({
    summary: `${member} on call for ops`,
    startMs: Date.parse(startsAt),
    endMs: Date.parse(endsAt),
  }));
}

/** The API serves at most 92 days, and no old shifts, so this compares twelve shifts from now. */
async function expectAgreesWithApi(events: readonly ParsedEvent[]): Promise<void> {
  const nowMs = Date.now();
  const upcoming = events
    .slice(0, 12)
    .map((each) => ({ ...each, startMs: Math.max(each.startMs, nowMs) }));
  expect(upcoming).toEqual(
    await shiftsBetween(upcoming[0]?.startMs ?? NaN, upcoming[11]?.endMs ?? NaN),
  );
}

async function urlOf(member?: string): Promise<string> {
  const { feeds } = JSON.parse(
    (await admin('GET', `${SCHEDULES}/ops/feeds`)).text,
  ) as FeedsResponse;
  return feeds.find((feed) => feed.member === member)?.url ?? '';
}

function rosterOf(text: string): Roster {
  const extensions = { text, file: 'extensions.yml' };
  const { config } = loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions });
  return new Roster(config, new Zones(() => UTC), { revision: 0, of: () => [] });
}

describe('a feed rendered at a fixed time', () => {
  const roster = rosterOf(EXTENSIONS);
  const render = (now: string): string =>
    [...roster.schedules.values()]
      .map((schedule) =>
        finish(renderFeed(roster, { schedule, member: undefined }, Date.parse(now))),
      )
      .join('');

  it.each([
    ['2087-03-19T12:00Z', 167],
    ['2087-10-15T12:00Z', 169],
  ])(
    'agrees with the shifts API across the daylight saving change after %s',
    async (now, hours) => {
      const events = parse(render(now));
      await expectAgreesWithApi(events);
      expect(events.slice(0, 3).map(({ startMs, endMs }) => (endMs - startMs) / HOUR_MS)).toEqual([
        168,
        hours,
        168,
      ]);
      expect(events.at(-1)?.endMs).toBeGreaterThanOrEqual(Date.parse(now) + 90 * DAY_MS);
    },
  );

  it('keeps the UID of a shift after it starts, and drops ended shifts', () => {
    const uids = (now: string): readonly string[] => render(now).match(/^UID:.*/gm) ?? [];
    const before = uids('2025-03-19T12:00Z');
    expect(new Set(before).size).toBe(14);
    // The last event ends with the feed's period, so its end moves.
    expect(uids('2025-03-26T12:00Z').slice(0, -2)).toEqual(before.slice(1, -1));
  });
});

describe('a feed URL with access control', () => {
  it('needs no credentials, unlike the list of URLs', async () => {
    const { status, headers } = await fetch(await urlOf(), { method: 'HEAD' });
    expect([status, headers.get('content-type')]).toEqual([200, 'text/calendar; charset=utf-8']);
    expect((await fetch(`${server.url}${SCHEDULES}/ops/feeds`)).status).toBe(401);
  });

  it("follows overrides, and lists only the member's shifts in a member's feed", async () => {
    const read = async (member?: string): Promise<readonly ParsedEvent[]> =>
      parse(await (await fetch(await urlOf(member))).text());
    expect(await read('carol')).toEqual([]);
    const startMs = (Math.floor(Date.now() / DAY_MS) + 10) * DAY_MS;
    const endMs = startMs + DAY_MS;
    await admin('PUT', `${SCHEDULES}/ops/overrides/cover`, {
      member: 'carol',
      startsAt: new Date(startMs),
      endsAt: new Date(endMs),
    });
    expect(await read('carol')).toEqual([{ summary: 'carol on call for ops', startMs, endMs }]);
    await expectAgreesWithApi(await read());
  });

  it('gives a shift a new UID when its end moves', async () => {
    const url = await urlOf('carol');
    const startMs = (Math.floor(Date.now() / DAY_MS) + 10) * DAY_MS;
    const uidsWith = async (days: number): Promise<unknown> => {
      const period = { startsAt: new Date(startMs), endsAt: new Date(startMs + days * DAY_MS) };
      await admin('PUT', `${SCHEDULES}/ops/overrides/cover`, { member: 'carol', ...period });
      return (await (await fetch(url)).text()).match(/^UID:.*/gm)?.join();
    };
    const uids = [await uidsWith(1), await uidsWith(2), await uidsWith(1)];
    expect(uids.map((uid) => uids.indexOf(uid))).toEqual([0, 1, 0]);
  });

  it('is rejected if it is altered', async () => {
    const url = await urlOf();
    for (const ending of ['00000000.ics', '.ics', 'éééééééé.ics'])
      expect((await fetch(url.slice(0, -12) + ending)).status).toBe(404);
  });

  it('is revoked with its member, its key, its revision or the calendar setting', async () => {
    const urls = [await urlOf(), await urlOf('dave')];
    const statusesWith = async (extensions: string, keys: readonly string[]): Promise<number[]> => {
      files.writeExtensions(extensions);
      files.write('link.key', keys.map(keyOf).join('\n'));
      expect((await admin('POST', '/-/reload')).status).toBe(200);
      return Promise.all(urls.map(async (url) => (await fetch(url)).status));
    };
    expect(await statusesWith(EXTENSIONS.replace(', dave', ''), ['link'])).toEqual([200, 404]);
    expect(await statusesWith(EXTENSIONS.replace('calendar: true', ''), ['link'])).toEqual([
      404, 404,
    ]);
    const revised = EXTENSIONS.replace('calendar: true', '$&\n    calendar_revision: 1');
    expect(await statusesWith(revised, ['link'])).toEqual([404, 404]);
    expect((await fetch(await urlOf())).status).toBe(200);
    expect(await statusesWith(EXTENSIONS, ['new'])).toEqual([404, 404]);
    expect(await statusesWith(EXTENSIONS, ['new', 'link'])).toEqual([200, 200]);
  });
});

it('rejects a calendar without a link key', () => {
  expect(() => rosterOf(EXTENSIONS.replace(/^acknowledge.*/m, ''))).toThrow(
    'calendar requires acknowledge.link_key_file',
  );
});
