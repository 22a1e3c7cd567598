import { describe, expect, it } from '@jest/globals';
import { messageOf } from '../base/errors.ts';
import { Pairs } from '../labels/pairs.ts';
import { parseAddresses } from '../receivers/kinds/email/addresses.ts';
import type { EmailConfig } from '../receivers/kinds/email/schema.ts';
import { aNotification } from '../receivers/testing/notifications.ts';
import { realTemplating } from '../receivers/testing/templating.ts';
import { RouteTree } from '../routing/tree/route.ts';
import type { Config } from './config.ts';
import { loadConfig } from './load.ts';

/** Builds a file around one `key: value`. */
type File = (setting: string) => string;

const GLOBAL = 'global: { smtp_smarthost: "mail:25", smtp_from: a@example.org }';
const atTop: File = (setting) => `route: { receiver: db }\nreceivers: [{ name: db }]\n${setting}`;
const inRoute: File = (setting) =>
  `receivers: [{ name: other }, { name: db }]\nroute: { receiver: other, routes: [{ ${setting} }] }`;
const inDbRoute: File = (setting) => inRoute(`receiver: db, ${setting}`);
const inReceiver: File = (setting) =>
  `${GLOBAL}\nroute: { receiver: db }\nreceivers:\n- name: db\n  ${setting}`;
const inEmail: File = (setting) =>
  inReceiver(`email_configs:\n  - to: b@example.org\n    ${setting}`);
const inWebhook: File = (setting) => inReceiver(`webhook_configs:\n  - ${setting}`);

/** The error, or else the warnings. */
function findingsOf(text: string): string {
  try {
    const { warnings } = loadConfig({ text, file: 'a.yml', mode: 'fallback' });
    return warnings.map(({ message }) => message).join('\n');
  } catch (error) {
    return messageOf(error);
  }
}

function loadClean(text: string): Config {
  expect(findingsOf(text)).toBe('');
  return loadConfig({ text, file: 'a.yml', mode: 'fallback' }).config;
}

/** Replaces the value of `mistake` with the example in its error or warning. */
function followAdvice(file: File, mistake: string): Config {
  const [key] = mistake.split(':');
  const advice = new RegExp(
    `(?:for example,|such as) (?:${key}: )?(.*?)(?:; for several.*|\\))?$`,
    'm',
  );
  const findings = findingsOf(file(mistake));
  expect(findings).toMatch(advice);
  return loadClean(file(`${key}: ${advice.exec(findings)?.[1]}`));
}

function receiversOf({ route }: Config, team: string): readonly string[] {
  return new RouteTree(route).match(Pairs.of({ team })).map(({ options }) => options.receiver);
}

function emailOf({ receivers }: Config): EmailConfig {
  const integration = receivers[0]?.integrations[0];
  if (integration?.kind !== 'email') throw new Error('expected an email integration');
  return integration.config;
}

function urlsOf({ receivers }: Config): unknown {
  return receivers[0]?.integrations.map(
    ({ kind, config }) => kind === 'webhook' && config.url?.reveal(),
  );
}

describe('following the advice', () => {
  it.each([
    'matchers: [team: db]',
    "matchers: ['team: db']",
    'matchers: { team: db }',
    'matchers: team=db',
    `matchers: ['team=="db"']`,
    'match: [team=db]',
    'match: [team: db]',
    'match_re: team=~db',
  ])('for %s routes only that team', (mistake) => {
    const config = followAdvice(inDbRoute, mistake);
    expect(['db', 'shop'].flatMap((team) => receiversOf(config, team))).toEqual(['db', 'other']);
  });

  it.each(['team==db', 'team == db', 'team===db', 'team!==shop', 'team==~d.', "team=='db'"])(
    'for the matcher %s routes only that team',
    (mistake) => {
      const findings = findingsOf(inDbRoute(`matchers: ["${mistake}"]`));
      const suggestion = /did you mean the matcher (.*)\?/.exec(findings)?.[1];
      const config = loadClean(inDbRoute(`matchers: ['${suggestion}']`));
      expect(['db', 'shop'].flatMap((team) => receiversOf(config, team))).toEqual(['db', 'other']);
    },
  );

  it.each([
    "'alertname, instance'",
    '[alertname，instance]',
    "['alertname,instance']",
    '[alertname instance]',
    '[‘alertname’, ‘instance’]',
  ])('for the label names %s gives two labels', (value) => {
    const names = ['alertname', 'instance'];
    const { route } = followAdvice(inRoute, `group_by: ${value}`);
    expect(new RouteTree(route).root.routes[0]?.options.groupBy).toEqual(new Set(names));
    const inRule: File = (setting) =>
      atTop(`inhibit_rules: [{ source_matchers: [a=1], ${setting} }]`);
    expect(followAdvice(inRule, `equal: ${value}`).inhibitRules[0]?.equal).toEqual(names);
  });

  it('for a list of receivers notifies one, or each', () => {
    const mistake = 'receiver: [db, other]';
    expect(receiversOf(followAdvice(inRoute, mistake), 'db')).toEqual(['db']);
    expect(findingsOf(inRoute(mistake))).toContain(
      'add a child route with continue: true for each',
    );
    const children =
      'routes: [{ receiver: db, continue: true }, { receiver: other, continue: true }]';
    expect(receiversOf(loadClean(inRoute(children)), 'db')).toEqual(['db', 'other']);
  });

  it.each(['[a@x, b@x]', "'[a@x, b@x]'", 'a@x，b@x', 'a@x；b@x', 'a@x b@x'])(
    'for to: %s gives two recipients',
    (value) => {
      const config = followAdvice(
        (setting) => inReceiver(`email_configs:\n  - ${setting}`),
        `to: ${value}`,
      );
      expect(parseAddresses(emailOf(config).to)).toEqual(['ops@example.org', 'dba@example.org']);
    },
  );

  it.each(['[a@x]', 'Alerts', 'a@x, b@x'])('for from: %s gives one sender', (value) => {
    expect(parseAddresses(emailOf(followAdvice(inEmail, `from: ${value}`)).from)).toEqual([
      'alerts@example.org',
    ]);
  });

  it('for a list of headers sets the subject', () => {
    expect(emailOf(followAdvice(inEmail, 'headers: [Subject: a]')).headers['Subject']).toBe(
      'Disk full',
    );
  });

  it.each(['[FIRING]', '{ .Status }'])('for text: %s gives a template that renders', (value) => {
    const { text } = emailOf(followAdvice(inEmail, `text: ${value}`));
    expect(realTemplating().render(aNotification(), (texts) => texts.required(text))).toMatch(
      /^\[firing\] \w+$/,
    );
  });

  it.each(['{{ .Status }}', '@ops'])('to quote %s keeps the text', (value) => {
    expect(findingsOf(inEmail(`text: ${value}`))).toContain('quote');
    expect(emailOf(loadClean(inEmail(`text: '${value}'`))).text).toBe(value);
  });

  it.each(['[prod]', '{prod}'])(
    'to quote %s, whose key has no example, keeps the text',
    (value) => {
      expect(findingsOf(inEmail(`hello: ${value}`))).toContain('quote it');
      expect(emailOf(loadClean(inEmail(`hello: '${value}'`))).smtp.hello).toBe(value);
    },
  );

  it('for an integration that is not in a list defines it', () => {
    expect(emailOf(followAdvice(inReceiver, 'email_configs: a@x')).to).toBe('ops@example.org');
    expect(urlsOf(followAdvice(inReceiver, 'webhook_configs: { url: "http://a" }'))).toEqual([
      'https://example.org/alerts',
    ]);
  });

  it('for a list of URLs posts to one, or each', () => {
    const mistake = 'url: ["http://a", "http://b"]';
    expect(urlsOf(followAdvice(inWebhook, mistake))).toEqual(['https://example.org/alerts']);
    expect(findingsOf(inWebhook(mistake))).toContain('add an entry to webhook_configs for each');
    expect(urlsOf(loadClean(inWebhook('url: http://a\n  - url: http://b')))).toEqual([
      'http://a',
      'http://b',
    ]);
  });

  it.each([
    ['times: [09:00-17:00]', /\b540\b.*\b1020\b/],
    ['weekdays: [monday: friday]', /\b1\b.*\b5\b/],
  ])('for %s gives that range', (mistake, bounds) => {
    const inInterval: File = (setting) =>
      atTop(`time_intervals: [{ name: work, time_intervals: [{ ${setting} }] }]`);
    expect(JSON.stringify([...followAdvice(inInterval, mistake).timeIntervals])).toMatch(bounds);
  });

  it('for a single template path gives a list', () => {
    expect(followAdvice(atTop, 'templates: a.tmpl').templates).toEqual([
      expect.stringContaining('templates/*.tmpl'),
    ]);
  });

  it.each([
    [
      'inhibit_rules:\n  equal: [a]',
      'on its own line with "- "',
      'inhibit_rules:\n- equal: [a]\n  source_matchers: [b=1]',
    ],
    ['global:\n- resolve_timeout: 1m', 'without "- "', 'global:\n  resolve_timeout: 1m'],
    ['global: { resolve_timeout: [1m] }', 'a single value', 'global: { resolve_timeout: 1m }'],
    [
      'time_intervals: [{ name: a, time_intervals: [months: may] }]',
      'put the items in [ ]',
      'time_intervals: [{ name: a, time_intervals: [months: [may]] }]',
    ],
  ])('for %j, whose key has no example, gives a valid file', (mistake, advice, corrected) => {
    expect(findingsOf(atTop(mistake))).toContain(advice);
    expect(findingsOf(atTop(corrected))).toBe('');
  });
});

it.each([
  `matchers: ['a="=b"']`,
  `matchers: ['a="b=="', 'c="==d"']`,
  'group_by: [主机, service.name]',
  "group_by: ['...']",
  "labels: { equal: 'a, b' }",
])('%s gets no advice', (setting) => {
  expect(findingsOf(inRoute(setting))).toBe('');
});
