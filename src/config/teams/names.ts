// All files share one set of names, as in the merged file. These rules keep a team independent of the others' names.
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import { nodeAt } from '../../go/yaml/source.ts';
import type { ConfigProblem, Path } from '../problem.ts';
import { scalarsOf } from '../scalars.ts';
import { issueAt, itemsOf, type TeamFile, textAt } from './team-file.ts';

/** The lists with unique names, and what their items are called in messages. */
const NOUNS = {
  receivers: 'receiver',
  time_intervals: 'time interval',
  people: 'person',
  schedules: 'schedule',
  silences: 'silence',
} as const;

type Noun = (typeof NOUNS)[keyof typeof NOUNS] | 'sign-in name';

/** The type of name that each key's value refers to. For a schedule's members, see `findForeignMembers`. */
const REFERENCES: ReadonlyMap<unknown, Noun> = new Map([
  ['receiver', NOUNS.receivers],
  ['otherwise', NOUNS.receivers],
  ['time_intervals', NOUNS.time_intervals],
  ['mute_time_intervals', NOUNS.time_intervals],
  ['active_time_intervals', NOUNS.time_intervals],
  ['schedule', NOUNS.schedules],
  ['to', NOUNS.people],
]);

/** Maps with user-defined keys, which could be called `receiver`. */
const FREE_FORM_KEYS: ReadonlySet<unknown> = new Set([
  'labels',
  'page_labels',
  'match',
  'match_re',
]);

export type ProblemsByTeam = ReadonlyMap<TeamFile, readonly ConfigProblem[]>;

interface Definition {
  /** Such as `receiver "db"`. */
  readonly id: string;
  readonly name: string;
  readonly team: TeamFile;
  /** The location of the name in the team's file. */
  readonly path: Path;
}

/** The teams' definitions, by ID. It lacks those of the shared files. */
export type Owners = ReadonlyMap<string, Definition>;

/**
 * The teams that define a name of another team. The lower `rankOf` keeps the name. Within a rank, a team loses if it has
 * another team's own name, such as `db` or `db-pager`, which is how a copied file is recognized. Otherwise the first one wins.
 */
export function* findCollisions(
  teams: readonly TeamFile[],
  rankOf: (team: TeamFile) => number,
): Steps<ProblemsByTeam> {
  const definitions = new Map<TeamFile, readonly Definition[]>();
  const namesakes = new Map<string, TeamFile>();
  yield* forEachInSteps(teams, (team) => {
    const own = definitionsOf(team);
    definitions.set(team, own);
    // Of `db` and `db-eu`, the longer name owns `db-eu-pager`.
    for (const { id, name } of own)
      if (
        `${name}-`.startsWith(`${team.name}-`) &&
        team.name.length > (namesakes.get(id)?.name.length ?? 0)
      )
        namesakes.set(id, team);
  });
  const copies = new Set(
    teams.filter((team) =>
      definitions.get(team)?.some(({ id }) => (namesakes.get(id) ?? team) !== team),
    ),
  );
  const ranked = teams.toSorted(
    (a, b) => rankOf(a) - rankOf(b) || Number(copies.has(a)) - Number(copies.has(b)),
  );
  const owners = new Map<string, TeamFile>();
  const collisions = new Map<TeamFile, readonly ConfigProblem[]>();
  yield* forEachInSteps(ranked, (team) => {
    const own = definitions.get(team) ?? [];
    const problems = own.flatMap(({ id, path }) => {
      const file = owners.get(id)?.source.file;
      if (file === undefined) return [];
      const message = `${id} is already defined in ${file}: rename it, or define it once in a shared file`;
      return team.locator.problem(issueAt(path, message, 'duplicate_name'));
    });
    if (problems.length > 0) collisions.set(team, problems);
    else for (const { id } of own) owners.set(id, team);
  });
  return collisions;
}

/** `teams` must have unique names. */
export function* ownersOf(teams: readonly TeamFile[]): Steps<Owners> {
  const owners = new Map<string, Definition>();
  yield* forEachInSteps(teams, (team) => {
    for (const each of definitionsOf(team)) owners.set(each.id, each);
  });
  return owners;
}

/** The references to other teams' names, which would fail whenever that team's file does. */
export function* findForeignReferences(
  teams: readonly TeamFile[],
  owners: Owners,
): Steps<readonly ConfigProblem[]> {
  const problems: ConfigProblem[] = [];
  yield* forEachInSteps(teams, (team) => {
    for (const { id, path } of referencesOf(team)) {
      const owner = owners.get(id);
      if (owner && owner.team !== team) problems.push(foreignNameProblem(team, path, owner));
    }
  });
  return problems;
}

export function foreignNameProblem(user: TeamFile, path: Path, owner: Definition): ConfigProblem {
  const message = `${owner.id} belongs to ${owner.team.source.file}: to use it in several teams, move it to a shared file`;
  return user.locator.problem(issueAt(path, message, 'undefined_name'));
}

function definitionsOf(team: TeamFile): readonly Definition[] {
  const { document } = team.locator;
  const definitions: Definition[] = [];
  const add = (noun: Noun, path: Path): void => {
    const name = textAt(document.tree, path);
    if (name !== undefined) definitions.push({ id: idOf(noun, name), name, team, path });
  };
  for (const key of Object.keys(NOUNS) as (keyof typeof NOUNS)[])
    for (const [index, item] of itemsOf(document.tree, key).entries()) {
      add(NOUNS[key], [key, index, 'name']);
      if (key === 'people')
        add('sign-in name', [key, index, textAt(item, ['user']) ? 'user' : 'name']);
    }
  return definitions;
}

function* referencesOf({ locator }: TeamFile): Generator<{ id: string; path: Path }> {
  const { tree } = locator.document;
  const inReceivers = itemsOf(tree, 'receivers').flatMap((_item, index) =>
    ['escalation', 'follow_ups', 'on_call'].map((key) => ['receivers', index, key]),
  );
  for (const root of [['route'], ['schedules'], ['silences'], ...inReceivers])
    for (const { scalar, path } of scalarsOf(nodeAt(tree, root), root)) {
      const noun = REFERENCES.get(path.findLast((part) => typeof part === 'string'));
      if (noun !== undefined && !FREE_FORM_KEYS.has(path.at(-2)))
        yield { id: idOf(noun, scalar.text), path };
    }
}

export function idOf(noun: Noun, name: string): string {
  return `${noun} ${JSON.stringify(name)}`;
}
