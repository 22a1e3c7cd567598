import { Scalar } from '../../base/schema/scalar.ts';
import { nodeAt } from '../../go/yaml/source.ts';
import type { Statement } from '../../go/text-template/nodes.ts';
import { parse } from '../../go/text-template/parse/parse.ts';
import type { ProblemLocator, UnlocatedWarning } from '../problem-locator.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { ScalarAt } from '../scalars.ts';

/** The routes that lead to each item of the lists `receivers` and `contact_methods`, by list and name. */
export type RoutesBySection = Readonly<Record<string, ReadonlyMap<string, readonly Route[]>>>;

/** Warns if an inline template prints a group label that none of its routes groups by. */
export function groupLabelWarnings(
  { scalar, path }: ScalarAt,
  { document }: ProblemLocator,
  used: RoutesBySection,
): readonly UnlocatedWarning[] {
  if (!scalar.text.includes('.GroupLabels.')) return [];
  const owner = nodeAt(document.tree, [...path.slice(0, 2), 'name']);
  const routes = owner instanceof Scalar ? used[String(path[0])]?.get(owner.text) : undefined;
  if (routes === undefined) return [];
  const noun = path[0] === 'receivers' ? 'receiver' : 'contact method';
  return [...new Set(topLevelStatements(scalar.text).flatMap(printedGroupLabel))]
    .filter(
      (name) => !routes.some(({ options }) => options.groupByAll || options.groupBy.has(name)),
    )
    .map((name) => ({
      code: 'group_label_empty',
      message: `.GroupLabels.${name} is always empty, because no route to this ${noun} groups by ${name}; add it to group_by, or use .CommonLabels.${name}`,
      path,
    }));
}

function topLevelStatements(text: string): readonly Statement[] {
  try {
    const hasFunction = (name: string): boolean => name !== 'break' && name !== 'continue';
    return parse('', text, { hasFunction }).get('')?.root.nodes ?? [];
  } catch {
    // Reported as `template_may_fail`.
    return [];
  }
}

/** Matches `{{ .GroupLabels.x }}`, optionally piped into functions without arguments, which cannot supply a default. */
function printedGroupLabel(statement: Statement): readonly string[] {
  if (statement.kind !== 'action') return [];
  const { declarations, commands } = statement.pipe;
  if (declarations.length > 0 || commands.some(({ args }) => args.length > 1)) return [];
  const operand = commands[0]?.args[0];
  if (operand?.kind !== 'field') return [];
  const [field, name, ...rest] = operand.path;
  const isLabel = name !== undefined && rest.length === 0 && !KV_METHODS.has(name);
  return field === 'GroupLabels' && isLabel ? [name] : [];
}

const KV_METHODS: ReadonlySet<string> = new Set([
  'Names',
  'Remove',
  'SortedPairs',
  'String',
  'Values',
]);
