import { basename } from 'node:path';
import { finish } from '../../../base/time-slices.ts';
import { messageOf } from '../../../base/errors.ts';
import { NodeTemplateFiles } from '../../../base/node/template-files.ts';
import { readTextFile } from '../../../base/node/text-file.ts';
import { VirtualClock } from '../../../base/time/virtual-clock.ts';
import type { ConfigPaths, ReplayRequest } from '../replayer.ts';
import type { Config } from '../../../config/config.ts';
import { readExtensions } from '../../../config/extension-files/read.ts';
import { type FileText, filesOf } from '../../../config/extension-files/texts.ts';
import { loadConfig, type LoadOptions } from '../../../config/load.ts';
import {
  type ConfigWarning,
  formatPath,
  type Path,
  redactConfigError,
} from '../../../config/problem.ts';
import { loadWithTeams, withTeams } from '../../../config/teams/load-teams.ts';
import type { TeamsText } from '../../../config/teams/read.ts';
import { rotationWarnings } from '../../../config/warnings/rotations.ts';
import { scheduleConflictWarnings } from '../../../config/warnings/schedule-conflicts.ts';
import { scheduleGapWarnings } from '../../../config/warnings/schedule-gaps.ts';
import { templateWarnings } from '../../../config/warnings/templates.ts';
import { matchersKey } from '../../../labels/matchers/equivalence.ts';
import { matcherModeOf } from '../../../labels/matchers/matcher-parser.ts';
import type { Pairs } from '../../../labels/pairs.ts';
import type { ReceiverConfig } from '../../../receivers/schema.ts';
import { type Route, RouteTree } from '../../../routing/tree/route.ts';
import { readTemplateFiles } from '../../../templates/template-files.ts';
import { type ConfigFactory, offlineConfig } from '../../../app/virtual/offline-config.ts';
import { type Destination, destinationsOf } from './destinations.ts';
import { digestOf, type TemplateResolver } from './digest.ts';

/** A node of the main file or of a team's file. */
interface Place {
  readonly path: string;
  /** `file:line`. */
  readonly location: string;
  /** `route.routes[0] (alertmanager.yml:8)`. */
  readonly name: string;
}

export interface LocatedRoute extends Place {
  readonly route: Route;
  /** Like `route.key`, but equal for equivalent matchers. */
  readonly key: string;
  /** After renames. */
  readonly receiver: string;
  /** The root comes first. */
  readonly ancestors: readonly LocatedRoute[];
}

/** One side of a comparison. */
export interface ReplayConfig {
  readonly config: Config;
  readonly configOf: ConfigFactory;
  /** In the order of the file. */
  readonly routes: readonly LocatedRoute[];
  readonly receivers: ReadonlyMap<string, ReceiverConfig>;
  /** By the receiver's name after renames. */
  readonly destinations: ReadonlyMap<string, readonly Destination[]>;
  /** Digests of the sections that replay does not run, by name. */
  readonly unplayed: ReadonlyMap<string, string>;
  /** The warnings of `check-config --skip-secret-files`, at the end of the recording. */
  readonly warnings: readonly ConfigWarning[];
  /** Whether each pattern of `templates`, as written, matches a file. */
  readonly templatePatterns: ReadonlyMap<string, boolean>;
  readonly resolveTemplates: TemplateResolver;
  readonly match: (labels: Pairs) => readonly LocatedRoute[];
  readonly locate: (path: Path) => Place;
  readonly rename: (receiver: string) => string;
}

/** Reads the configuration files and the templates, and nothing else. */
export async function loadReplayConfig(
  paths: ConfigPaths,
  { features, env, renames, recording }: ReplayRequest,
): Promise<ReplayConfig> {
  const options = {
    file: paths.main,
    text: await read(paths.main, readTextFile),
    extensions:
      paths.extensions === undefined ? undefined : await read(paths.extensions, readExtensions),
    mode: matcherModeOf(features),
    env,
  };
  const loaded = await redacting(() => loadWithTeams(options));
  const { config, locators } = loaded;
  const configOf = await offlineConfig(withoutGeneratedAlerts(config));
  // Rejects invalid templates before the other configuration is played.
  const { library } = configOf(new VirtualClock(recording.toMs));
  const warnings = [
    ...loaded.warnings,
    ...finish(templateWarnings(loaded, library, recording.toMs)),
    ...scheduleGapWarnings(loaded, library.zones, recording.toMs),
    ...scheduleConflictWarnings(loaded, library.zones, recording.toMs),
    ...rotationWarnings(loaded, library.zones, recording.toMs),
  ];

  const rename = (receiver: string): string => renames.get(receiver) ?? receiver;
  const locate = (keys: Path): Place => {
    const found = locators.main.locate(keys);
    const [path, location] = [formatPath(found.path), `${found.file}:${found.line}`];
    return { path, location, name: `${path} (${location})` };
  };
  const tree = new RouteTree(config.route);
  const routes = new Map<Route, LocatedRoute>();
  const visit = (route: Route, path: Path, ancestors: readonly LocatedRoute[]): void => {
    const key = (ancestors.at(-1)?.key ?? '') + matchersKey(route.matchers);
    const receiver = rename(route.options.receiver);
    const located = { ...locate(path), route, key, receiver, ancestors };
    routes.set(route, located);
    for (const [index, child] of route.routes.entries())
      visit(child, [...path, 'routes', index], [...ancestors, located]);
  };
  visit(tree.root, ['route'], []);
  const match: ReplayConfig['match'] = (labels) =>
    tree.match(labels).flatMap((route) => routes.get(route) ?? []);
  const written = await redacting(() => loadAsWritten(options, loaded.teamsText));
  const resolveTemplates: TemplateResolver = (text) => library.fingerprint(text);
  const destinations = new Map(
    written.receivers.map((each) => [
      rename(each.name),
      destinationsOf(each, rename(each.name), resolveTemplates),
    ]),
  );
  const templatePatterns = new Map<string, boolean>();
  for (const [index, pattern] of config.templates.entries()) {
    const sources = await readTemplateFiles([pattern], new NodeTemplateFiles());
    templatePatterns.set(written.templates[index] ?? pattern, sources.length > 0);
  }
  const receivers = new Map(config.receivers.map((each) => [each.name, each]));
  return {
    config,
    configOf,
    routes: [...routes.values()],
    receivers,
    destinations,
    unplayed: unplayedSections(written),
    warnings,
    templatePatterns,
    resolveTemplates,
    match,
    locate,
    rename,
  };
}

/** Errors end up in CI logs. */
async function redacting<T>(load: () => T | Promise<T>): Promise<T> {
  try {
    return await load();
  } catch (error) {
    throw redactConfigError(error);
  }
}

/** Loads the files as if they were in the working directory, so that a relative path is equal in two checkouts. */
function loadAsWritten({ extensions, ...main }: LoadOptions, teams: TeamsText | undefined): Config {
  const moved = ({ file, text }: FileText): FileText => ({ file: basename(file), text });
  const inWorkingDirectory = extensions && {
    directory: '.',
    files: filesOf(extensions).map(moved),
  };
  const options = { ...main, ...moved(main), extensions: inWorkingDirectory };
  return withTeams(loadConfig(options), options, teams).config;
}

function read<T>(file: string, reader: (path: string) => Promise<T>): Promise<T> {
  return reader(file).catch((error: unknown) => {
    throw new Error(
      `failed to read the configuration ${JSON.stringify(file)}: ${messageOf(error)}`,
    );
  });
}

/** These create alerts or send messages, so a mistake in them loses pages that no recording shows. */
function unplayedSections({ extensions }: Config): ReadonlyMap<string, string> {
  if (extensions === undefined) return new Map();
  const { expectedAlerts, sources, schedules, relay, smtpOAuth2 } = extensions;
  const named = (noun: string, items: readonly { readonly name: string }[]) =>
    items.map((item) => [`${noun} ${JSON.stringify(item.name)}`, item] as const);
  const sections = [
    ...named('expected alert', expectedAlerts),
    ...named('source', sources),
    ...schedules.flatMap(({ name, notices = [] }) =>
      named(`schedule ${JSON.stringify(name)}, notice`, notices),
    ),
    ...Object.entries({ relay, smtp_oauth2: smtpOAuth2 }).filter(([, each]) => each !== undefined),
  ];
  return new Map(sections.map(([name, content]) => [name, digestOf(content)]));
}

/** Only recorded alerts may fire: no shift notices, and no alerts for heartbeats, which replay does not resend. */
function withoutGeneratedAlerts(config: Config): Config {
  const { extensions } = config;
  if (extensions === undefined) return config;
  const schedules = extensions.schedules.map((schedule) => ({ ...schedule, notices: [] }));
  return { ...config, extensions: { ...extensions, schedules, expectedAlerts: [] } };
}
