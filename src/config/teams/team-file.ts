import { nearest } from '../../base/nearest.ts';
import { isNull, isTreeMap, Scalar, type Tree } from '../../base/schema/scalar.ts';
import { fromNode, type Issue, list, object, readTree } from '../../base/schema/schema.ts';
import type { Steps } from '../../base/time-slices.ts';
import { readYamlInSteps } from '../../go/yaml/document.ts';
import { nodeAt } from '../../go/yaml/source.ts';
import { EVERYONE } from '../../receivers/escalation-schema.ts';
import { type Env, EnvExpander } from '../expand-env.ts';
import type { FileText } from '../extension-files/texts.ts';
import { ProblemLocator } from '../problem-locator.ts';
import { byPosition, type ConfigProblem, type Path } from '../problem.ts';
import { teamNameOf } from './read.ts';

const LIST_KEYS = [
  'receivers',
  'time_intervals',
  'inhibit_rules',
  'people',
  'schedules',
  'silences',
  'grants',
] as const;
const KEYS: readonly string[] = ['route', ...LIST_KEYS];

export type ListKey = (typeof LIST_KEYS)[number];

/** The values are validated after the merge, by the schemas of the shared files. */
const FILE_SCHEMA = object({
  route: fromNode(() => undefined),
  ...Object.fromEntries(LIST_KEYS.map((key) => [key, list(fromNode(() => undefined))])),
});

/** One version of a team's file. */
export interface TeamFile {
  readonly name: string;
  readonly source: FileText;
  readonly locator: ProblemLocator;
  /** Those that need no other file. Only a file without any can be merged. */
  readonly problems: readonly ConfigProblem[];
}

export function* parseTeamFile(source: FileText, env: Env | undefined): Steps<TeamFile> {
  // One expander per file, because its size limit is cumulative.
  const expander = env && new EnvExpander(env);
  const document = yield* readYamlInSteps(source.text, expander?.expand);
  const locator = new ProblemLocator(source.file, document, expander);
  const syntaxErrors = locator.documentProblems();
  const problems =
    syntaxErrors.length > 0
      ? syntaxErrors
      : issuesOf(document.tree).map((issue) => locator.problem(issue));
  return {
    name: teamNameOf(source.file),
    source,
    locator,
    problems: problems.toSorted(byPosition),
  };
}

export function itemsOf(tree: Tree | undefined, key: ListKey): readonly Tree[] {
  const items = nodeAt(tree, [key]);
  return Array.isArray(items) ? (items as readonly Tree[]) : [];
}

/** Undefined unless the value is a scalar with a text. */
export function textAt(tree: Tree | undefined, path: Path): string | undefined {
  const node = nodeAt(tree, path);
  return node instanceof Scalar && !isNull(node) && node.text !== '' ? node.text : undefined;
}

export function issueAt(path: Path, message: string, code = 'invalid'): Issue {
  return { code, message, path, known: [] };
}

function issuesOf(tree: Tree | undefined): readonly Issue[] {
  const { issues } = readTree(FILE_SCHEMA, tree);
  if (issues.length > 0) return issues.map((issue) => withSharedKeyHint(issue, tree));
  return [
    ...routeIssues(nodeAt(tree, ['route'])),
    ...itemsOf(tree, 'receivers').flatMap(receiverIssues),
    ...itemsOf(tree, 'people').flatMap(personIssues),
    ...itemsOf(tree, 'grants').flatMap(grantIssues),
  ];
}

/** A key without a value stays an unknown key, which is redacted, because it may be a part of a secret. */
function withSharedKeyHint(issue: Issue, tree: Tree | undefined): Issue {
  const { code, path } = issue;
  const isTypo = isNull(nodeAt(tree, path)) || nearest(String(path[0]), KEYS) !== undefined;
  if (code !== 'unknown_key' || isTypo) return issue;
  const message = `not allowed in a team file: expected one of ${KEYS.join(', ')}; move global settings to the main file or the extensions file`;
  return issueAt(path, message, 'shared_key');
}

function routeIssues(route: Tree | undefined): readonly Issue[] {
  if (!isTreeMap(route))
    return [
      issueAt(
        ['route'],
        'missing route in team file: expected a mapping with a receiver',
        'missing',
      ),
    ];
  const matchers = `a team's top route must not have matchers, because it gets all alerts of the team; move them to a child in routes`;
  const remedies = {
    matchers,
    match: matchers,
    match_re: matchers,
    continue: `a team's top route always continues to the main file's routes; remove the key`,
  };
  return Object.entries(remedies)
    .filter(([key]) => route[key] !== undefined)
    .map(([key, message]) => issueAt(['route', key], message));
}

/** A slash could take the name that is generated for another team's person or escalation step. */
function receiverIssues(receiver: Tree, index: number): readonly Issue[] {
  const name = textAt(receiver, ['name']);
  if (name === undefined) return [issueAt(['receivers', index], 'missing name in receiver')];
  return name.includes('/')
    ? [issueAt(['receivers', index, 'name'], 'invalid name: expected a name without a slash')]
    : [];
}

/** A person with this name would be the recipient of `to: everyone` in all files. */
function personIssues(person: Tree, index: number): readonly Issue[] {
  if (textAt(person, ['name']) !== EVERYONE) return [];
  const message = `invalid name: "${EVERYONE}" is reserved for all members of a schedule`;
  return [issueAt(['people', index, 'name'], message)];
}

function grantIssues(grant: Tree, index: number): readonly Issue[] {
  if (textAt(grant, ['role']) === 'responder') return [];
  const message = `invalid role: expected responder, the only role that can be limited to a team's alerts`;
  return [issueAt(['grants', index, 'role'], message)];
}
