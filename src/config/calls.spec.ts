import { expect, it } from '@jest/globals';
import { loadConfig } from './load.ts';

function load(section: string, template: string): unknown {
  const text = `people: [{ name: alice }]
${section}:
  - name: call
    http_configs: [{ url: 'http://phone', form: { Twiml: '${template}' } }]`;
  return loadConfig({
    text: 'route: { receiver: call }\nreceivers: [{ name: call }]',
    file: 'alertmanager.yml',
    mode: 'fallback',
    extensions: { text, file: 'extensions.yml' },
  });
}

it.each(['receivers', 'contact_methods'])(
  'requires the link key for a key press in %s',
  (section) => {
    for (const template of ['{{ .TwiML }}', '{{ $.AnswerURL }}'])
      expect(() => load(section, template)).toThrow(
        /extensions\.yml:4.*need acknowledge\.link_key_file/s,
      );
    expect(() => load(section, '<Say>{{ .Speech | html }}</Say>')).not.toThrow();
  },
);

it('rejects unescaped speech in XML', () => {
  expect(() => load('receivers', '<Say>{{ .Speech }}</Say>')).toThrow('pipe it through html');
});
