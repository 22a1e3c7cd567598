import { describe, expect, it } from '@jest/globals';
import { finish } from '../../../base/time-slices.ts';
import { loadConfig, type LoadedConfig } from '../../../config/load.ts';
import { ConfigError } from '../../../config/problem.ts';
import { inlineTemplates } from '../../../config/template-texts.ts';

const MAIN = 'route: { receiver: team }\nreceivers: [{ name: team }, { name: phone }]';
const URL = 'https://service.test/send';

function load(...receivers: readonly object[]): LoadedConfig {
  const extensions = { file: 'extensions.yml', text: JSON.stringify({ receivers }) };
  return loadConfig({ file: 'main.yml', text: MAIN, mode: 'fallback', extensions });
}

function receiver(settings: object, name = 'team'): object {
  return { name, http_configs: [{ url: URL, ...settings }] };
}

function problems(settings: object): readonly string[] {
  try {
    load(receiver(settings));
    return [];
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return error.problems.map(({ path, message }) => `${path}: ${message}`);
  }
}

describe('an http entry', () => {
  it.each<[object, RegExp]>([
    [{ url: undefined }, /one of url or url_file/],
    [{ url_file: 'url' }, /at most one of url/],
    [{ form: { a: 'b' }, json: {} }, /at most one of form/],
    [{ method: 'DELETE' }, /method: invalid method "DELETE": expected one of POST, PUT, GET/],
    [{ method: 'GET', json: {} }, /method: a GET request has no body/],
    [{ markup: 'html' }, /markup: invalid markup/],
    [{ max_length: 159 }, /max_length: .* at least 160/],
    [{ min_interval: '61m' }, /min_interval: .* at most 1h/],
    [{ success_pattern: '(' }, /success_pattern: .*missing closing/],
    [{ url: 'ftp://service.test' }, /url: invalid url/],
    [{ url: 'https://{{ .Severity }}.service.test/' }, /url: invalid url/],
    [{ url: 'https://service.test{{ .Key }}' }, /url: invalid url/],
    [{ url: `${URL}/{{ .Text | urlquery }}` }, /url: .*field Text.*put text in query/],
    [{ form: { To: '{{ .CommonLabels.phone }}' } }, /form\.To: .*use labels in message/],
    [{ json: { a: ['{{ .Text '] } }, /json\.a\[0\]: .*unclosed action/],
    [{ query: { a: '{{ if eq .Status "resolved" }}{{ .Txt }}{{ end }}' } }, /query\.a: .*Txt/],
    [{ query: { a: '{{ slice .Text 0 5 }}' } }, /query\.a: .*out of range/],
    [{ form: { Twiml: '<Say>{{ .Summary }}</Say>' } }, /form\.Twiml: unescaped alert text/],
  ])('is rejected with %j', (settings, problem) => {
    expect(problems(settings)).toEqual([expect.stringMatching(problem)]);
  });

  it('may mention users next to unescaped text', () => {
    expect(problems({ json: { text: '<users/all> {{ .Text | toUpper }}' } })).toEqual([]);
  });

  it('has only its message checked as a notification template', () => {
    const { config } = load(receiver({ message: '{{ .Status }}', json: { a: '{{ .Text }}' } }));
    expect(finish(inlineTemplates(config)).map(({ text }) => text)).toEqual(['{{ .Status }}']);
  });

  it('may fall back to another http entry without a warning', () => {
    const follow_ups = [{ unless: 'delivered', after: '5m', receiver: 'phone' }];
    expect(load({ ...receiver({}), follow_ups }, receiver({}, 'phone')).warnings).toEqual([]);
  });
});
