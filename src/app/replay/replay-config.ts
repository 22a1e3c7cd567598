import { messageOf } from '../../base/errors.ts';
import { readTextFile } from '../../base/node/text-file.ts';
import { VirtualClock } from '../../base/virtual-clock.ts';
import type { ConfigPaths, ReplayRequest } from '../../cli/replay/replayer.ts';
import type { Config } from '../../config/config.ts';
import type { FileText } from '../../config/extend-config.ts';
import { loadConfig } from '../../config/load.ts';
import { formatPath, type Path } from '../../config/problem.ts';
import { matcherModeOf } from '../../labels/matcher-parser.ts';
import type { Pairs } from '../../labels/pairs.ts';
import { type Route, RouteTree } from '../../routing/tree/route.ts';
import { type ConfigFactory, offlineConfig } from '../virtual/offline-config.ts';

/** A node of the main file. */
interface Place {
  readonly path: string;
  /** `file:line`. */
  readonly location: string;
  /** `route.routes[0] (alertmanager.yml:8)`. */
  readonly name: string;
}

export interface LocatedRoute extends Place {
  readonly route: Route;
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
  readonly match: (labels: Pairs) => readonly LocatedRoute[];
  readonly locate: (path: Path) => Place;
  readonly rename: (receiver: string) => string;
}

/** Reads both configuration files and the templates, and nothing else. */
export async function loadReplayConfig(
  paths: ConfigPaths,
  { features, env, renames }: Pick<ReplayRequest, 'features' | 'env' | 'renames'>,
): Promise<ReplayConfig> {
  const { config, locators } = loadConfig({
    ...(await read(paths.main)),
    extensions: paths.extensions === undefined ? undefined : await read(paths.extensions),
    mode: matcherModeOf(features),
    env,
  });
  const configOf = await offlineConfig(withoutGeneratedAlerts(config));
  // Rejects invalid templates before the other configuration is played.
  configOf(new VirtualClock(0));

  const rename = (receiver: string): string => renames.get(receiver) ?? receiver;
  const locate = (keys: Path): Place => {
    const [path, location] = [formatPath(keys), `${paths.main}:${locators.main.lineOf(keys)}`];
    return { path, location, name: `${path} (${location})` };
  };
  const tree = new RouteTree(config.route);
  const routes = new Map<Route, LocatedRoute>();
  const visit = (route: Route, path: Path, ancestors: readonly LocatedRoute[]): void => {
    const located = { ...locate(path), route, receiver: rename(route.options.receiver), ancestors };
    routes.set(route, located);
    for (const [index, child] of route.routes.entries())
      visit(child, [...path, 'routes', index], [...ancestors, located]);
  };
  visit(tree.root, ['route'], []);
  const match: ReplayConfig['match'] = (labels) =>
    tree.match(labels).flatMap((route) => routes.get(route) ?? []);
  return { config, configOf, routes: [...routes.values()], match, locate, rename };
}

async function read(file: string): Promise<FileText> {
  const text = await readTextFile(file).catch((error: unknown) => {
    throw new Error(
      `failed to read the configuration ${JSON.stringify(file)}: ${messageOf(error)}`,
    );
  });
  return { file, text };
}

/** Only recorded alerts may fire: no shift notices, and no alerts for heartbeats, which replay does not resend. */
function withoutGeneratedAlerts(config: Config): Config {
  const { extensions } = config;
  if (extensions === undefined) return config;
  const schedules = extensions.schedules.map((schedule) => ({ ...schedule, notices: [] }));
  return { ...config, extensions: { ...extensions, schedules, expectedAlerts: [] } };
}
