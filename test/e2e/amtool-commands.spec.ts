import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { runTestCli } from '../../src/cli/testing/run-cli.ts';
import { getJson } from '../support/http.ts';
import { describeWithProgram } from '../support/prerequisites.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { amtoolProgram } from './amtool.ts';

jest.setTimeout(60_000);

const CONFIG = `
route:
  receiver: default
  group_wait: 1h
  routes:
    - { matchers: [team="db"], receiver: db, routes: [{ matchers: [env!~"dev|", b="c"] }] }
    - { matchers: [tier=~".+"], continue: true }
    - { matchers: [tier="1"], receiver: db }
receivers: [{ name: default }, { name: db }]
inhibit_rules: [{ source_matchers: [kind="cause"], target_matchers: [kind="effect"] }]
`;
const START = '--start=2020-01-02T03:04:05.678+02:00';
const END = '--end=2199-01-02T03:04:05Z';

type Client = (...args: string[]) => Promise<{ readonly code: number; readonly out: string }>;

describeWithProgram('tocsin and amtool against one server', 'amtool', amtoolProgram(), () => {
  let server: Server;
  let directory: string;
  const globalFlags = (): string[] => [`--alertmanager.url=${server.url}`, '--no-version-check'];
  const tocsin: Client = async (...args) => {
    const { code, out } = await runTestCli([...globalFlags(), ...args], { fetch });
    return { code, out };
  };
  const amtool: Client = (...args) =>
    new Promise((resolve) => {
      // Without HOME, amtool does not read the developer's configuration file.
      const options = { env: { PATH: process.env['PATH'] } };
      execFile('amtool', [...globalFlags(), ...args], options, (error, out) =>
        resolve({ code: Number(error?.code ?? 0), out }),
      );
    });

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'tocsin-amtool-'));
    server = await startServer({ program: tocsinProgram(), config: CONFIG });
    const alerts = [
      ['磁盘已满', 'team=db', 'mount=/var/数据', '--annotation=summary="/var 已满, 99 %"'],
      ['NodeDown', 'kind=cause', '--generator-url=http://prometheus.invalid/graph?g0.expr=up'],
      ['HighLatency', 'kind=effect'],
      ['alertname=Flaky', 'team=web'],
    ];
    for (const [index, args] of alerts.entries())
      await amtool('alert', 'add', ...args, `--start=2020-01-0${9 - index}T00:00:00Z`, END);
    await amtool(
      'silence',
      'add',
      'Flaky',
      'team!~"db|ops"',
      '-d',
      '3h',
      '-a',
      '张伟',
      '-c',
      '已知',
    );
    await amtool('silence', 'add', 'path=~"/a b/.*"', 'env!=dev', '-d', '2d', '-c', 'long');
    const { out } = await amtool('silence', 'add', 'Old', '-a', 'ops', '-c', 'done');
    await amtool('silence', 'expire', out.trim());
  });
  afterAll(async () => {
    rmSync(directory, { recursive: true });
    await server.stop();
  });

  // Each row has the number of lines, so that two empty results cannot pass as equal.
  it.each<[command: string, lines: number]>([
    ['alert', 3],
    ['alert query -o extended', 3],
    ['alert query -s', 2],
    ['alert query -sia -oextended', 5],
    ['alert query --inhibited --date.format=Jan_2,15:04', 2],
    ['alert query 磁盘已满', 2],
    ['alert team=~d.*', 2],
    ['alert 磁盘已满', 2],
    ['alert query --no-silenced', 3],
    ['alert query Load~high', 1],
    ['-v alert query', 3],
    ['silence Flaky', 2],
    ['silence query --no-expired', 3],
    ['alert query -r db', 2],
    ['alert query Nothing', 1],
    ['silence', 3],
    ['silence query --output=extended', 3],
    ['silence query Flaky', 2],
    ['silence query -q', 2],
    ['silence query --expired', 2],
    ['silence query --expired --within=1h', 2],
    ['silence query --within 3.5h', 2],
    ['silence query --created-by=张伟', 2],
  ])('print the same for %s', async (command, lines) => {
    const expected = await amtool(...command.split(' '));
    expect(expected.out.split('\n')).toHaveLength(lines + 1);
    expect(await tocsin(...command.split(' '))).toEqual(expected);
  });

  // amtool reads the file, because an older one cannot parse the server's configuration.
  it.each([
    'config routes',
    'config routes show',
    'config routes test other=1',
    'config routes test tier=1 --tree',
    'config routes test --tree team=db env=prod b=c',
    'config routes test --verify.receivers=default,db tier=1',
    'config routes test --verify.receivers=db tier=1',
  ])('print the same for %s, from a file and from the server', async (command) => {
    const file = join(directory, 'routes.yml');
    writeFileSync(file, CONFIG);
    const args = command.split(' ');
    const { code, out } = await amtool(...args, `--config.file=${file}`);
    // Older versions indent the tree with no-break spaces.
    const expected = { code, out: out.replaceAll('\u00a0', ' ') };
    expect(expected.out).toMatch(/default|db/);
    expect(await tocsin(...args, `--config.file=${file}`)).toEqual(expected);
    expect(await tocsin(...args)).toEqual(expected);
  });

  it('select the same alerts and silences, with the matchers in braces for tocsin', async () => {
    for (const query of [
      ['alert', 'query', '-sa'],
      ['silence', 'query'],
    ]) {
      const expected = await amtool(...query, 'alertname=Flaky');
      expect(expected.out).toContain('Flaky');
      expect(await tocsin(...query, '{alertname="Flaky"}')).toEqual(expected);
    }
  });

  it.each(['alert', 'silence'])('print the same JSON for %s query', async (noun) => {
    const [ours, theirs] = await Promise.all(
      [tocsin, amtool].map(async (run) => JSON.parse((await run(noun, '-o', 'json')).out) as []),
    );
    expect(theirs).toHaveLength(2);
    // An older amtool drops the fields that it does not know.
    expect(ours).toMatchObject(theirs ?? []);
  });

  it('create and expire the same silence', async () => {
    const args = [
      'Disk Full',
      'a=~"x|y"',
      'b!=z',
      'c!~\\d+',
      'd="说 \\"好\\""',
      '-ame',
      '--require-comment',
      '-c',
      'why',
    ];
    const silences = [];
    for (const run of [tocsin, amtool]) {
      const { out } = await run('silence', 'add', ...args, '--start=2198-12-31T00:00:00Z', '-d1d');
      const url = `${server.url}/api/v2/silence/${out.trim()}`;
      silences.push({ ...((await getJson(url)) as object), id: '', updatedAt: '' });
      expect(await run('silence', 'expire', out.trim())).toEqual({ code: 0, out: '' });
      expect(await getJson(url)).toMatchObject({ status: { state: 'expired' } });
    }
    expect(silences[0]).toEqual(silences[1]);
  });

  it.each([
    '-d 2d',
    '-c changed',
    '--start=2198-12-30T00:00:00Z -d 1h',
    '--end=2199-06-01T00:00:00Z -d 1h',
    '--start=2199-06-01T00:00:00Z',
  ])('update a silence alike with %s', async (flags) => {
    const results = [];
    for (const run of [tocsin, amtool]) {
      const added = await run('silence', 'add', 'A', '-ame', '-cx', '--start=2198-12-31T00:00:00Z');
      const id = added.out.trim();
      const { code, out } = await run('silence', 'update', id, ...flags.split(' '));
      const stored = (await getJson(`${server.url}/api/v2/silence/${id}`)) as object;
      results.push({ code, out: out.replace(id, ''), ...stored, id: '', updatedAt: '' });
    }
    expect(results[0]).toEqual(results[1]);
  });

  it.each([
    ['', 2],
    ['--force', 3],
  ])('import known, unknown and invalid silences alike with %j', async (force, count) => {
    for (const [name, run] of Object.entries({ tocsin, amtool })) {
      const matcher = `import=${name}${count}`;
      await run('silence', 'add', matcher, '-c', 'old');
      const [known] = JSON.parse((await run('silence', matcher, '-o', 'json')).out) as [object];
      const changed = { ...known, comment: 'new' };
      const unknown = { ...changed, id: '11111111-2222-3333-4444-555555555555' };
      const file = join(directory, 'silences.json');
      writeFileSync(file, JSON.stringify([{ ...unknown, matchers: [] }, changed, unknown]));
      const { code, out } = await run('silence', 'import', file, '-w1', ...(force ? [force] : []));
      expect([code, out.trim().split('\n').length]).toEqual([1, 2]);
      const listed = (await run('silence', 'query', matcher)).out.trim().split('\n').slice(1);
      expect(listed).toHaveLength(count);
      expect(listed.filter((line) => line.includes(' new'))).toHaveLength(2);
    }
  });

  it('create the same alert', async () => {
    const args = ['a=b c', '--annotation=runbook=http://x.invalid/?a=b', START, END];
    const alerts = [];
    for (const [name, run] of Object.entries({ tocsin, amtool })) {
      expect(await run('alert', 'add', 'New', `by=${name}`, ...args)).toEqual({ code: 0, out: '' });
      const { out } = await amtool('alert', 'query', `by=${name}`, '-o', 'extended');
      expect((await tocsin('alert', 'query', `by=${name}`, '-o', 'extended')).out).toBe(out);
      alerts.push(out.replace(name, ''));
    }
    expect(alerts[0]).toContain('a="b c" alertname="New"');
    expect(alerts[0]).toEqual(alerts[1]);
  });

  it.each([
    'silence add -c why',
    'silence add Foo',
    'silence add Foo -c why -d 0',
    'silence add Foo -c why --end=2001-01-01T00:00:00Z',
    'silence add Foo a=~( -c why',
    'silence update',
    'silence update 11111111-2222-3333-4444-555555555555 -c why',
    'silence import /nonexistent.json',
    'silence expire',
    'silence expire 11111111-2222-3333-4444-555555555555',
    'config routes test team',
    'config routes test team=~db',
    'config routes shw',
    'alert add Foo a!=b',
    'alert add Foo --start=soon',
    'alert query -o yaml',
  ])('both reject %s', async (command) => {
    for (const run of [tocsin, amtool]) {
      const { code, out } = await run(...command.split(' '));
      expect({ hasFailed: code !== 0, out }).toEqual({ hasFailed: true, out: '' });
    }
  });
});
