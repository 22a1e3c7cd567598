import { finish } from '../../../base/time-slices.ts';
import { loadConfig, type LoadedConfig } from '../../load.ts';
import { type ConfigProblem, formatProblem } from '../../problem.ts';
import { certificateWarnings } from '../../warnings/certificates.ts';
import { type LoadedTeams, loadTeams } from '../load-teams.ts';
import type { SavedVersions } from '../saved-versions.ts';

export const MAIN = `route:
  receiver: default
  routes: [{ matchers: ['audit="true"'], receiver: audit }]
receivers: [{ name: default }, { name: audit, webhook_configs: [{ url: 'http://audit/' }] }]
`;
export const EXTENSIONS = `teams: { directory: teams }
contact_methods: [{ name: push, webhook_configs: [{ url: '\${person.url}' }] }]
`;

export type Loaded = LoadedConfig & { readonly teams: LoadedTeams };

interface Options {
  readonly main?: string;
  readonly extensions?: string;
  /** The result of the previous load, for a reload. */
  readonly running?: Loaded;
  /** What the previous process has saved, for a restart. */
  readonly saved?: SavedVersions;
}

/** A team's file of eight lines, whose receiver pages one person. */
export function teamFile(name: string, person = `${name}-person`): string {
  return `route: { receiver: ${name} }
receivers:
  - name: ${name}
    webhook_configs: [{ url: 'http://${name}/' }]
    escalation: { schedule: ${name}, steps: [{ by: push }] }
people: [{ name: ${person}, url: 'http://push/${person}' }]
schedules:
  - { name: ${name}, location: UTC, rotations: [{ start: '2020-01-06T09:00', members: [${person}] }] }
`;
}

/** Loads as the server does. `texts` are the files of `etc/teams`, by team name. */
export function load(
  texts: Readonly<Record<string, string>>,
  { main = MAIN, extensions = EXTENSIONS, running, saved }: Options = {},
): Loaded {
  const options = {
    file: 'main/alertmanager.yml',
    text: main,
    extensions: { file: 'etc/extensions.yml', text: extensions },
    mode: 'fallback',
    skipUndefinedReferences: true,
  } as const;
  const loaded = loadConfig(options);
  const settings = loaded.config.extensions?.teams;
  if (settings === undefined) throw new Error('the extensions have no teams');
  const { directory } = settings;
  const files = Object.entries(texts).map(([name, text]) => ({
    file: `${directory}/${name}.yml`,
    text,
  }));
  const text = { directory, files, unreadable: [], skipped: [] };
  const check = (each: LoadedConfig): readonly ConfigProblem[] =>
    certificateWarnings(each, (path) => {
      throw new Error(`no such file: ${path}`);
    });
  const shared = { loaded, options, settings, saved, check };
  return finish(loadTeams(shared, text, running?.teams.versions));
}

export function errorsOf({ teams }: Loaded): readonly string[] {
  return teams.invalid.flatMap(({ problems }) => problems.map(formatProblem));
}
