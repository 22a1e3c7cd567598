import { describe, expect, it } from '@jest/globals';
import { type LoadedConfig, loadConfig } from '../load.ts';
import { formatWarning, redactConfigError } from '../problem.ts';
import { messageOf } from '../../base/errors.ts';
import { templateLocator } from '../template-texts.ts';
import { combinedText } from './read.ts';
import type { ExtensionsText } from './texts.ts';

const MAIN = `route: { receiver: db, routes: [{ receiver: web }] }
receivers:
  - { name: db, webhook_configs: [{ url: 'http://db/' }] }
  - { name: web, webhook_configs: [{ url: 'http://web/' }] }
`;
const COMMON = `contact_methods: [{ name: push, webhook_configs: [{ url: '\${person.url}' }] }]
acknowledge: { link_key_file: link.key }
`;

const team = (name: string, person: string): string => `people:
  - { name: ${person}, url: 'http://push/${person}' }
schedules:
  - name: ${name}
    location: UTC
    rotations: [{ start: '2020-01-06T09:00', members: [${person}] }]
receivers: [{ name: ${name}, escalation: { schedule: ${name}, steps: [{ by: push }] } }]
acknowledge: { announce_to: [${name}] }
`;
const TEAMS = { common: COMMON, db: team('db', 'ann'), web: team('web', 'ben') };

type Texts = Readonly<Record<string, string>>;

function directoryOf(texts: Texts, directory = 'teams'): ExtensionsText {
  const files = Object.entries(texts).map(([name, text]) => ({
    file: `${directory}/${name}.yml`,
    text,
  }));
  return { directory, files };
}

function load(texts: Texts, skipUndefinedReferences = false): LoadedConfig {
  const extensions = directoryOf(texts);
  const options = { mode: 'fallback', skipUndefinedReferences } as const;
  return loadConfig({ file: 'main.yml', text: MAIN, extensions, ...options });
}

/** As the server reports it. */
function errorOf(texts: Texts): string {
  try {
    load(texts);
  } catch (error) {
    return messageOf(redactConfigError(error));
  }
  return 'no error';
}

describe('skipped files', () => {
  it('warns about the skipped entries and the empty files of a directory', () => {
    const extensions = {
      ...directoryOf({ ...TEAMS, later: '# To do\n' }),
      skipped: [{ file: 'teams/eu', kind: 'subdirectory' }] as const,
    };
    const { warnings } = loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions });
    expect(warnings.map(formatWarning)).toEqual([
      expect.stringMatching(/^teams\/eu:1:1: subdirectories are not read.*\[file_skipped]$/),
      expect.stringMatching(/^teams\/later.yml:1:1: file has no settings.*\[file_skipped]$/),
    ]);
  });
});

describe('a directory of extensions files', () => {
  it('concatenates lists, merges sections, and resolves paths from the directory', () => {
    const { extensions } = load(TEAMS).config;
    expect(extensions?.schedules.map(({ name }) => name)).toEqual(['db', 'web']);
    expect(extensions?.acknowledge).toMatchObject({
      linkKeyFile: 'teams/link.key',
      announceTo: ['db', 'web'],
    });
  });

  it('skips empty files and keys without a value', () => {
    const empty = { a: '', b: '# Soon.\n', c: '---\n', d: 'schedules:\nacknowledge:\n' };
    expect(load({ ...empty, ...TEAMS }).config.extensions?.schedules).toHaveLength(2);
    expect(load(empty).config.extensions?.schedules).toEqual([]);
  });

  it('keeps the meaning of a section that is empty in every file', () => {
    expect(load({ a: 'relay:\n', b: 'relay:\n' }).config.extensions?.relay).toBeDefined();
    expect(errorOf({ ...TEAMS, x: 'access:\n' })).toMatch(/^teams\/x\.yml:1:\d+: access/);
  });

  it.each<[string, Texts, string | RegExp]>([
    [
      'an invalid value, with its index in that file',
      { web: TEAMS.web.replace('location', 'locaton') },
      /^teams\/web\.yml:5:5: schedules\[0\]\.locaton: field locaton not found/,
    ],
    [
      'the syntax errors of all files',
      { db: 'people: [\n', web: '\n\ta: b\n' },
      /^teams\/db\.yml:\d+:\d+: yaml: .*\nteams\/web\.yml:2:1: yaml: /,
    ],
    [
      'a name in two files',
      { x: '\npeople: [{ name: eve }, { name: ben }]\n' },
      /^teams\/x\.yml:2:33: people\[1\]\.name: "ben" is not unique in people \(first defined in teams\/web\.yml:2\)/,
    ],
    [
      'a receiver that two files extend',
      { x: 'receivers: [{ name: db }]\n' },
      'receiver "db" is not unique (first defined in teams/db.yml:7)',
    ],
    [
      'a setting in two files',
      { x: 'acknowledge:\n  link_key_file: link.key\n' },
      /^teams\/x\.yml:2:3: acknowledge\.link_key_file: already set in teams\/common\.yml:2: set it in one file$/,
    ],
    [
      'a nested map in two files',
      { x: 'access: { proxy: { from: [10.0.0.0/8] } }', y: 'access: { proxy: { from: [] } }' },
      /^teams\/y\.yml:1:11: access\.proxy: already set in teams\/x\.yml:1/,
    ],
    [
      'a map instead of a list, without blaming the files that follow',
      { common: `${COMMON}schedules: { name: x }\n` },
      /^teams\/common\.yml:3:12: schedules: cannot unmarshal !!map into a list.*$/,
    ],
    [
      'a file that is not a map',
      { common: '- name: ann\n' },
      /^teams\/common\.yml:1:1: cannot unmarshal !!seq into a mapping.*$/,
    ],
    [
      'both the contact method and the person whose field it rejects',
      { web: TEAMS.web.replace('http://push/ben', 'nowhere') },
      /^teams\/common\.yml:1:.* for person ben \(teams\/web\.yml:2\)/,
    ],
  ])('reports %s', (_title, texts, message) => {
    expect(errorOf({ ...TEAMS, ...texts })).toMatch(message);
  });

  it('reports warnings and skipped references in their own files', () => {
    const text = 'people: [{ name: NAME, url: "http://push/${ID}" }]\n---\ncompact: true\n';
    const { warnings, config } = load(
      {
        ...TEAMS,
        x: text.replace('NAME', 'eve'),
        y: text.replace('NAME', 'fay'),
        z: 'receivers: [{ name: gone }]\n',
      },
      true,
    );
    expect(warnings.map(formatWarning).filter((each) => /^teams\/[xy]/.test(each))).toEqual([
      expect.stringMatching(/^teams\/x\.yml:1:28: people\[0\]\.url: .*\[variable_not_expanded\]/),
      expect.stringMatching(/^teams\/y\.yml:1:28: people\[0\]\.url: .*\[variable_not_expanded\]/),
      expect.stringMatching(/^teams\/x\.yml:2:1: .*\[document_ignored\]/),
      expect.stringMatching(/^teams\/y\.yml:2:1: .*\[document_ignored\]/),
    ]);
    expect(config.extensions?.skippedReferences).toMatchObject([
      { file: 'teams/z.yml', line: 1, path: 'receivers[0].name' },
    ]);
  });

  it('names the file of a template that fails', () => {
    const slack = "slack_configs: [{ api_url: 'http://x/', title: '{{ .A }}' }]";
    const { config } = load({
      db: 'receivers: [{ name: db }]',
      web: `receivers: [{ name: web, ${slack} }]`,
    });
    expect(templateLocator(config)('web', '{{ .A }}')).toBe(
      'teams/web.yml: receivers[0].slack_configs[0].title',
    );
  });

  it('has a hash that depends on the files, but not on the path of the directory', () => {
    const hashed = (texts: Texts, path?: string): string => combinedText(directoryOf(texts, path));
    expect(hashed(TEAMS, '/etc/tocsin')).toBe(hashed(TEAMS));
    expect(hashed({ a: 'x', b: 'y' })).not.toBe(hashed({ a: 'xy', b: '' }));
  });
});
