import { describe, expect, it } from '@jest/globals';
import { finish } from '../base/time-slices.ts';
import { loadConfig } from './load.ts';
import { inlineTemplates, templateLocator } from './template-texts.ts';

const text = `
route: { receiver: team }
receivers:
  - name: other
  - name: team
    slack_configs:
      - api_url: http://service.example/a
        title: '{{ .One }}'
        fields: [{ title: '{{ .Two }}', value: x }]
      - api_url: http://service.example/b
        channel: plain
        text: '{{ .One }}'
    webhook_configs:
      - url: 'http://service.example/{{ .Three }}'
    opsgenie_configs:
      - api_key: '{{ .Four }}'
`;
const config = loadConfig({ text, file: 'x.yml', mode: 'fallback' }).config;

describe('the path of a template in the configuration', () => {
  const locateTemplate = templateLocator(config);

  it.each([
    ['{{ .Two }}', 'receivers[1].slack_configs[0].fields[0].title'],
    ['{{ .One }}', 'receivers[1].slack_configs[0].title and 1 more'],
    ['http://service.example/{{ .Three }}', 'receivers[1].webhook_configs[0].url'],
    ['{{ .Four }}', 'receivers[1].opsgenie_configs[0].api_key'],
    ['{{ template "opsgenie.default.message" . }}', 'receivers[1].opsgenie_configs[0].message'],
    ['{{ .Unknown }}', ''],
  ])('of %s is %s', (template, location) => {
    expect(locateTemplate('team', template)).toBe(location);
  });

  it('is looked up per receiver', () => {
    expect(locateTemplate('other', '{{ .Two }}')).toBe('');
  });
});

it('is not collected for secrets when templates are checked at load time', () => {
  expect(finish(inlineTemplates(config)).map((each) => each.text)).toEqual([
    '{{ .One }}',
    '{{ .Two }}',
    '{{ .One }}',
  ]);
});
