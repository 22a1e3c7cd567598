import { describe, expect, it } from '@jest/globals';
import { finish } from '../base/time-slices.ts';
import { type LoadedConfig, loadConfig, type LoadOptions } from './load.ts';
import { inlineTemplates } from './template-texts.ts';

const HOOK = 'webhook_configs: [{ url: http://example.org }]';
const MAIN = `
route: { receiver: ops }
receivers: [{ name: ops, ${HOOK} }, { name: db, ${HOOK} }, { name: bob/call }]`;
const http = (json: string): string =>
  `http_configs: [{ url: http://example.org, json: { to: '${json}' } }]`;

function load(
  {
    person = 'name: alice, id: 0123',
    method = http('${person.id}'),
    members = 'alice',
    steps = '{ by: call }',
    db = '',
  } = {},
  options: Partial<LoadOptions> = {},
): LoadedConfig {
  const text = `people: [{ ${person} }]
contact_methods: [{ name: call, ${method} }]
schedules: [{ name: ops, location: UTC, rotations: [{ start: '2027-01-04T09:00', every: 1w, members: [${members}] }] }]
receivers: [{ name: ops, escalation: { schedule: ops, steps: [${steps}] } }, { name: db, ${db} }]`;
  return loadConfig({
    text: MAIN,
    file: 'main.yml',
    mode: 'fallback',
    extensions: { text, file: 'extensions.yml' },
    ...options,
  });
}

function settingsOf({ config }: LoadedConfig): string {
  const [integration] =
    config.receivers.find(({ contact }) => contact !== undefined)?.integrations ?? [];
  return JSON.stringify(integration?.config);
}

const TELEGRAM = "telegram_configs: [{ bot_token: t, chat_id: '${person.id}' }]";

describe("a person's fields", () => {
  it.each(['0123', '+15555550101', 'true', 'a, b: [c] # $&', '${person.name}', '张伟'])(
    'keep %s as text',
    (id) => {
      expect(settingsOf(load({ person: `name: alice, id: '${id}'` }))).toContain(`"${id}"`);
    },
  );

  it.each([
    ['\u202a+1 555-0101\u202c', '+1 555-0101'],
    ['\u200fשרה', '\u200fשרה'],
  ])('lose their direction marks only if they are a phone number (%#)', (id, expected) => {
    expect(settingsOf(load({ person: `name: alice, id: '${id}'` }))).toContain(`"${expected}"`);
  });

  it.each([
    ['https://sms.test/send?to=${person.id}&k={{ .Key }}', '+1 5&a=b', 'to=%2B1%205%26a%3Db&k'],
    ['https://sms.test/{{ .Key }}?to=${person.id}', '%2B15', 'to=%2B15'],
    ['https://chat.test/rooms/${person.id}/send', '#ops 50%', '/rooms/%23ops%2050%25/send'],
    ['https://chat.test/${person.id}', 'T0/B1?key=a', 'https://chat.test/T0/B1?key=a'],
    ['${person.id}', 'https://chat.test/a?b=c+d', 'https://chat.test/a?b=c+d'],
  ])('are encoded for their place in %s', (url, id, expected) => {
    const method = `http_configs: [{ url: '${url}' }]`;
    const { config } = load({ person: `name: alice, id: '${id}'`, method });
    const [found] = config.receivers.find(({ contact }) => contact)?.integrations ?? [];
    expect(found?.kind === 'http' && found.config.url?.reveal()).toContain(expected);
  });

  it('become a number where the key requires one', () => {
    expect(settingsOf(load({ person: "name: alice, id: '-1001'", method: TELEGRAM }))).toContain(
      ':-1001',
    );
  });

  it('work with --config.expand-env', () => {
    const loaded = load(
      { person: "name: alice, id: '${ID}'", method: http('${ID}-${person.id}') },
      { env: { ID: 'x' } },
    );
    expect(settingsOf(loaded)).toContain('"x-x"');
  });

  it('are not quoted in an error, which names the person, the method and both positions', () => {
    expect(() => load({ person: 'name: alice, id: private', method: TELEGRAM })).toThrow(
      /^extensions.yml:2:\d+: \S+chat_id: contact method call for person alice \(line 1\): invalid value after expanding field id: expected int64$/,
    );
  });

  it('cause a warning only if a step needs a missing one', () => {
    expect(load().warnings).toEqual([]);
    expect(load({ person: 'name: alice', steps: '{ receiver: db }' }).warnings).toEqual([]);
    expect(load({ person: 'name: alice' }).warnings).toMatchObject([
      { code: 'person_field_missing', path: 'people[0]' },
    ]);
  });
});

describe('people and steps', () => {
  it.each<[Parameters<typeof load>[0], string]>([
    [{ person: "name: alice, id: '{{ .Receiver }}'" }, 'expected text without {{'],
    [
      { person: "name: alice, id: '{ 1 }'", method: http('{${person.id}}') },
      'expected text without {{',
    ],
    [{ method: http('{{ "${person.id}" }}') }, 'move it out of {{ }}'],
    [{ person: 'name: alice, id: "a\\nb"' }, 'expected one line'],
    [{ person: 'name: a/b' }, 'without a slash'],
    [{ person: 'name: backup' }, 'reserved for the backup'],
    [{ person: 'name: alice }, { name: al, user: alice' }, '"alice" has the same sign-in name'],
    [{ method: http('$person.id') }, 'with braces'],
    [{ person: 'name: bob, id: 1', members: 'bob' }, '"bob/call" is reserved'],
    [{ method: 'email_config: []' }, 'did you mean email_configs?'],
    [{ method: '' }, 'missing integration'],
    [{ members: 'alice, ivan' }, 'undefined member "ivan"'],
    [{ steps: '' }, 'expected 1 to 20'],
    [{ steps: '{ by: cal }' }, 'did you mean "call"?'],
    [{ steps: '{ by: call, to: ivan }' }, 'undefined person "ivan"'],
    [{ steps: '{ by: call, schedule: x }' }, 'undefined schedule "x"'],
    [{ steps: '{ by: call, receiver: db }' }, 'cannot be combined'],
    [{ steps: '{ by: call, after: 1m }' }, 'not allowed in the first step'],
    [{ steps: '{ by: call }, { by: call }' }, 'missing after'],
    [
      {
        steps: '{ by: call }, { after: 1m, receiver: db }',
        db: 'follow_ups: [{ unless: delivered, after: 1m, receiver: ops }]',
      },
      'form a cycle',
    ],
  ])('reject %j', (options, message) => {
    expect(() => load(options)).toThrow(message);
  });

  it('load on the server without a member or a receiver that the main file lacks', () => {
    const options = {
      members: 'alice, ivan',
      steps: '{ by: call }, { after: 1m, receiver: gone }',
    };
    expect(
      load(options, { skipUndefinedReferences: true }).config.extensions?.skippedReferences,
    ).toHaveLength(2);
  });

  it("have a contact method's templates checked at their position", () => {
    const { config } = load({
      method: "slack_configs: [{ api_url: http://example.org, text: '{{ .Oops }}' }]",
    });
    expect(finish(inlineTemplates(config)).map(({ location }) => location)).toEqual([
      'extensions.yml: contact_methods[0].slack_configs[0].text',
    ]);
  });
});
