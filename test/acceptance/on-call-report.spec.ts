import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { HOUR_MS } from '../../src/base/duration.ts';
import { runTestCli } from '../../src/cli/testing/run-cli.ts';
import type { OnCallReport } from '../../src/contract/on-call-report.ts';
import { clockAt } from '../support/clock-at.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, httpRequest } from '../support/http.ts';
import { expectReportOnNewReplica } from '../support/on-call-report.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

jest.setTimeout(300_000);

it('a new replica reports the hours and pages that another has recorded', () =>
  expectReportOnNewReplica([]));

describe('a server that was installed on March 10, and was then down until April 2', () => {
  const directory = mkdtempSync(join(tmpdir(), 'tocsin-report-'));
  const file = join(directory, 'extensions.yml');
  let server: Server;
  let atInstallation: OnCallReport;

  const url = (query: string): string => `${server.url}/api/ext/v1/on-call-report?${query}`;
  const reportOf = (query: string) => getJson(url(query)) as Promise<OnCallReport>;
  const csvOf = async (query: string): Promise<string[]> =>
    (await httpRequest(url(`${query}&format=csv`))).text.split('\r\n');

  async function start(at: string): Promise<void> {
    server = await startServer({
      program: tocsinProgram(),
      config: 'route: { receiver: r }\nreceivers: [{ name: r }, { name: 王芳 }, { name: =1+1 }]',
      flags: [`--config.extensions=${file}`, '--history.retention=120h'],
      storage: join(directory, 'data'),
      env: clockAt(Date.parse(at)),
    });
    await eventually(async () => (await httpRequest(url(''))).status === 200, 'a report', 60_000);
  }

  beforeAll(async () => {
    const schedules = Object.entries({ db: '王芳', ops: '=1+1', web: '王芳' }).map(
      ([name, member]) =>
        `{ name: ${name}, location: Europe/Berlin, rotations: [{ start: '2020-01-06T09:00', members: ['${member}'] }] }`,
    );
    writeFileSync(file, `schedules: [${schedules.join()}]`);
    await start('2026-03-10T12:00:00Z');
    atInstallation = await reportOf('to=2026-03-10T11:00:00Z');
    await server.stop();
    await start('2026-04-02T12:00:00Z');
  });
  afterAll(async () => {
    await server.stop();
    rmSync(directory, { recursive: true });
  });

  it('counts no hours before the installation', () => {
    expect(atInstallation.rows).toEqual([]);
    expect(atInstallation.unknown).toEqual([{ from: atInstallation.from, to: atInstallation.to }]);
  });

  it('reports the downtime that it cannot compute, even after the start of the record', async () => {
    const { unknownUntil = '' } = await reportOf('month=2026-03');
    const { unknown } = await reportOf(`from=${unknownUntil}`);
    expect(unknown.map(({ from, to }) => [from.slice(0, 13), to.slice(0, 13)])).toEqual([
      ['2026-03-10T12', '2026-03-28T12'],
    ]);
  });

  it("accounts for every hour of last month, and adds up each person's schedules", async () => {
    const { from, to, rows, totals } = await reportOf('month=last&timeZone=Europe/Berlin');
    expect([from, to]).toEqual(['2026-02-28T23:00:00.000Z', '2026-03-31T22:00:00.000Z']);
    expect(rows.map((row) => (row.onCallMs + row.unknownMs) / HOUR_MS)).toEqual([743, 743, 743]);
    const [, db, web] = rows;
    expect(totals[1]).toMatchObject({
      person: '王芳',
      onCallMs: (db?.onCallMs ?? NaN) + (web?.onCallMs ?? NaN),
      unknownMs: db?.unknownMs,
    });
  });

  it('appends the totals and the period to the CSV, with names that a spreadsheet shows as text', async () => {
    const period = '"2026-03-29 00:00:00","2026-03-31 00:00:00","Europe/Berlin"';
    expect(
      await csvOf('from=2026-03-28T23:00:00Z&to=2026-03-30T22:00:00Z&timeZone=Europe/Berlin'),
    ).toEqual([
      '\ufeffperson,schedule,on_call_working_hours,on_call_night_hours,on_call_weekend_hours,' +
        'backup_working_hours,backup_night_hours,backup_weekend_hours,computed_hours,pages,' +
        'unknown_hours,total_on_call_hours,total_backup_hours,from,to,time_zone',
      `"'=1+1","ops",9,15,23,0,0,0,47,0,0,47,0,${period}`,
      `"王芳","db",9,15,23,0,0,0,47,0,0,94,0,${period}`,
      `"王芳","web",9,15,23,0,0,0,47,0,0,"","",${period}`,
      '',
    ]);
  });

  it.each([
    [
      'starts before the record',
      'from=2026-03-09T00:00:00Z&to=2026-03-11T00:00:00Z',
      /^"'=1\+1","ops",.*,0,4[78](\.\d+)?,[\d.]+,0,"2026-03-09/,
    ],
    ['has no record', 'month=2025-11', /^"","",(0,){8}720,"","","2025-11-01 00:00:00","2025-12-01/],
  ])('has the unknown hours in the CSV of a period that %s', async (_, query, expected) => {
    expect((await csvOf(query))[1]).toMatch(expected);
  });

  it('prints the same with the command', async () => {
    const run = (...flags: string[]) =>
      runTestCli(
        [
          'on-call',
          'report',
          `--url=${server.url}`,
          '--month=last',
          '--time-zone=Asia/Shanghai',
          ...flags,
        ],
        { fetch },
      );
    const { out, err } = await run();
    expect(out).toMatch(/Pages +Unknown/);
    expect(out).toMatch(/王芳 +\(total\) +15\d/);
    expect(err.match(/has no record/g)).toHaveLength(2);
    const csv = await csvOf('month=2026-03&timeZone=Asia/Shanghai');
    expect((await run('--format=csv')).out.split('\r\n')).toEqual(csv);
  });

  it.each([
    ['month=2026-13', 'expected a month such as'],
    ['month=2026-05', 'expected a month that has started'],
    ['month=last&to=2026-04-01T00:00:00Z', 'expected either a month'],
    ['month=last&timeZone=Berlin', 'expected an IANA time zone'],
  ])('rejects %s', async (query, message) => {
    const { status, text } = await httpRequest(url(query));
    expect([status, text]).toEqual([400, expect.stringContaining(message)]);
  });
});
