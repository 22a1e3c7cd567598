import { ManualClock } from '../../src/base/testing/manual-clock.ts';
import { UTC } from '../../src/go/zones/location.ts';
import { Zones } from '../../src/go/zones/zones.ts';
import { DEFAULT_TEMPLATES } from '../../src/receivers/kinds.ts';
import { BUILTIN_DOCS } from '../../src/go/text-template/builtins/table.docs.ts';
import { builtinFuncs } from '../../src/go/text-template/builtins/table.ts';
import type { GoType } from '../../src/go/text-template/types.ts';
import type { GoFunc } from '../../src/go/text-template/values.ts';
import { FUNCTION_DOCS } from '../../src/templates/functions/functions.docs.ts';
import { alertmanagerFunctions } from '../../src/templates/functions/functions.ts';
import { DATA_DOCS } from '../../src/templates/values/notification-data.docs.ts';
import { DataBuilder } from '../../src/templates/values/notification-data.ts';
import { TimeValues } from '../../src/templates/values/time-values.ts';
import { checkDescribed } from './config-model.ts';
import { code, slug, table } from './markdown.ts';

const DATA_PACKAGE = 'template.';

/** Renders the data types, functions and default templates of docs/reference/templates.md. */
export function renderTemplateTables(): string {
  const zones = new Zones(() => UTC);
  const times = new TimeValues(zones);
  const types = dataTypes(new DataBuilder(times, '').type);
  checkDescribed('template data', types.map(typeName), Object.keys(DATA_DOCS));
  const functions = alertmanagerFunctions({ clock: new ManualClock(), zones, times });
  return [
    '## Data',
    ...types.map(renderType),
    '## Functions',
    "Alertmanager's functions. In a pipeline, the piped value becomes the last argument.",
    functionTable(Object.entries(functions), FUNCTION_DOCS),
    '## Built-in functions',
    "The functions of Go's template language.",
    functionTable([...builtinFuncs(0)], BUILTIN_DOCS),
    '## Default templates',
    'Define a template with one of these names to replace the default in all receivers.',
    defaultTemplateTable(),
  ].join('\n\n');
}

interface Member {
  readonly name: string;
  readonly params: readonly GoType[];
  readonly type: GoType | undefined;
}

/** The fields and methods that templates can use. */
function membersOf(type: GoType): Member[] {
  const fields =
    type.kind === 'struct' ? type.fields.filter(({ name }) => /^[A-Z]/.test(name)) : [];
  return [
    ...fields.map((field) => ({ ...field, params: [] })),
    ...Array.from(type.methods, ([name, { params, result }]) => ({ name, params, type: result })),
  ];
}

/** Alertmanager's own types that are reachable from `root`. Go's, such as `time.Time`, are documented by Go. */
function dataTypes(root: GoType): GoType[] {
  const types = new Map<string, GoType>();
  const visit = (type: GoType | undefined): void => {
    if (type?.text.startsWith(DATA_PACKAGE) !== true || types.has(type.text)) return;
    types.set(type.text, type);
    if (type.kind === 'slice') visit(type.elem);
    for (const member of membersOf(type)) visit(member.type);
  };
  visit(root);
  return [...types.values()];
}

function renderType(type: GoType): string {
  const name = typeName(type);
  const { intro = '', members: docs = {} } = DATA_DOCS[name] ?? {};
  const members = membersOf(type);
  checkDescribed(
    name,
    members.map((member) => member.name),
    Object.keys(docs),
  );
  const rows = members.map((member) => [
    code([`.${member.name}`, ...member.params.map(typeName)].join(' ')),
    typeLink(member.type),
    docs[member.name] ?? '',
  ]);
  return [`### ${code(name)}`, intro, table(['Field or method', 'Type', 'Description'], rows)].join(
    '\n\n',
  );
}

function functionTable(
  functions: readonly (readonly [string, GoFunc])[],
  docs: Readonly<Record<string, string>>,
): string {
  checkDescribed(
    'template functions',
    functions.map(([name]) => name),
    Object.keys(docs),
  );
  const rows = functions
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
    .map(([name, { type }]) => [
      code(name),
      code(type.params.map(typeName).join(', ') + (type.variadic ? '...' : '')),
      code(typeName(type.result)),
      docs[name] ?? '',
    ]);
  return table(['Function', 'Arguments', 'Result', 'Description'], rows);
}

function defaultTemplateTable(): string {
  const definitions = DEFAULT_TEMPLATES.join('').matchAll(/define "((\w+)\.default\.[^"]+)"/g);
  const byIntegration = Map.groupBy(definitions, ([, , integration = '']) => integration);
  const rows = Array.from(byIntegration, ([integration, matches]) => [
    integration,
    matches.map(([, name = '']) => code(name)).join(', '),
  ]);
  return table(['Integration', 'Templates'], rows.sort());
}

function typeName({ text }: GoType): string {
  return text.replace(DATA_PACKAGE, '').replace(/interface \{\}|reflect\.Value/, 'any');
}

function typeLink(type: GoType | undefined): string {
  if (type === undefined) return code('any');
  const name = code(typeName(type));
  return type.text.startsWith(DATA_PACKAGE) ? `[${name}](#${slug(name)})` : name;
}
