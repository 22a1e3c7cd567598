// Rewrites the teams' files as items of the shared files' lists, so that one set of schemas and checks applies to both.
import {
  isNull,
  isTreeMap,
  type Tree,
  type TreeMap,
  treeOf,
  withMergedItems,
} from '../../base/schema/scalar.ts';
import { mapInSteps, type Steps } from '../../base/time-slices.ts';
import { emptyRecord, nodeAt } from '../../go/yaml/source.ts';
import { INTEGRATION_KINDS } from '../../receivers/kinds.ts';
import { listKey } from '../../receivers/schema.ts';
import {
  type Locators,
  MergedDocument,
  type MergedTree,
} from '../extension-files/merged-document.ts';
import type { Origin } from '../extension-files/origins.ts';
import { scopeOf, type TeamsConfig } from './schema.ts';
import { itemsOf, type ListKey, type TeamFile } from './team-file.ts';

/** The keys of a receiver that Alertmanager accepts. The others extend it, as the extensions file does. */
const MAIN_RECEIVER_KEYS: ReadonlySet<string> = new Set([
  'name',
  'labels',
  ...INTEGRATION_KINDS.map(listKey),
]);

interface Item extends MergedTree {
  readonly tree: Tree;
}

/** The items that one team adds to each list, by the list's dotted path. */
type Additions = Readonly<Record<keyof Locators, Readonly<Record<string, readonly Item[]>>>>;

/** The teams' routes come first, in the order of `teams`. Their other items follow the shared ones. */
export function* mergeTeams(
  shared: Locators,
  teams: readonly TeamFile[],
  settings: TeamsConfig,
): Steps<Locators> {
  const hasAccess = nodeAt(shared.extensions?.tree, ['access']) !== undefined;
  const additions = yield* mapInSteps(teams, (team) => additionsOf(team, settings, hasAccess));
  const merge = (side: keyof Locators, document: MergedDocument): MergedDocument => {
    let merged: MergedTree = document;
    for (const list of Object.keys(additions[0]?.[side] ?? {})) {
      const added = additions.flatMap((each) => each[side][list] ?? []);
      if (added.length === 0) continue;
      merged = withList(merged, list.split('.'), (own) =>
        list === 'route.routes' ? [...added, ...own] : [...own, ...added],
      );
    }
    return new MergedDocument(
      merged,
      document.files,
      teams.map(({ locator }) => locator),
    );
  };
  return {
    main: merge('main', shared.main),
    extensions: shared.extensions && merge('extensions', shared.extensions),
  };
}

function additionsOf(
  { name, locator }: TeamFile,
  settings: TeamsConfig,
  hasAccess: boolean,
): Additions {
  const { file, document } = locator;
  const scope = scopeOf(name, settings).map((matcher) => treeOf(matcher.toString()));
  const items = (key: ListKey, rewrite = (item: TreeMap): Tree | undefined => item): Item[] =>
    itemsOf(document.tree, key).flatMap((item, index) => {
      const tree = isTreeMap(item) ? rewrite(item) : item;
      return tree === undefined ? [] : { tree, origin: { file, path: [key, index] } };
    });
  const route = assign(nodeAt(document.tree, ['route']), {
    matchers: scope,
    continue: treeOf(true),
  });
  // An empty value, such as from a failed template, stays the error that it is in the extensions file.
  const scoped = (item: TreeMap): Tree =>
    isBlank(item['matchers']) ? item : assign(item, { matchers: append(item['matchers'], scope) });
  return {
    main: {
      'route.routes': [{ tree: route, origin: { file, path: ['route'] } }],
      receivers: items('receivers', (item) => pick(item, (key) => MAIN_RECEIVER_KEYS.has(key))),
      time_intervals: items('time_intervals'),
      inhibit_rules: items('inhibit_rules', (item) =>
        assign(item, {
          source_matchers: append(item['source_matchers'], scope),
          target_matchers: append(item['target_matchers'], scope),
        }),
      ),
    },
    extensions: {
      receivers: items('receivers', (item) => {
        const extension = pick(item, (key) => key === 'name' || !MAIN_RECEIVER_KEYS.has(key));
        return Object.keys(extension).length > 1 ? extension : undefined;
      }),
      people: items('people'),
      schedules: items('schedules', scoped),
      silences: items('silences', scoped),
      // A team must not turn on access control.
      'access.grants': hasAccess ? items('grants', scoped) : [],
    },
  };
}

/** Copies the maps along `path`, because the shared trees are merged again after a team is rejected. */
function withList(
  { tree, origin }: MergedTree,
  [key, ...rest]: readonly string[],
  change: (items: readonly Item[]) => readonly Item[],
): Item {
  const { file } = origin;
  if (key === undefined) {
    const own = Array.isArray(tree) ? (tree as readonly Tree[]) : [];
    const items = change(
      own.map((item, index) => ({
        tree: item,
        origin: origin.children?.get(index) ?? { file, index },
      })),
    );
    const children = new Map(items.map((item, index) => [index, item.origin]));
    return { tree: items.map((item) => item.tree), origin: { file, children } };
  }
  const before = { tree: nodeAt(tree, [key]), origin: origin.children?.get(key) ?? { file } };
  const after = withList(before, rest, change);
  const children = new Map<string | number, Origin>(origin.children).set(key, after.origin);
  return { tree: assign(tree, { [key]: after.tree }), origin: { file, children } };
}

/** Keeps the positions of the written matchers. A value of the wrong type is left for the schema to report. */
function append(matchers: Tree | undefined, scope: readonly Tree[]): Tree {
  if (matchers === undefined || isNull(matchers)) return scope;
  return Array.isArray(matchers) ? [...(withMergedItems(matchers) as Tree[]), ...scope] : matchers;
}

function isBlank(list: Tree | undefined): boolean {
  return isNull(list) || (Array.isArray(list) && list.length === 0);
}

function assign(map: Tree | undefined, values: Readonly<Record<string, Tree>>): TreeMap {
  return Object.assign(emptyRecord<Tree>(), isTreeMap(map) ? map : {}, values);
}

function pick(map: TreeMap, isPicked: (key: string) => boolean): TreeMap {
  return assign(
    undefined,
    Object.fromEntries(Object.entries(map).filter(([key]) => isPicked(key))),
  );
}
