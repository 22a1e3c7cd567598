import type { ExplainResponse } from '../../contract/explain.ts';
import type { RoutesResponse, RouteView } from '../../contract/routes.ts';
import { LabelSet } from '../../labels/label-set.ts';
import { formatMatcher } from '../../labels/matchers/matcher.ts';
import { type Route, RouteTree } from '../../routing/tree/route.ts';
import { traceRoutes } from '../../routing/tree/trace.ts';
import { AMTOOL_FLAGS } from '../amtool/flags.ts';
import { parsePairs } from '../amtool/matchers.ts';
import { formatRouteTree, type RouteLine } from '../amtool/route-tree.ts';
import { expectObject, withClient } from '../api-client.ts';
import { defineCommand, type Flags, type FlagValues } from '../command.ts';
import { expandLists } from '../matcher-args.ts';
import { loadRouteFiles, rejectExtensionsFlag, ROUTE_FILE_FLAGS } from '../route-files.ts';
import { printable } from '../text.ts';

const ROUTES_FLAGS = {
  'config.file': { valueName: 'file', description: 'Read this file instead of querying a server.' },
  ...ROUTE_FILE_FLAGS,
  ...AMTOOL_FLAGS,
} as const satisfies Flags;

/** `tocsin config routes show`. */
export const configRoutesShow = defineCommand({
  summary: 'Print the routing tree.',
  isDefault: true,
  flags: ROUTES_FLAGS,
  run: async (flags, _args, context) => {
    const root =
      (await readRouteTree(flags))?.root ??
      (await withClient(flags, context, async (client) => {
        return expectObject<RoutesResponse>(
          await client.request('GET', '/api/ext/v1/routes'),
          'root',
        ).root;
      }));
    context.io.out(formatRouteTree('Routing tree', linesOf(root, 0)));
    return 0;
  },
});

/** `tocsin config routes test`. */
export const configRoutesTest = defineCommand({
  summary: 'Print the receivers that labels are routed to.',
  args: [{ syntax: '[label...]', description: 'Labels as NAME=VALUE.' }],
  flags: {
    'verify.receivers': {
      valueName: 'names',
      description: 'Exit with 1 unless the receivers are these, in order and separated by commas.',
    },
    tree: { description: 'Also print the matching routes.' },
    ...ROUTES_FLAGS,
  },
  examples: ['tocsin config routes test --config.file=alertmanager.yml severity=critical team=db'],
  run: async (flags, args, context) => {
    const { io } = context;
    const labels = parsePairs('label', expandLists(args));
    const tree = await readRouteTree(flags);
    const { steps } =
      tree === undefined
        ? expectObject<ExplainResponse>(
            await withClient(flags, context, (client) =>
              client.request('POST', '/api/ext/v1/explain', { labels }),
            ),
            'steps',
          )
        : traceRoutes(tree, LabelSet.of(labels));
    const matching = steps.filter(({ result }) => result !== 'refused');
    if (flags.tree) {
      const lines = matching.map(({ depth, matchers, result, receiver, file }) => ({
        depth,
        matchers: matchers.map(({ text }) => text),
        details: [
          ...(result === 'taken' ? [`receiver: ${receiver}`] : []),
          ...fileDetail(file, depth),
        ],
      }));
      io.out(`${formatRouteTree('Matching routes', lines)}\n`);
    }
    const selected = matching.filter(({ result }) => result === 'taken');
    const receivers = selected.map(({ receiver }) => receiver).join(',');
    io.out(`${printable(receivers)}\n`);
    const { 'verify.receivers': expected = '' } = flags;
    if (expected === '' || expected === receivers) return 0;
    io.out('WARNING: Expected receivers did not match resolved receivers.\n');
    return 1;
  },
});

/** Undefined without `--config.file`. */
async function readRouteTree(
  flags: FlagValues<typeof ROUTES_FLAGS>,
): Promise<RouteTree | undefined> {
  const { 'config.file': file } = flags;
  if (file !== undefined) return new RouteTree((await loadRouteFiles(file, flags)).config.route);
  rejectExtensionsFlag(flags);
  return undefined;
}

/** Only a team's top route names its file. */
function fileDetail(file: string | undefined, depth: number): readonly string[] {
  return file === undefined || depth > 1 ? [] : [`file: ${file}`];
}

function linesOf(route: Route | RouteView, depth: number): RouteLine[] {
  const { receiver, file } =
    'options' in route ? { ...route.options, file: route.teamFile } : route;
  return [
    {
      depth,
      matchers: route.matchers.map(formatMatcher),
      details: [
        ...(route.continue ? ['continue: true'] : []),
        `receiver: ${receiver}`,
        ...fileDetail(file, depth),
      ],
    },
    ...route.routes.flatMap((child) => linesOf(child, depth + 1)),
  ];
}
