import { describe, expect, it } from '@jest/globals';
import { type LoadedConfig, loadConfig } from './load.ts';

const MAIN = `
route: { receiver: 'null' }
receivers:
  - { name: 'null' }
  - { name: chat, slack_configs: [{ api_url: http://example.org }] }
  - { name: pager, pagerduty_configs: [{ routing_key: k }] }
  - { name: dave-phone, webhook_configs: [{ url: http://example.org }] }`;
const CONFIRM = 'confirm: { within: 30m, otherwise: chat }';

function load(notice: string, members = 'alice', links = 'link_key_file: link.key'): LoadedConfig {
  const text = `
acknowledge: { ${links} }
people: [{ name: alice, id: U1 }, { name: bob }]
contact_methods: [{ name: slack, slack_configs: [{ api_url: http://example.org, channel: '\${person.id}' }] }]
schedules:
  - name: ops
    location: UTC
    rotations: [{ start: '2027-01-04T09:00', every: 1w, members: [${members}] }]
    notices: [{ name: n, ${notice} }]`;
  const extensions = { text, file: 'extensions.yml' };
  return loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions });
}

describe('notices in the extensions file', () => {
  it('count as a use of their receivers', () => {
    const { warnings, notes } = load(`by: phone, ${CONFIRM}`, 'dave');
    expect([...warnings, ...notes]).toMatchObject([
      { message: expect.stringContaining('"pager"') },
    ]);
  });

  it.each([
    ['before: 1h', 'missing by in notice'],
    ['by: slak', 'undefined contact method "slak" used in notice, did you mean "slack"?'],
    ['receiver: chats', 'undefined receiver "chats" used in notice'],
    ['by: slack, receiver: chat', 'invalid receiver'],
    [`receiver: chat, ${CONFIRM}`, 'invalid receiver'],
    ['by: slack, before: 15d', 'invalid before: expected 0s to 2w'],
    ['by: slack, active_time_intervals: [day]', 'undefined time interval "day" used in notice'],
    ['by: slack, confirm: { within: 5m }', 'missing otherwise'],
    ['by: slack, confirm: { within: 0s, otherwise: chat }', 'invalid within'],
    ['by: slack, confirm: { within: 5m, otherwise: x }', 'undefined receiver "x"'],
    ['by: slack }, { name: n, by: slack', 'not unique'],
  ])('reject %s', (notice, message) => {
    expect(() => load(notice)).toThrow(message);
  });

  it('reject a member without a receiver, and a check without a link key', () => {
    expect(() => load('by: slack', 'erin')).toThrow('undefined member "erin"');
    expect(() => load(`by: slack, ${CONFIRM}`, 'alice', '')).toThrow('acknowledge.link_key_file');
  });

  it.each([
    ['receiver: pager', 'alice', 'notice_skipped'],
    ["by: slack, confirm: { within: 5m, otherwise: 'null' }", 'alice', 'notice_skipped'],
    ['by: slack', 'alice, bob', 'person_field_missing'],
    [`by: slack, ${CONFIRM}`, 'alice', 'fallback_of_same_kind'],
  ])('warn of %s for %s', (notice, members, code) => {
    expect(load(notice, members).warnings).toMatchObject([{ code }]);
  });
});
