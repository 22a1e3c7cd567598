import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { type CliResult, runTestCli } from '../testing/run-cli.ts';
import { checkConfig } from './check-config.ts';

const GOOD = `
route: { receiver: w }
receivers: [{ name: w }]
templates: [a.tmpl]
inhibit_rules: [{ source_matchers: [b=1], equal: [a] }]
`;

const firstFiringTitle = (sendResolved: boolean): string => `route: { receiver: w }
receivers:
- name: w
  slack_configs:
  - { api_url: 'http://x', send_resolved: ${sendResolved}, title: '{{ index .Alerts.Firing 0 }}' }
`;

const FILES: Readonly<Record<string, string>> = {
  'good.yml': GOOD,
  'bad.yml': 'route:\n  receiver: w\n  grup_by: [a]\n  group_wait: 5\n',
  'utf8.yml': 'route: { receiver: w, group_by: [a b] }\nreceivers: [{ name: w }]\n',
  'more.yml': 'receivers: [{ name: w, feishu_configs: [{ webhook_url: "https://x" }] }]\n',
  'next.yml':
    'receivers: [{ name: w, follow_ups: [{ unless: delivered, after: 5m, receiver: x }] }]\n',
  'two.yml': 'route: { receiver: w }\nreceivers: [{ name: w }, { name: x }]\n',
  'wrong.yml': 'receivers:\n  - name: other\n',
  '-': GOOD,
  'shadowed.yml': 'route:\n  receiver: w\n  routes:\n  - {}\n  - {}\nreceivers: [{ name: w }]\n',
  'tls.yml': `route: { receiver: w }
receivers:
- name: w
  webhook_configs: [{ url_file: /missing/url, http_config: { tls_config: { ca_file: /missing/ca } } }]
`,
  'template.yml': `route: { receiver: w }
receivers:
- name: w
  slack_configs:
  - api_url: \${URL}
    title: '{{ template "missing" . }}'
`,
  'firing.yml': firstFiringTitle(false),
  'resolved.yml': firstFiringTitle(true),
  'token.yml': `access:
  tokens: [{ name: ci, token_file: /missing/ci.token }]
  grants: [{ to: ['token:ci'], role: admin }]
`,
  'key.yml': 'acknowledge: { link_key_file: /missing/link.key }',
  'source.yml': "sources: [{ name: s, kind: json, mapping: { labels: { alertname: '{{ .a' } } }]",
};

function check(...args: readonly string[]): Promise<CliResult> {
  const command = checkConfig(async (file) => {
    const text = FILES[file];
    if (text === undefined) throw new Error(`ENOENT: no such file or directory, open '${file}'`);
    return text;
  });
  const table = { 'check-config': () => Promise.resolve(command) };
  return runTestCli(['check-config', ...args], { table });
}

afterEach(() => void jest.restoreAllMocks());

describe('tocsin check-config', () => {
  it('summarizes a valid file like amtool', async () => {
    expect(await check('good.yml')).toEqual({
      code: 0,
      out: `Checking 'good.yml'  SUCCESS
Found:
 - global config
 - route
 - 1 inhibit rules
 - 1 receivers
 - 1 templates
note: good.yml:3:13: receivers[0]: receiver "w" has no integrations, so alerts routed to it are discarded; add an integration, or name it "null" if that is intended [receiver_empty]

`,
      err: '',
    });
  });

  it('reports the location of every problem', async () => {
    expect(await check('bad.yml')).toEqual({
      code: 1,
      out: `Checking 'bad.yml'  FAILED:
bad.yml:3:3: route.grup_by: field grup_by not found, did you mean group_by?
bad.yml:4:15: route.group_wait: not a valid duration string: "5"

`,
      err: 'tocsin: error: failed to validate 1 file(s)\n',
    });
  });

  it('continues after an invalid or missing file', async () => {
    const { code, out, err } = await check('bad.yml', 'none.yml', 'good.yml');
    expect(code).toBe(1);
    expect(out).toContain("Checking 'none.yml'  FAILED: ENOENT: no such file");
    expect(out).toContain("Checking 'good.yml'  SUCCESS");
    expect(err).toBe('tocsin: error: failed to validate 2 file(s)\n');
  });

  it('checks the extensions file together with the main file', async () => {
    const good = await check('--extensions=more.yml', 'good.yml');
    expect(good).toMatchObject({
      code: 0,
      out: expect.stringContaining(" - 1 integrations of 'more.yml'"),
    });
    expect(await check('good.yml', '--extensions', 'wrong.yml')).toMatchObject({
      code: 1,
      out: `Checking 'good.yml'  FAILED:
wrong.yml:2:11: receivers[0].name: receiver "other" is not in good.yml: declare it there (a name is enough)

`,
    });
  });

  it('counts the follow-ups of the extensions file', async () => {
    const { code, out } = await check('--config.extensions=next.yml', 'two.yml');
    expect([code, out]).toEqual([0, expect.stringContaining('\n - 1 follow-ups\n')]);
  });

  it.each([
    [['shadowed.yml'], 0, true],
    [['--strict', 'shadowed.yml'], 1, true],
    [['--strict', '--ignore=service_ends,route_unreachable', 'shadowed.yml'], 0, false],
    [['--strict', 'good.yml'], 0, false],
    [['--strict', '--ignore=step_holds_later_steps', 'good.yml'], 0, false],
    [['--strict', '--ignore=file_empty,repeat_beyond_retention', 'good.yml'], 0, false],
  ])('with %j exits with %i', async (args, code, warns) => {
    const result = await check(...args);
    const warning = /^warning: shadowed.yml:5:5: .* \[route_unreachable\]$/m;
    expect([result.code, warning.test(result.out)]).toEqual([code, warns]);
  });

  it('fails on a missing key file, unless secret files are skipped', async () => {
    expect(await check('good.yml', '--extensions=key.yml')).toMatchObject({
      code: 1,
      out: expect.stringMatching(
        /FAILED: key.yml: acknowledge.link_key_file: [^]*--skip-secret-files/,
      ),
    });
    expect((await check('good.yml', '--extensions=key.yml', '--skip-secret-files')).code).toBe(0);
  });

  it('fails on a missing token file of the access section', async () => {
    expect(await check('good.yml', '--extensions=token.yml')).toMatchObject({
      code: 1,
      out: expect.stringMatching(/FAILED: .*\/missing\/ci.token/),
    });
  });

  it('fails on an invalid template of a source', async () => {
    expect(await check('good.yml', '--extensions=source.yml')).toMatchObject({
      code: 1,
      out: expect.stringContaining('unclosed action'),
    });
  });

  it('accepts a main file without its certificates, with a warning', async () => {
    expect(await check('tls.yml')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/warning: tls.yml:3:3: .*\/missing\/ca.*\[certificate_unusable\]/),
    });
    expect((await check('--strict', '--skip-secret-files', 'tls.yml')).code).toBe(0);
  });

  it('expands variables on request, and locates a failing template', async () => {
    jest.replaceProperty(process, 'env', { URL: 'https://chat.invalid/' });
    expect((await check('template.yml')).code).toBe(1);
    expect(await check('--config.expand-env', 'template.yml')).toMatchObject({
      code: 0,
      out: expect.stringMatching(/warning: template.yml:6:12: .*\[template_may_fail\]/),
    });
  });

  it('tries templates on resolved alerts only with send_resolved', async () => {
    expect((await check('--strict', 'firing.yml')).code).toBe(0);
    expect((await check('resolved.yml')).out).toContain('[template_may_fail]');
  });

  it('accepts a template file with invalid bytes, with a warning that can be ignored', async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), 'tocsin-check-'));
    const template = join(directory.path, 'a.tmpl');
    writeFileSync(template, Buffer.from([0x61, 0xff]));
    const command = checkConfig(async () => GOOD.replace('a.tmpl', template));
    const table = { 'check-config': () => Promise.resolve(command) };
    const run = (...args: string[]): Promise<CliResult> =>
      runTestCli(['check-config', 'good.yml', ...args], { table });
    expect(await run()).toMatchObject({
      code: 0,
      out: expect.stringMatching(/warning: .*a\.tmpl:1:2: .*\[template_encoding\]/),
    });
    expect((await run('--strict', '--ignore=template_encoding')).code).toBe(0);
  });

  it('reads standard input for a hyphen', async () => {
    expect((await check('-')).out).toContain("Checking '-'  SUCCESS");
  });

  it.each([
    [[], 0],
    [['--enable-feature=utf8-strict-mode'], 0],
    [['--enable-feature', 'classic-mode'], 1],
    [['--enable-feature=event-recorder,classic-mode'], 1],
  ])('parses label names in the mode of %j', async (args, code) => {
    expect((await check(...args, 'utf8.yml')).code).toBe(code);
  });

  it.each([
    [[], "missing required argument 'file', try --help"],
    [
      ['--ignore=route_unreachble', 'good.yml'],
      'invalid --ignore code "route_unreachble": expected route_unreachable, try --help',
    ],
    [['--foo', 'good.yml'], "unknown flag '--foo', try --help"],
    [['good.yml', '--enable-feature'], '--enable-feature requires a value, try --help'],
    [['good.yml', '--extensions'], '--config.extensions requires a value, try --help'],
    [
      ['--extensions=more.yml', 'good.yml', 'utf8.yml'],
      '--config.extensions requires exactly one configuration file, try --help',
    ],
    [['--enable-feature=foo', 'good.yml'], "unknown option 'foo' for --enable-feature, try --help"],
    [
      ['--enable-feature=classic-mode,utf8-strict-mode', 'good.yml'],
      'cannot have both classic and UTF-8 modes enabled, try --help',
    ],
  ])('rejects the arguments %j with exit code 2', async (args, message) => {
    expect(await check(...args)).toEqual({ code: 2, out: '', err: `tocsin: error: ${message}\n` });
  });
});
