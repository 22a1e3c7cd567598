import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { ShiftsResponse } from '../contract/schedules.ts';
import { type CliResult, runTestCli } from './testing/run-cli.ts';
import { localTime } from './times.ts';

const FILES = {
  'main.yml': `route: { receiver: db }
receivers: [{ name: db, webhook_configs: [{ url: 'http://localhost/' }] }]
`,
  'teams/common.yml': `people: [{ name: ann }, { name: ben }]
contact_methods: [{ name: push, webhook_configs: [{ url: 'http://localhost/\${person.name}' }] }]
`,
  'teams/db.yml': `schedules:
  - { name: db, location: UTC, rotations: [{ start: '2020-01-06T09:00', every: 2w, members: [ann, ben] }] }
receivers:
  - { name: db, escalation: { schedule: db, steps: [{ by: push }, { after: 5m, by: push, to: backup }] } }
`,
};
const on = (day: string): string => localTime(`2020-${day}T09:00:00Z`);

let directory: string;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-on-call-'));
  await mkdir(join(directory, 'teams'));
  for (const [name, text] of Object.entries(FILES)) await writeFile(join(directory, name), text);
});

afterAll(() => rm(directory, { recursive: true }));

function show(...args: string[]): Promise<CliResult> {
  const files = [`--config.file=${directory}/main.yml`, `--config.extensions=${directory}/teams`];
  return runTestCli(['on-call', 'show', ...args, ...files, '--at=2020-01-13T09:00:00Z']);
}

describe('tocsin on-call show --config.extensions', () => {
  it('lists four weeks of shifts without a server, and states that overrides are missing', async () => {
    expect((await show('db')).out).toBe(`From the configuration files, without overrides:
${on('01-13')}  ${on('01-20')}  ann, backup ben
${on('01-20')}  ${on('02-03')}  ben, backup ann
${on('02-03')}  ${on('02-17')}  ann, backup ben
`);
  });

  it('lists who is on call in every schedule', async () => {
    expect((await show()).out).toContain(`db: ann until ${on('01-20')}, backup ben\n`);
  });

  it('prints only JSON with --json', async () => {
    const { shifts } = JSON.parse((await show('db', '--json')).out) as ShiftsResponse;
    expect(shifts.map(({ member }) => member)).toEqual(['ann', 'ben', 'ann']);
  });

  it('rejects an unknown schedule', async () => {
    expect(await show('web')).toMatchObject({
      code: 1,
      err: expect.stringContaining('schedule "web" not found in'),
    });
  });

  it('does not query a server if only the main file is given', async () => {
    expect(await runTestCli(['on-call', '--config.file=main.yml'])).toMatchObject({
      code: 2,
      err: expect.stringContaining('--config.file requires --config.extensions'),
    });
  });
});
