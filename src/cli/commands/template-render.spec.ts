import { describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { UTC } from '../../go/zones/location.ts';
import { fileTree } from '../../templates/testing/file-tree.ts';
import { type CliResult, runTestCli } from '../testing/run-cli.ts';
import { templateRender } from './template-render.ts';

const FILES: Readonly<Record<string, string>> = {
  '/templates/a.tmpl': '{{ define "a" }}<{{ .Status }}> {{ (index .Alerts 0).StartsAt }}{{ end }}',
  '/templates/b.tmpl': '{{ define "b" }}{{ template "a" . }}!{{ end }}',
  '/broken.tmpl': 'x\n{{ if }}',
  '/data.json': '{"status":"firing","Alerts":[{"startsAt":"2024-05-01T12:00:00Z"}],"other":1}',
  '/changed.json': '{"alerts":[{"fingerprint":"a"},{"fingerprint":"b","changed":true}]}',
  '/list.json': '{"alerts":{}}',
};

function run(...args: readonly string[]): Promise<CliResult> {
  const clock = new ManualClock(Date.parse('2026-01-01T00:10:00Z'));
  const command = templateRender({ files: fileTree(FILES), clock, localZone: UTC });
  const table = { 'template render': () => Promise.resolve(command) };
  return runTestCli(['template', ...args], { table });
}

function render(...args: readonly string[]): Promise<CliResult> {
  return run('render', '--template.glob=/templates/*', ...args);
}

describe('tocsin template render', () => {
  it.each<[title: string, args: readonly string[], out: string]>([
    [
      'a text',
      ['--template.text={{ .Receiver }} {{ .ExternalURL }}'],
      'receiver https://example.com',
    ],
    [
      'a template of a file over sample data',
      ['--template.text={{ template "b" . }}'],
      '<alertstatus> 2026-01-01 00:05:00 +0000 UTC!',
    ],
    [
      'all sample alerts as changed',
      ['--template.text={{ len .Alerts.Changed }} {{ len .Alerts.Changed.Firing }}'],
      '2 1',
    ],
    [
      'the alerts that a file marks as changed',
      [
        '--template.data=/changed.json',
        '--template.text={{ range .Alerts.Changed }}{{ .Fingerprint }}{{ end }}',
      ],
      'b',
    ],
    [
      'HTML',
      ['--template.type=html', '--template.text={{ .Status }}{{ template "a" . }}{{ "<" }}'],
      'alertstatus&lt;alertstatus> 2026-01-01 00:05:00 &#43;0000 UTC&lt;',
    ],
    [
      'data of a file',
      [
        '--template.type',
        'text',
        '--template.data=/data.json',
        '--template.text={{ template "b" . }}',
      ],
      '<firing> 2024-05-01 12:00:00 +0000 UTC!',
    ],
    ['nothing of an empty text', ['--template.text='], ''],
  ])('renders %s', async (_title, args, out) => {
    expect(await render(...args)).toEqual({ code: 0, out, err: '' });
  });

  it.each<[args: readonly string[], err: string]>([
    [
      ['--template.text={{ .Nope }}'],
      `template: :1:3: executing "" at <.Nope>: can't evaluate field Nope in type template.Data`,
    ],
    [
      ['--template.text=x', '--template.glob=/*.tmpl'],
      '/broken.tmpl: template: broken.tmpl:2: missing value for if',
    ],
    [['--template.text=x', '--template.glob=['], 'templates: [: syntax error in pattern'],
    [
      ['--template.text=x', '--template.data=/nope'],
      "ENOENT: no such file or directory, open '/nope'",
    ],
    [
      ['--template.text=x', '--template.data=/list.json'],
      'template data: Data.alerts: expected a list, got a value of type object',
    ],
  ])('reports the error for %j', async (args, err) => {
    expect(await render(...args)).toEqual({ code: 1, out: '', err: `tocsin: error: ${err}\n` });
  });

  it.each<[args: readonly string[], err: string]>([
    [[], 'missing subcommand: expected "tocsin template render"'],
    [['print'], `unknown subcommand 'print': expected "tocsin template render"`],
    [['render', '--template.text=x'], 'missing required flag --template.glob'],
    [
      ['render', '--template.glob=x', '--template.text=x', '--template.type=pdf'],
      'invalid --template.type "pdf": expected one of text, html',
    ],
  ])('rejects the arguments %j', async (args, err) => {
    expect(await run(...args)).toEqual({
      code: 2,
      out: '',
      err: `tocsin: error: ${err}, try --help\n`,
    });
  });

  it('shows required flags in the usage line', async () => {
    const { code, out } = await run('render', '--help');
    expect([code, out.split('\n')[0]]).toEqual([
      0,
      'usage: tocsin template render --template.glob=<glob> --template.text=<text> [<flags>]',
    ]);
  });
});
