// Follows docs/guides/many-teams.md, and runs the other commands that read the teams' files on its example.
import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type CliResult, runTestCli } from '../../cli/testing/run-cli.ts';
import { formatRecording } from '../replay/recording/recording-file.ts';
import { replay } from '../replay/compare/replay.ts';
import { runTestFile } from './run-test-file.ts';

const GUIDE = readFileSync('docs/guides/many-teams.md', 'utf8');
const FILES = '--config.file=alertmanager.yml --config.extensions=extensions.yml';
const CHECK = 'check-config --config.extensions=extensions.yml alertmanager.yml';

let root: string;

function write(name: string, text: string): void {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), text);
}

/** Runs a command line as if in the directory of the example. */
async function run(line: string): Promise<CliResult> {
  const args = line
    .split(' ')
    .map((arg) => arg.replace(/[\w./]+\.(?:yml|jsonl)$|(?<==)shared$/, (path) => join(root, path)));
  const { code, out, err } = await runTestCli(args, { runTestFile, replay });
  return { code, out: out.replaceAll(`${root}/`, ''), err: err.replaceAll(`${root}/`, '') };
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'tocsin-many-teams-'));
  for (const [, text = '', name = ''] of GUIDE.matchAll(/^```yaml\n(# (\S+)\n.*?)^```/gms))
    write(name, text);
});

afterEach(() => rmSync(root, { recursive: true }));

describe('the guide to many teams', () => {
  it('has commands that succeed', async () => {
    const lines = Array.from(
      GUIDE.matchAll(/^tocsin ((?:check|explain|test).*)$/gm),
      ([, line = '']) => line,
    );
    const results = [];
    for (const line of lines) results.push(await run(line));
    expect(results).toMatchObject([
      { code: 0, out: expect.stringContaining(' - 2 team files\n') },
      {
        code: 0,
        out: expect.stringContaining('db-pager (teams/db.yml): severity="critical": matched'),
      },
      { code: 0, out: expect.stringContaining('1 passed, 0 failed') },
    ]);
  });

  it("names the teams' files in the routing tree", async () => {
    expect((await run(`config routes show ${FILES}`)).out).toContain('file: teams/web.yml');
    const { out } = await run(`config routes test ${FILES} team=db category=security`);
    expect(out).toBe('db,security\n');
  });

  it('prints secrets only with --show-secrets', async () => {
    write(
      'teams/web.yml',
      "route: { receiver: web }\nreceivers: [{ name: web, webhook_configs: [{ url: 'http://s3cr3t/' }] }]",
    );
    const hidden = await run(`config print ${FILES}`);
    expect(hidden.out).toContain('url: <secret>');
    expect(hidden.err).toContain('--show-secrets');
    const shown = await run(`config print ${FILES} --show-secrets`);
    expect(shown).toMatchObject({ code: 0, out: expect.stringContaining('s3cr3t'), err: '' });
    write('merged.yml', shown.out);
    expect((await run('config routes test --config.file=merged.yml team=web')).out).toBe('web\n');
  });

  it('warns about a receiver that the printed file leaves empty', async () => {
    write(
      'teams/web.yml',
      "route: { receiver: web }\nreceivers: [{ name: web, http_configs: [{ url: 'http://web/' }] }]",
    );
    const { err } = await run(`config print ${FILES} --show-secrets`);
    expect(err).toMatch(
      /^warning: receiver "web" has no integration that Alertmanager supports.*\n$/,
    );
  });

  it("edits the team's file when a member leaves", async () => {
    const { code, out } = await run(`on-call leave db bob ${FILES} --write`);
    expect({ code, out }).toMatchObject({ code: 0, out: expect.stringContaining('teams/db.yml') });
    expect(readFileSync(join(root, 'teams/db.yml'), 'utf8')).toContain('members: [alice]');
  });

  it("replays a change of a team's file, and names that file", async () => {
    write('old/extensions.yml', readFileSync(join(root, 'extensions.yml'), 'utf8'));
    write('old/teams/db.yml', readFileSync(join(root, 'teams/db.yml'), 'utf8'));
    write(
      'teams/db.yml',
      readFileSync(join(root, 'teams/db.yml'), 'utf8').replace('critical', 'fatal'),
    );
    const fromMs = Date.parse('2026-01-05T12:00:00Z');
    const firings = [
      { labels: { team: 'db', severity: 'critical' }, startsAtMs: fromMs, endsAtMs: undefined },
    ];
    const header = { fromMs, toMs: fromMs + 1_800_000, warnings: [], ignoresRelabeling: false };
    write('week.jsonl', formatRecording({ source: 'prometheus', ...header, firings }));
    const { code, out } = await run(
      'replay compare week.jsonl --old=alertmanager.yml --old.extensions=old/extensions.yml --new=alertmanager.yml --new.extensions=extensions.yml',
    );
    expect({ code, out }).toMatchObject({
      code: 1,
      out: expect.stringContaining('route.routes[0] (old/teams/db.yml:5)'),
    });
  });

  it('fails check-config with the errors of all invalid files', async () => {
    appendFileSync(join(root, 'teams/db.yml'), 'templates: [db.tmpl]\n');
    write('teams/web.yaml', 'route: {}');
    write('teams/zoo.yml', '\0');
    const { code, out } = await run(CHECK);
    expect(code).toBe(1);
    expect(out.match(/^teams.*/gm)).toEqual([
      expect.stringMatching(/^teams\/db.yml:\d+:1: templates: not allowed in a team file/),
      'teams/web.yml:1:1: the team also has the file teams/web.yaml: remove one of them',
      expect.stringMatching(/^teams\/zoo.yml:1:1: cannot read the file: .*NUL/),
    ]);
  });

  it.each(['teams/eu/db.yml', 'teams/api.yml.txt', 'teams/api.yml'])(
    'fails only --strict for the skipped file %s',
    async (name) => {
      write(name, '');
      expect(await run(CHECK)).toMatchObject({
        code: 0,
        out: expect.stringContaining('[file_skipped]'),
      });
      expect(await run(`${CHECK} --strict`)).toMatchObject({ code: 1 });
    },
  );

  it("accepts the teams' directory inside a directory of extensions", async () => {
    write('shared/extensions.yml', 'teams: { directory: teams }');
    write('shared/teams/web.yml', readFileSync(join(root, 'teams/web.yml'), 'utf8'));
    const result = await run('check-config --strict --config.extensions=shared alertmanager.yml');
    expect(result).toMatchObject({ code: 0, out: expect.stringContaining(' - 1 team files\n') });
  });
});
