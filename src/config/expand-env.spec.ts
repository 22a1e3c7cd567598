import { describe, expect, it } from '@jest/globals';
import { messageOf } from '../base/errors.ts';
import { plainValue } from '../base/schema/scalar.ts';
import { readYaml } from '../go/yaml/document.ts';
import { type Env, EnvExpander } from './expand-env.ts';
import { loadConfig } from './load.ts';

function expanded(text: string, env: Env): unknown {
  const { tree, problems } = readYaml(text, new EnvExpander(env).expand);
  return tree === undefined ? problems.map(({ message }) => message) : plainValue(tree);
}

const withReceiver = (integration: string): string =>
  `route: {receiver: team}\nreceivers:\n- name: team\n  ${integration}\n`;

function errorOf(text: string, env: Env | undefined): string {
  try {
    loadConfig({ text, file: 'a.yml', mode: 'fallback', env });
  } catch (error) {
    return messageOf(error);
  }
  return 'no error';
}

describe('environment variable expansion', () => {
  it.each([
    ['references within text', 'a: x${A}-${B}', { A: '数据库', B: '$&' }, 'x数据库-$&'],
    ['a default if unset', 'a: ${A:-http://x/#y}', {}, 'http://x/#y'],
    ['a default if empty', 'a: ${A:-x}', { A: '' }, 'x'],
    ['an empty default as null', 'a: ${A:-}', {}, null],
    ['an escape', 'a: $${A} $$', { A: 'x' }, '${A} $$'],
    ['no template variable or group', 'a: $A ${1}', { A: 'x' }, '$A ${1}'],
    ['no reference in a value', 'a: ${A}', { A: '${B}', B: 'x' }, '${B}'],
    ['no YAML in a value', 'a: ${A}', { A: 'p #1\nb: [*c' }, 'p #1\nb: [*c'],
    ['an unquoted number', 'a: ${A}', { A: '-1001' }, -1001],
    ['a quoted number as a string', 'a: "${A}"', { A: '-1001' }, '-1001'],
    ['the word null as a string', 'a: ${A}', { A: 'null' }, 'null'],
    ['one line without its line break', 'a: ${A}', { A: '-1001\r\n' }, -1001],
    ['several lines unchanged', 'a: ${A}', { A: 'x\ny\n' }, 'x\ny\n'],
    ['a block scalar', 'a: |\n  ${A}\n', { A: 'x' }, 'x\n'],
  ])('expands %s', (_name, text, env, value) => {
    expect(expanded(text, env)).toEqual({ a: value });
  });

  it('skips keys and comments, and expands an aliased value once', () => {
    const text = '${A}: &x ${A} # ${UNSET}\nb: *x';
    expect(expanded(text, { A: '$${B}' })).toEqual({ '${A}': '$${B}', b: '$${B}' });
  });

  it.each(['${A', '${A:?required}', '${A-x}', '${A:-${B}}', '${__value.raw}'])(
    'rejects the unsupported syntax %s',
    (value) => {
      expect(expanded(`a: "${value}"`, { A: 'x', B: 'y' })).toEqual([
        expect.stringMatching(/^invalid variable reference: .* write \$\$\{ for a literal/),
      ]);
    },
  );

  it('limits the total size of the values', () => {
    expect(expanded(`a: ${'${A}'.repeat(100)}`, { A: 'x'.repeat(100_000) })).toEqual([
      expect.stringContaining('environment variables too large'),
    ]);
  });

  it('reports each unset or empty variable with its line', () => {
    expect(errorOf('a: ${constructor}\nb: ${B}', { B: '' }).split('\n')).toEqual([
      expect.stringMatching(/^a.yml:1:4: environment variable constructor is not set/),
      expect.stringMatching(/^a.yml:2:4: environment variable B is empty/),
    ]);
  });

  it('expands both files and keeps secrets out of the status', () => {
    const { config } = loadConfig({
      text: withReceiver('pagerduty_configs: [{routing_key: "${KEY}"}]'),
      file: 'a.yml',
      mode: 'fallback',
      env: { KEY: 'hunter2', TEAM: 'team' },
      extensions: {
        file: 'b.yml',
        text: 'receivers:\n- name: ${TEAM}\n  webhook_configs: [{url: "http://x/${KEY}"}]',
      },
    });
    expect(config.receivers[0]?.integrations).toHaveLength(2);
    expect(config.marshalled).toContain('routing_key: <secret>');
    expect(JSON.stringify(config)).not.toContain('hunter2');
  });

  it.each([
    ['webhook_configs: [{url: "${A}"}]', 'http://user:hunter2/x', 'an http or https URL'],
    ['webhook_configs: [{url: "http://x", max_alerts: "${A}"}]', 'hunter2hunter2', 'uint64'],
    ['email_configs: [{to: a, from: b, smarthost: "${A}"}]', 'hunter2', 'host:port'],
  ])('quotes no part of the value in an error at %s', (integration, value, expected) => {
    const message = errorOf(withReceiver(integration), { A: value });
    expect(message).toMatch(/^a.yml:4:/);
    expect(message).toContain(`invalid value after expanding \${A}: expected ${expected}`);
    expect(message).not.toContain('hunter');
  });

  it('redacts values in other messages, without mangling their words', () => {
    const expander = new EnvExpander({ A: 'hunter"2', B: 'a' });
    expander.expand('${A}${B}');
    const source = { fileText: '', expanded: ['hunter"2', 'a'] };
    expect(
      expander.redact('bad name "hunter\\"2": expected a list, not "a" or hunter"2', source),
    ).toBe('bad name "${A}": expected a list, not "${B}" or ${A}');
  });

  it('leaves a warning alone whose words or literal names equal a value', () => {
    const warningsWith = (user: string, tls: string): readonly string[] => {
      const text = `global: { smtp_auth_username: "${user}", smtp_hello: "${tls}" }
route: { receiver: a, routes: [{ receiver: a }, { receiver: a }] }
receivers: [{ name: a }, { name: alerts, webhook_configs: [{ url: "http://x" }] }]`;
      const env = { USER: 'alerts', TLS: 'true' };
      const { warnings, notes } = loadConfig({ text, file: 'a.yml', mode: 'fallback', env });
      return [...warnings, ...notes].map(({ message }) => message);
    };
    const plain = warningsWith('x', 'y');
    expect(plain.join()).toMatch(/continue: true.*"alerts"/);
    expect(warningsWith('${USER}', '${TLS}')).toEqual(plain);
  });

  it('quotes no expanded value in a syntax error', () => {
    expect(errorOf('a: !!int ${A}', { A: 'hunter2' })).toMatch(/cannot decode !!str `<secret>`/);
  });

  it('explains the syntax error of an unquoted reference in a flow collection', () => {
    expect(errorOf(withReceiver('slack_configs: [{api_url: ${URL}}]'), {})).toContain(
      'put ${NAME} in quotes',
    );
  });

  it('names the flag in an error at an unexpanded reference', () => {
    expect(errorOf(withReceiver('slack_configs: [{api_url: "${URL}"}]'), undefined)).toContain(
      'unsupported scheme "" for URL (${URL} is expanded only with --config.expand-env)',
    );
  });
});
