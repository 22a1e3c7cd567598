import {
  chmod,
  lstat,
  mkdir,
  mkdtemp,
  readFile,
  rm,
  stat,
  symlink,
  writeFile,
} from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type CliResult, runTestCli } from '../../cli/testing/run-cli.ts';

const MAIN = `route: { receiver: ops }
receivers: [{ name: ops, webhook_configs: [{ url: 'http://localhost/' }] }]
`;
const ROTATION = "{ start: '2020-01-06T09:00', every: 1w, members: [ann, ben, 王芳] }";
const EXTENSIONS = `people: [{ name: ann }, { name: ben }, { name: 王芳 }, { name: eve }]
contact_methods: [{ name: push, webhook_configs: [{ url: 'http://localhost/\${person.name}' }] }]
schedules:
  - name: ops
    location: Asia/Shanghai
    rotations:
      - ${ROTATION}
receivers: [{ name: ops, escalation: { schedule: ops, steps: [{ by: push }] } }]
`;
/** A handover that stays in the future. In the schedule's time zone, it is the first one at or after this time. */
const FROM = '--from=2200-01-06T09:00';

let directory: string;
let file: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-membership-'));
  file = join(directory, 'extensions.yml');
  await writeFile(join(directory, 'main.yml'), MAIN);
  await writeFile(file, EXTENSIONS);
});

afterEach(() => rm(directory, { recursive: true }));

/** `unacknowledged` is the page of unacknowledged alerts. The other fields are the response to any request. */
async function run(
  command: string,
  response?: Record<string, unknown> & { unacknowledged?: object[] },
): Promise<CliResult & { urls: string[] }> {
  const urls: string[] = [];
  const files = [`--config.file=${join(directory, 'main.yml')}`, `--config.extensions=${file}`];
  const url = response === undefined ? '--url=' : '--url=http://localhost:9093';
  const result = await runTestCli(['on-call', ...command.split(' '), FROM, url, ...files], {
    fetch: async (input) => {
      const { url: requested } = new Request(input);
      urls.push(requested);
      const page = response?.unacknowledged ?? [];
      return Response.json(requested.includes('acknowledged=false') ? { page } : response);
    },
  });
  return { ...result, urls, out: result.out.replaceAll(file, 'FILE') };
}

describe('tocsin on-call join', () => {
  it.each([
    ['Thai', 'สมศักดิ์', 5],
    ['a combining mark', 'Zoe\u0308', 3],
  ])('aligns a name with %s by its width on a terminal', async (_script, name, columns) => {
    await writeFile(file, EXTENSIONS.replaceAll('王芳', name));
    const padding = ' '.repeat('Before  '.length - columns);
    expect((await run('join ops eve')).out).toContain(`09:00  ${name}${padding}eve`);
  });

  it('prints the shifts and the diff, and changes nothing without --write', async () => {
    expect((await run('join ops eve')).out)
      .toBe(`eve joins ops on Mon 2200-01-06 09:00 (Asia/Shanghai).

Shifts, without overrides:
  From                  Before  After
  Mon 2199-12-30 09:00  ben     ben
  Mon 2200-01-06 09:00  王芳    王芳
  Mon 2200-01-13 09:00  ann     ann
  Mon 2200-01-20 09:00  ben     ben
  Mon 2200-01-27 09:00  王芳    eve    changed
  Mon 2200-02-03 09:00  ann     王芳   changed

--- FILE
+++ FILE
@@ -6,3 +6,4 @@
     rotations:
-      - { start: '2020-01-06T09:00', every: 1w, members: [ann, ben, 王芳] }
+      - { start: '2020-01-06T09:00', end: '2200-01-06T09:00', every: 1w, members: [ann, ben, 王芳] }
+      - { start: '2200-01-06T09:00', every: 1w, members: [王芳, ann, ben, eve] }
 receivers: [{ name: ops, escalation: { schedule: ops, steps: [{ by: push }] } }]

To check overrides and swaps, add --url.

Preview only: FILE is unchanged. To save the change, add --write.
`);
    expect(await readFile(file, 'utf8')).toBe(EXTENSIONS);
  });

  it.each([
    ['UTF-8 with a byte order mark', (text: string) => Buffer.from(`\ufeff${text}`)],
    ['UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ])('writes %s through a symlink, and keeps the file mode', async (_title, encode) => {
    await run('join ops eve --write');
    const expected = await readFile(file, 'utf8');
    expect(expected).toContain('eve] }');
    const target = join(directory, 'target.yml');
    await writeFile(target, encode(EXTENSIONS), { mode: 0o640 });
    await rm(file);
    await symlink(target, file);
    expect((await run('join ops eve --write')).out).toContain('Saved FILE. Reload Tocsin before');
    expect(await readFile(target)).toEqual(encode(expected));
    expect([(await lstat(file)).isSymbolicLink(), (await stat(target)).mode & 0o777]).toEqual([
      true,
      0o640,
    ]);
  });

  it('edits only the file of a directory that has the schedule', async () => {
    await run('join ops eve --write');
    const expected = await readFile(file, 'utf8');
    const other = `schedules: [{ name: db, location: UTC, rotations: [{ start: '2020-01-06T09:00', members: [ann] }] }]\n`;
    file = join(directory, 'teams');
    await mkdir(file);
    await writeFile(join(file, 'db.yml'), other);
    await writeFile(join(file, 'ops.yml'), EXTENSIONS);
    expect((await run('join ops eve --write')).out).toContain('Saved FILE/ops.yml.');
    expect(await readFile(join(file, 'ops.yml'), 'utf8')).toBe(expected);
    expect(await readFile(join(file, 'db.yml'), 'utf8')).toBe(other);
  });

  it('lists the rotations that it skips', async () => {
    const others = [
      "{ start: '2020-01-01T09:00', members: [ann] }",
      "{ start: '2200-02-01T09:00', end: '2200-02-08T09:00', every: 1d, members: [ann, ben] }",
    ];
    await writeFile(file, EXTENSIONS.replace(ROTATION, [ROTATION, ...others].join('\n      - ')));
    expect((await run('join ops eve')).out.split('\n').slice(1, 4)).toEqual([
      'eve does not join the default rotation of ann, which has no handovers.',
      'eve does not join the default rotation of ann, ben, which ends on Sat 2200-02-08 09:00.',
      '',
    ]);
  });

  it('does not write a read-only file', async () => {
    await chmod(file, 0o444);
    expect(await run('join ops eve --write')).toMatchObject({
      code: 1,
      err: expect.stringContaining('it is read-only'),
    });
    expect(await readFile(file, 'utf8')).toBe(EXTENSIONS);
  });

  it('does not write a result that would not load', async () => {
    const text = EXTENSIONS.replace(
      ROTATION,
      [
        ...Array<string>(99).fill(ROTATION.replace('every', "end: '2021-01-01T00:00', every")),
        ROTATION,
      ].join('\n      - '),
    );
    await writeFile(file, text);
    expect((await run('join ops eve --write')).err).toMatch(/would not load:\n.*expected 1 to 100/);
    expect(await readFile(file, 'utf8')).toBe(text);
  });

  it.each([
    ['join opps eve', 'unknown schedule "opps": expected one of ops'],
    [
      'join ops evee',
      'unknown person "evee": add them to people in the extensions file first, or did you mean "eve"?',
    ],
    ['leave ops eve', '"eve" is in no rotation of schedule "ops": expected one of ann, ben, 王芳'],
  ])('rejects %s', async (command, message) => {
    expect(await run(command)).toMatchObject({
      code: 1,
      out: '',
      err: `tocsin: error: ${message}\n`,
    });
  });
});

describe('tocsin on-call join --replaces', () => {
  it("gives the newcomer the leaver's turns, and reports when the leaver can be deleted", async () => {
    const { out } = await run('join ops eve --replaces=ann --write');
    expect(out).toContain(`eve replaces ann in ops on Mon 2200-01-06 09:00 (Asia/Shanghai).

Shifts, without overrides:
  From                  Before  After
  Mon 2199-12-30 09:00  ben     ben
  Mon 2200-01-06 09:00  王芳    王芳
  Mon 2200-01-13 09:00  ann     eve    changed
  Mon 2200-01-20 09:00  ben     ben
  Mon 2200-01-27 09:00  王芳    王芳
`);
    expect(out).toContain('You can delete ann from people after Mon 2200-01-06 09:00');
    expect(await readFile(file, 'utf8')).toContain('members: [王芳, eve, ben] }');
    expect((await run('join ops eve --replaces=ann')).out).toContain(
      'No change: ann already leaves ops on Mon 2200-01-06 09:00',
    );
  });

  it('hands a rotation without handovers over at the given time', async () => {
    const only = "{ start: '2020-01-01T00:00', members: [ann] }";
    await writeFile(file, EXTENSIONS.replace(ROTATION, only));
    await run('join ops eve --replaces=ann --write');
    expect(await readFile(file, 'utf8')).toContain(`end: '2200-01-06T09:00', members: [ann] }
      - { start: '2200-01-06T09:00', members: [eve] }`);
  });

  it.each([
    ['eve --replaces=fay', '"fay" is in no rotation of schedule "ops"'],
    ['ben --replaces=ann', '"ben" is already a member of rotations[0]'],
  ])('rejects %s', async (args, message) => {
    expect(await run(`join ops ${args}`)).toMatchObject({
      code: 1,
      err: expect.stringContaining(message),
    });
  });
});

describe('tocsin on-call leave', () => {
  const week = (day: number): object => ({
    schedule: 'ops',
    startsAt: new Date(Date.UTC(2200, 0, day, 1)).toISOString(),
    endsAt: new Date(Date.UTC(2200, 0, day + 7, 1)).toISOString(),
  });
  const acknowledgement = (id: string, by: string): object => ({
    id,
    by,
    at: '2199-12-31T00:00:00Z',
    firing: 1,
    page: [{ labels: { alertname: id, instance: 'db-1' } }],
  });
  const SERVER = {
    schedules: [
      {
        name: 'ops',
        members: ['ann', '王芳'],
        overrides: [
          {
            schedule: 'ops',
            id: 'early',
            member: 'ben',
            startsAt: '2199-01-01T00:00:00Z',
            endsAt: '2199-01-02T00:00:00Z',
          },
          { id: 'cover', member: 'ben', ...week(13) },
          { id: 's.1', swap: 's', member: '王芳', replaces: 'ann', ...week(13) },
          { id: 's.2', swap: 's', member: 'ann', replaces: '王芳', ...week(27) },
        ],
      },
    ],
    acknowledgements: [
      acknowledgement('Owned', 'ben (call)'),
      acknowledgement('Paged', 'ann'),
      acknowledgement('Other', 'ann'),
    ],
    page: [{ alerts: [{ acknowledged: { id: 'Paged' } }] }],
  };

  const withOverrides = (...overrides: object[]): Record<string, unknown> => ({
    ...SERVER,
    schedules: [{ name: 'ops', members: ['ann', '王芳'], overrides }],
  });
  const IDLE = { ...withOverrides(), acknowledgements: [] };
  const STALE = { ...IDLE, schedules: [{ name: 'ops', members: ['ann', 'ben'], overrides: [] }] };
  const writeWithoutBen = (): Promise<void> =>
    writeFile(
      file,
      EXTENSIONS.replace(
        ROTATION,
        `${ROTATION.replace('every', "end: '2021-01-04T09:00', every")}
      - { start: '2021-01-04T09:00', every: 1w, members: [ann, 王芳] }`,
      ),
    );

  it("lists who is on call during the affected overrides, and the leaver's incidents", async () => {
    const { out } = await run('leave ops ben', SERVER);
    expect(out.slice(out.indexOf('Affected')))
      .toBe(`Affected or outdated overrides, and who is on call with the new rotations:
  Override cover
    ben from Mon 2200-01-13 09:00 until Mon 2200-01-20 09:00
      (ignored: not a member)
      From                  Until                 On call  If canceled
      Mon 2200-01-13 09:00  Mon 2200-01-27 09:00  王芳     王芳
    To cancel it: tocsin on-call cancel ops cover
  Swap s
    王芳 replaces ann from Mon 2200-01-13 09:00 until Mon 2200-01-20 09:00
      From                  Until                 On call  If canceled
      Mon 2200-01-13 09:00  Mon 2200-01-20 09:00  王芳     ann
    ann replaces 王芳 from Mon 2200-01-27 09:00 until Mon 2200-02-03 09:00
      (the swapped shift has moved, but the swap can still change the backup or who is on call; cancel it)
      From                  Until                 On call  If canceled
      Mon 2200-01-27 09:00  Mon 2200-02-03 09:00  ann      ann
    To cancel it: tocsin on-call cancel ops s

Open incidents that ben owns, was paged for, or is on duty for:
  Owned instance="db-1"
    acknowledged Tue 2199-12-31 08:00, owner ben (call)
  Paged instance="db-1"
    acknowledged Tue 2199-12-31 08:00, owner ann
  An incident that has paged ben stays listed until it resolves, even after a takeover.

You can delete ben from people after Mon 2200-01-06 09:00, once their incidents have resolved. Run this command again to check.
Otherwise, they get no resolved notification.

Preview only: FILE is unchanged. To save the change, add --write.
`);
  });

  it('shows that a swap with the leaver still replaces the other member, also when repeated', async () => {
    const server = withOverrides(
      { id: 's.1', swap: 's', member: 'ben', replaces: 'ann', ...week(13) },
      { id: 's.2', swap: 's', member: 'ann', replaces: 'ben', ...week(20) },
    );
    for (const { out } of [
      await run('leave ops ben --write', server),
      await run('leave ops ben', server),
    ]) {
      expect(out).toMatch(/Mon 2200-01-13 09:00 +Mon 2200-01-20 09:00 +王芳 +ann/);
      expect(out).toContain('(the swapped shift has moved');
    }
  });

  it('shows who takes over the cover of an absence, and does not suggest canceling it', async () => {
    const absence = { id: 'a', absence: true, comment: 'on holiday' };
    const server = withOverrides({ ...absence, member: 'ben', replaces: 'ann', ...week(13) });
    const { out } = await run('leave ops ben', server);
    expect(out.slice(out.indexOf('  Absence'), out.indexOf('\nOpen'))).toBe(`  Absence a
    ben replaces ann from Mon 2200-01-13 09:00 until Mon 2200-01-20 09:00
      (ben is no longer a member, so the next available member replaces ann)
      From                  Until                 On call
      Mon 2200-01-13 09:00  Mon 2200-01-27 09:00  王芳
    To choose another replacement for ann: tocsin on-call override ops MEMBER --replaces=ann --from=2200-01-13T01:00:00.000Z --to=2200-01-20T01:00:00.000Z --id=a --comment='on holiday'
`);
  });

  it('applies overlapping overrides in the order of their creation', async () => {
    const server = withOverrides(
      { id: 'old', member: 'ann', ...week(20), createdAt: '2020-01-02T00:00:00Z' },
      { id: 'new', member: '王芳', ...week(19), createdAt: '2020-01-03T00:00:00Z' },
    );
    expect((await run('leave ops ben', server)).out).toMatch(
      /Mon 2200-01-20 09:00 +Sun 2200-01-26 09:00 +王芳 +王芳/,
    );
  });

  it('allows the deletion only after the last shift, and without open incidents', async () => {
    expect((await run('leave ops ben', IDLE)).out).toContain(
      'delete ben from people after Mon 2200',
    );
    await writeWithoutBen();
    const { out } = await run('leave ops ben', SERVER);
    expect(out).toContain('Open incidents that ben owns or was paged for:');
    expect(out).toContain('once their incidents have resolved');
    const unacknowledged = [{ alerts: [{ labels: { alertname: 'Disk' } }], counts: { total: 2 } }];
    expect((await run('leave ops ben', { ...IDLE, unacknowledged })).out).toMatch(
      /Disk and 1 more alert\n +not acknowledged\n.*once their incidents have resolved/s,
    );
  });

  it('waits for the next flush of the routes that page, before it allows the deletion', async () => {
    const routes = '[{ group_interval: 10m }, { receiver: digest, group_interval: 1h }]';
    await writeFile(
      join(directory, 'main.yml'),
      MAIN.replace('ops }', `ops, routes: ${routes} }`).replace(
        '[{ name',
        '[{ name: digest }, { name',
      ),
    );
    await writeWithoutBen();
    expect((await run('leave ops ben', IDLE)).out).toContain(
      'Wait 10m (group_interval), in case a resolved notification is pending. Then you can delete ben from people.',
    );
  });

  it('asks for a reload instead of allowing the deletion while the server has the old file', async () => {
    await writeWithoutBen();
    const { out } = await run('leave ops ben', STALE);
    expect(out.slice(out.indexOf('The server'))).toBe(
      'The server has not loaded this file: there, ben remains a member of ops.\nReload Tocsin, and run this command again.\n',
    );
  });

  it('notices a missing reload before the handover', async () => {
    expect((await run('leave ops ben --write', STALE)).out).not.toContain('has not loaded');
    const { out, urls } = await run('leave ops ben', STALE);
    expect(urls[0]).toContain('at=2200-01-06T01:00');
    expect(out).toContain('The server has not loaded this file');
  });

  it('names the other uses of the person', async () => {
    const text = EXTENSIONS.replace(
      '{ by: push }',
      '{ by: push }, { after: 5m, by: push, to: ben }',
    );
    await writeFile(file, text.replace('    rotations', '    substitutes: [ben]\n    rotations'));
    expect((await run('leave ops ben')).out).toContain(
      'Do not delete ben from people: ben is still a substitute of ops and named in an escalation step of ops.',
    );
  });
});
