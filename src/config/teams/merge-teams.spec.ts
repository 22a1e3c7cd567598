import { describe, expect, it } from '@jest/globals';
import { finish } from '../../base/time-slices.ts';
import { printYaml } from '../../go/yaml/print.ts';
import { LabelSet } from '../../labels/label-set.ts';
import { routesByName } from '../../routing/dispatch/match-routes.ts';
import { RouteTree } from '../../routing/tree/route.ts';
import { loadConfig } from '../load.ts';
import { printableTree } from '../marshal/tree.ts';
import { formatWarning } from '../problem.ts';
import { templateLocator } from '../template-texts.ts';
import { errorsOf, EXTENSIONS, load, type Loaded, MAIN, teamFile } from './testing/teams.ts';

const DB = teamFile('db');
const TEAMS = { db: DB, web: teamFile('web') };
const WITH_ACCESS = `${EXTENSIONS}access: { grants: [{ to: [anyone], role: sender }] }`;

function receiversOf({ config }: Loaded, labels: Record<string, string>): string[] {
  return new RouteTree(config.route)
    .match(LabelSet.of(labels))
    .map(({ options }) => options.receiver);
}

describe("a team's route", () => {
  it("gets the team's alerts, which continue to the main file's routes", () => {
    const loaded = load(TEAMS);
    expect(receiversOf(loaded, { team: 'db' })).toEqual(['db']);
    expect(receiversOf(loaded, { team: 'web', audit: 'true' })).toEqual(['web', 'audit']);
    expect(receiversOf(loaded, { team: 'other' })).toEqual(['default']);
    expect(loaded.warnings).toEqual([]);
  });

  it('matches the label, or else the matchers from the shared file', () => {
    const settings = `directory: teams, label: 团队, matchers: { db: ['service=~"pg|my"'], gone: [a=b] }`;
    const extensions = EXTENSIONS.replace('directory: teams', settings);
    const loaded = load({ db: DB, '支付 "组"': teamFile('pay') }, { extensions });
    expect(receiversOf(loaded, { service: 'pg' })).toEqual(['db']);
    expect(receiversOf(loaded, { 团队: 'db' })).toEqual(['default']);
    expect(receiversOf(loaded, { 团队: '支付 "组"' })).toEqual(['pay']);
    expect(loaded.warnings.map(formatWarning)).toEqual([
      expect.stringContaining('teams.matchers.gone: team "gone" has no file in etc/teams'),
    ]);
  });

  it('changes the ID and the name of no other route, even one with the same matchers', () => {
    const main = MAIN.replace('audit="true"', 'team="db"');
    const identities = (texts: Record<string, string>): string[] =>
      Array.from(
        routesByName(new RouteTree(load(texts, { main }).config.route).routes),
        ([name, { id, options }]) => `${options.receiver} ${name} ${id}`,
      );
    expect(identities(TEAMS)).toEqual(expect.arrayContaining(identities({ web: TEAMS.web })));
  });
});

describe("a team's scope", () => {
  it('limits both sides of its inhibition rules, its silences and its grants', () => {
    const db = `${DB}inhibit_rules: [{ source_matchers: [a=b], target_match: { c: d }, target_matchers: }]
silences: [{ name: all }, { name: other, matchers: [team=web] }]
grants: [{ to: ['group:db'], role: responder }]`;
    const { inhibitRules, extensions } = load({ db }, { extensions: WITH_ACCESS }).config;
    const scopes = [
      ...inhibitRules.flatMap((rule) => [rule.sourceMatchers, rule.targetMatchers]),
      ...(extensions?.silences ?? []).map(({ matchers }) => matchers),
      ...(extensions?.access?.grants ?? []).map(({ matchers }) => matchers),
    ];
    expect(scopes.map(String)).toEqual([
      'a="b",team="db"',
      'c="d",team="db"',
      'team="db"',
      'team="db",team="web"',
      '',
      'team="db"',
    ]);
  });

  it("applies to its schedules, so that the team's responders can override them", () => {
    const { extensions } = load(TEAMS).config;
    expect(extensions?.schedules.map(({ matchers }) => String(matchers))).toEqual([
      'team="db"',
      'team="web"',
    ]);
  });

  it('does not turn on access control', () => {
    const { config, warnings } = load({ db: `${DB}grants: [{ to: [anyone], role: responder }]` });
    expect(config.extensions?.access).toBeUndefined();
    expect(warnings.map(({ code }) => code)).toEqual(['grants_ignored']);
  });

  it('cannot be empty', () => {
    const extensions = 'teams: { directory: teams, matchers: { db: [] } }';
    expect(() => load(TEAMS, { extensions })).toThrow('teams.matchers.db: invalid matchers');
  });
});

describe("an error in a team's file", () => {
  const withRoute = (route: string): string => DB.replace('{ receiver: db }', route);
  it.each([
    [
      'a global setting',
      `${DB}global: { resolve_timeout: 1m }`,
      '9:1: global: not allowed in a team file',
    ],
    [
      'a global extension',
      `${DB}acknowledge: { for: 1m }`,
      '9:1: acknowledge: not allowed in a team file',
    ],
    [
      'a misspelled key',
      `${DB}silence: []`,
      '9:1: silence: field silence not found, did you mean silences?',
    ],
    [
      'a section of another type',
      `${DB}silences: {}`,
      '9:11: silences: cannot unmarshal !!map into a list',
    ],
    ['no route', 'people: []', '1:1: route: missing route'],
    [
      'matchers in the top route',
      withRoute('{ match: { a: b } }'),
      "1:17: route.match: a team's top route must not",
    ],
    [
      'continue in the top route',
      withRoute('{ continue: false }'),
      "1:20: route.continue: a team's top route always",
    ],
    [
      'an undefined receiver',
      withRoute('{ routes: [{ receiver: x }] }'),
      '1:31: route.routes[0].receiver: undefined receiver "x"',
    ],
    [
      'an invalid integration',
      DB.replace('http://db/', 'db'),
      '4:30: receivers[0].webhook_configs[0].url: ',
    ],
    [
      'an undefined member',
      DB.replace('[db-person]', '[x]'),
      '5:17: receivers[0].escalation: undefined member "x"',
    ],
    [
      'a name of the main file',
      DB.replace('  - name: db\n', '  - name: audit\n  - name: db\n'),
      '3:11: receivers[0].name: notification config name "audit" is not unique (first defined in main/alertmanager.yml:4)',
    ],
    [
      'a generated name',
      DB.replace('name: db\n', 'name: web/fallback\n'),
      '3:11: receivers[0].name: invalid name',
    ],
    [
      'an admin grant',
      `${DB}grants: [{ to: [anyone], role: admin }]`,
      '9:32: grants[0].role: invalid role: expected responder',
    ],
    [
      'an invalid subject',
      `${DB}grants: [{ to: [db], role: responder }]`,
      '9:17: grants[0].to[0]: invalid subject',
    ],
    [
      'empty matchers',
      `${DB}silences: [{ name: a, matchers: [] }]`,
      '9:33: silences[0].matchers: at least one matcher',
    ],
  ])('is located for %s', (_title, db, expected) => {
    const loaded = load({ api: teamFile('api'), ...TEAMS, db }, { extensions: WITH_ACCESS });
    expect(errorsOf(loaded)).toEqual([expect.stringContaining(`etc/teams/db.yml:${expected}`)]);
    expect([...loaded.teams.versions.keys()]).toEqual(['api', 'web']);
  });
});

describe('the merged configuration', () => {
  it('locates warnings and templates in the file that has them', () => {
    const shadowed = 'routes: [{ matchers: [a=b] }, { matchers: [a=b] }]';
    const web = TEAMS.web.replace('web }', `web, ${shadowed} }`).replace("web/'", "web/{{ .X }}'");
    const main = MAIN.replace('audit }]', `audit }, { matchers: ['audit="true"'] }]`);
    const { warnings, config } = load({ ...TEAMS, web }, { main });
    expect(warnings.map(formatWarning)).toEqual([
      expect.stringMatching(
        /^etc\/teams\/web.yml:1:\d+: route.routes\[1]: .* route.routes\[0] \(line 1\)/,
      ),
      expect.stringMatching(
        /^main\/alertmanager.yml:3:\d+: route.routes\[1]: .* route.routes\[0] \(line 3\)/,
      ),
    ]);
    expect(templateLocator(config)('web', 'http://web/{{ .X }}')).toContain(
      'etc/teams/web.yml: receivers[0].',
    );
  });

  it("resolves the paths of all of a team's integrations against the main file", () => {
    const entry = "{ url: 'http://db/', http_config: { bearer_token_file: db.token } }";
    const db = `route: { receiver: db }
receivers: [{ name: db, webhook_configs: [${entry}], http_configs: [${entry}] }]`;
    const receiver = load({ db }).config.receivers.find(({ name }) => name === 'db');
    const paths = receiver?.integrations.map(
      (each) => /[\w/]*\.token/.exec(JSON.stringify(each.config))?.[0],
    );
    expect(paths).toEqual(['main/db.token', 'main/db.token']);
  });

  it('prints as a main file that loads without the extensions, with or without its secrets', () => {
    const db = `route:
  receiver: db
  group_by: []
  routes: [&night { matchers: [a=b], mute_time_intervals: [db-night] }, { <<: *night, matchers: [c=d] }]
time_intervals: [{ name: db-night, time_intervals: [{ times: [{ start_time: 00:00, end_time: 06:00 }] }] }]
receivers: [{ name: db, digest: false, pagerduty_configs: [{ routing_key: 0123, details: { a: 'no', b: 1 } }] }]`;
    const { config, locators } = load({ ...TEAMS, db });
    const reload = (text: string) =>
      loadConfig({ text, file: 'main/merged.yml', mode: 'fallback' }).config;
    const printed = finish(printYaml(printableTree(locators.main.tree ?? [])));
    expect(printed).toContain('routing_key: 0123');
    expect(reload(printed).marshalled).toBe(config.marshalled);
    expect(reload(printed).route.routes[0]?.groupBy).toEqual([]);
    expect(config.marshalled).not.toContain('0123');
    expect(reload(config.marshalled).receivers.map(({ name }) => name)).toEqual([
      'default',
      'audit',
      'db',
      'web',
    ]);
  });
});
