import { describe, expect, it } from '@jest/globals';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { invalidTeamFiles } from './invalid-team-files.ts';
import { SavedVersions } from './saved-versions.ts';
import { errorsOf, EXTENSIONS, load, type Loaded, MAIN, teamFile } from './testing/teams.ts';

const TEAMS = { api: teamFile('api'), db: teamFile('db'), web: teamFile('web') };

/** The text that is in effect for each team. */
function versionsOf({ teams }: Loaded): Record<string, string> {
  return Object.fromEntries(Array.from(teams.versions, ([name, { text }]) => [name, text]));
}

describe.each([
  ['a syntax error', `${TEAMS.db}]`],
  ['an undefined receiver', TEAMS.db.replace('receiver: db', 'receiver: x')],
  ['an undefined contact method', TEAMS.db.replace('by: push', 'by: x')],
  ['a person for whom a shared contact method fails', TEAMS.db.replace('http://push', 'push')],
  ["another team's receiver", TEAMS.db.replace('receiver: db', 'receiver: web')],
  ["another team's schedule", TEAMS.db.replace('schedule: db', 'schedule: web')],
  ["another team's person", TEAMS.db.replace('[db-person]', '[web-person]')],
  ['a person named everyone', teamFile('db', 'everyone')],
  ["another team's sign-in name", TEAMS.db.replace('db-person,', 'db-person, user: web-person,')],
])('a team file with %s', (_title, db) => {
  it('is omitted at startup', () => {
    const loaded = load({ ...TEAMS, db });
    expect(versionsOf(loaded)).toEqual({ api: TEAMS.api, web: TEAMS.web });
    expect(loaded.config.route.routes.map(({ receiver }) => receiver)).toEqual([
      'api',
      'web',
      'audit',
    ]);
    expect(invalidTeamFiles(loaded.teams)).toMatchObject([
      { team: 'db', hasPreviousVersion: false },
    ]);
  });

  it("keeps its previous version over several reloads, which apply the others' changes", () => {
    const web = TEAMS.web.replace('http://web/', 'http://new/');
    const running = load({ ...TEAMS, db }, { running: load(TEAMS) });
    const loaded = load({ ...TEAMS, db, web }, { running });
    expect(versionsOf(loaded)).toEqual({ ...TEAMS, web });
    expect(invalidTeamFiles(loaded.teams)).toMatchObject([
      { team: 'db', hasPreviousVersion: true },
    ]);
    expect(errorsOf(load(TEAMS, { running: loaded }))).toEqual([]);
  });
});

it('rejects only the team of a person whose field names a missing certificate', () => {
  const extensions = `${EXTENSIONS.trimEnd().slice(0, -1)},
  { name: tls, webhook_configs: [{ url: 'https://push/', http_config: { tls_config: { ca_file: '\${person.ca}' } } }] }]`;
  const db = TEAMS.db
    .replace('by: push', 'by: tls')
    .replace(/url: 'http:..push.*'/, 'ca: none.pem');
  const started = load({ ...TEAMS, db }, { extensions });
  expect(versionsOf(started)).toEqual({ api: TEAMS.api, web: TEAMS.web });
  expect(errorsOf(started)).toEqual([expect.stringContaining('none.pem')]);
  const reloaded = load({ ...TEAMS, db }, { extensions, running: load(TEAMS, { extensions }) });
  expect(versionsOf(reloaded)).toEqual(TEAMS);
});

describe('a name in two teams', () => {
  const db = teamFile('db', 'alice');

  it('stays with the team that runs with it, even if that team has changed too', () => {
    const running = load({ db });
    for (const current of [db, `${db}# Edited.`]) {
      const loaded = load({ api: teamFile('api', 'alice'), db: current }, { running });
      expect(versionsOf(loaded)).toEqual({ db: current });
      expect(errorsOf(loaded)[0]).toContain(
        'person "alice" is already defined in etc/teams/db.yml',
      );
    }
  });

  it('stays with the team that ran with it before a restart', () => {
    let content: string | undefined;
    const file = {
      read: () => content,
      write: (text: string) => Promise.resolve(void (content = text)),
    };
    new SavedVersions(file, new MemoryLogger()).save(load({ api: TEAMS.api, db }).teams.versions);
    const files = { api: teamFile('api', 'alice'), db };
    const saved = new SavedVersions(file, new MemoryLogger());
    expect(versionsOf(load(files, { saved }))).toEqual({ db });
    expect(versionsOf(load(files))).toEqual({ api: files.api });
  });

  it('stays with the original of a copied file at startup', () => {
    expect(versionsOf(load({ api: db, db }))).toEqual({ db });
  });

  it('is not taken by a file that is invalid', () => {
    const api = teamFile('api', 'alice').replace('by: push', 'by: x');
    expect(versionsOf(load({ api, db }))).toEqual({ db });
  });

  it('can move from one team to another in one reload', () => {
    const moved = { api: teamFile('api', 'alice'), db: TEAMS.db };
    expect(versionsOf(load(moved, { running: load({ api: TEAMS.api, db }) }))).toEqual(moved);
  });
});

describe('a person in the shared files', () => {
  it('can be a member in several teams, even if one has a receiver of that name', () => {
    const extensions = `${EXTENSIONS}people: [{ name: web, url: 'http://push/' }]`;
    const db = TEAMS.db.replace('[db-person]', '[web]');
    const web = TEAMS.web.replace('[web-person]', '[web]');
    expect(errorsOf(load({ db, web }, { extensions }))).toEqual([]);
  });
});

describe("a schedule's member who is not in the team's people", () => {
  const receiver = (name: string): string =>
    `{ name: ${name}, webhook_configs: [{ url: 'http://x/' }] }`;
  const db = TEAMS.db.replace('[db-person]', '[carol]');
  const escalation = 'escalation: { schedule: db, steps: [{ by: push }] }';
  const withReceiver = TEAMS.web.replace('receivers:', `receivers:\n  - ${receiver('carol-push')}`);
  const withPerson = teamFile('web', 'carol');

  it.each([
    ['a step', db],
    ['on_call', db.replace(escalation, 'on_call: { schedule: db, suffix: -push }')],
    [
      'a notice',
      db
        .replace(escalation, '')
        .replace('UTC,', 'UTC, notices: [{ name: soon, before: 1h, by: push }],'),
    ],
  ])("cannot be another team's receiver in %s", (_title, text) => {
    expect(errorsOf(load({ db: text, web: withReceiver }))).toEqual([
      expect.stringMatching(/db.yml.* receiver "carol-push" belongs to etc\/teams\/web.yml/),
    ]);
  });

  it.each([
    ['receiver', withReceiver],
    ['person', withPerson],
  ])('stays a shared receiver if another team adds a %s that would hide it', (_title, web) => {
    const main = MAIN.replace('receivers: [', `receivers: [${receiver('carol')}, `);
    const extensions = `${EXTENSIONS}receivers: [{ name: audit, ${escalation} }]
${db.slice(db.indexOf('schedules:'))}`;
    for (const loaded of [load({ db, web }, { main }), load({ web }, { main, extensions })])
      expect(errorsOf(loaded)).toEqual([
        expect.stringMatching(/^etc\/teams\/web.yml.* instead of receiver "carol"/),
      ]);
  });

  it("can be a former member with the name of another team's person", () => {
    const rotations = `members: [carol], end: '2021-01-04T09:00' }, { start: '2021-01-04T09:00', members: [db-person]`;
    const text = db.replace('members: [carol]', rotations);
    expect(errorsOf(load({ db: text, web: withPerson }))).toEqual([]);
  });
});

describe('a reload', () => {
  it('removes a team whose file is deleted', () => {
    expect(versionsOf(load({ db: TEAMS.db }, { running: load(TEAMS) }))).toEqual({ db: TEAMS.db });
  });

  it('keeps a team whose file is truncated, and only warns about a new empty file', () => {
    const loaded = load({ ...TEAMS, db: '', later: '# To do' }, { running: load(TEAMS) });
    expect(versionsOf(loaded)).toEqual(TEAMS);
    expect(loaded.teams.invalid.map(({ name }) => name)).toEqual(['db']);
    expect(loaded.warnings).toMatchObject([{ code: 'file_skipped', file: 'etc/teams/later.yml' }]);
  });

  it('fails if the shared files break a running team, unless its file changes with them', () => {
    const options = {
      extensions: EXTENSIONS.replace('name: push', 'name: app'),
      running: load({ db: TEAMS.db }),
    };
    for (const db of [TEAMS.db, `${TEAMS.db}# Edited.`])
      expect(() => load({ db }, options)).toThrow('undefined contact method "push"');
    expect(errorsOf(load({ db: TEAMS.db.replace('by: push', 'by: app') }, options))).toEqual([]);
  });
});

describe('invalidTeamFiles', () => {
  it('redacts secrets', () => {
    const loaded = load({ db: TEAMS.db.replace("url: 'http://db/'", "timeout: 's3cr3t-t0k3n'") });
    expect(errorsOf(loaded).join()).toContain('s3cr3t');
    expect(JSON.stringify(invalidTeamFiles(loaded.teams))).not.toContain('s3cr3t');
  });
});
