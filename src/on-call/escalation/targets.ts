// The teams and people that an incident can be reassigned to.
import type { Clock } from '../../base/clock.ts';
import type { ReassignmentTarget } from '../../contract/reassignments.ts';
import { Pairs } from '../../labels/pairs.ts';
import { escalationChain, type EscalationRule } from '../../notify/escalation-rule.ts';
import type { Integration } from '../../notify/notifier.ts';
import type { RouteTree } from '../../routing/tree/route.ts';
import type { Directory } from '../people/directory.ts';
import { rulesTo } from '../people/steps.ts';
import type { Roster } from '../schedules/roster.ts';
import type { Schedule } from '../schedules/schedule.ts';
import { UNANSWERED } from './return-times.ts';

/** The parts of a generation. The steps to a person are added to the three maps when they are first needed. */
interface TargetDeps {
  readonly tree: RouteTree;
  readonly roster: Roster;
  readonly directory: Directory;
  readonly rules: Map<string, readonly EscalationRule[]>;
  readonly integrations: Map<string, readonly Integration[]>;
  readonly clock: Clock;
}

/** A receiver of a chain, and the delay from the previous one. */
interface ChainItem {
  readonly receiver: string;
  readonly afterMs: number;
}

/** Such as `team:db` or `person:alice`. Stored in records. */
export function targetId({ kind, name }: ReassignmentTarget): string {
  return `${kind}:${name}`;
}

export function parseTarget(id: string): ReassignmentTarget {
  return { kind: id.startsWith('team:') ? 'team' : 'person', name: id.slice(id.indexOf(':') + 1) };
}

/** Resolves the targets of one configuration to receivers. Costs nothing until it is asked. */
export class Targets {
  #knownTeams: ReadonlyMap<string, string> | undefined;
  /** The first receiver of each person whose steps have been added. */
  readonly #people = new Map<string, string | undefined>();
  readonly #deps: TargetDeps;

  constructor(deps: TargetDeps) {
    this.#deps = deps;
  }

  get isEmpty(): boolean {
    return this.#teams.size === 0;
  }

  /** The teams, then the people whom their steps can page now. Each part is sorted. */
  list(): readonly ReassignmentTarget[] {
    const people = new Set([...this.#teams.values()].flatMap((team) => this.#stepPeopleOf(team)));
    return [
      ...[...this.#teams.keys()].sort().map((name) => ({ kind: 'team', name }) as const),
      ...[...people].sort().map((name) => ({ kind: 'person', name }) as const),
    ];
  }

  /** The first receiver of the target's chain. Undefined if the configuration lacks the target. */
  receiverOf(id: string): string | undefined {
    const { kind, name } = parseTarget(id);
    if (kind === 'team') return this.#teams.get(name);
    if (!this.#people.has(name)) this.#people.set(name, this.#addPerson(name));
    return this.#people.get(name);
  }

  /** Everyone whom the target's chain can page now. */
  peopleOf(id: string): readonly string[] {
    const first = this.receiverOf(id);
    const chain = first === undefined ? [] : this.#chainOf(first);
    return [...new Set(chain.flatMap(({ receiver }) => this.peopleAt(receiver)))];
  }

  /** The name of the team that a route's receiver belongs to. */
  nameOf(team: string): string {
    return this.#scheduleOf(team)?.config.name ?? team;
  }

  /** The receivers by the name of their schedule, or else their own. Only those that a route uses have integrations. */
  get #teams(): ReadonlyMap<string, string> {
    if (this.#knownTeams !== undefined) return this.#knownTeams;
    const { tree, roster, directory, integrations } = this.#deps;
    const routed = new Set(tree.routes.map(({ options }) => options.receiver));
    const teams = [...integrations.keys()].filter((receiver) => {
      const team = directory.steps.get(receiver)?.team;
      return team === undefined
        ? routed.has(receiver) && roster.receivers.has(receiver)
        : team === receiver;
    });
    const named = new Map<string, string>();
    const bySchedule = Map.groupBy(teams, (team) => this.#scheduleOf(team));
    for (const team of bySchedule.get(undefined) ?? []) named.set(team, team);
    for (const [schedule, receivers] of bySchedule)
      if (schedule !== undefined)
        named.set(schedule.config.name, this.#pagerOf(schedule, receivers));
    return (this.#knownTeams = named);
  }

  /** A schedule can have several receivers, as for warnings and outages. Prefers that of "Page team", then the longest chain. */
  #pagerOf({ config: { pageLabels } }: Schedule, receivers: readonly string[]): string {
    const routes = pageLabels ? this.#deps.tree.match(Pairs.of(pageLabels)) : [];
    const paged = routes
      .map(({ options }) => options.receiver)
      .find((each) => receivers.includes(each));
    const lengthOf = (receiver: string): number => this.#chainOf(receiver).length;
    return paged ?? receivers.reduce((a, b) => (lengthOf(b) > lengthOf(a) ? b : a));
  }

  /** The schedule of the first person that the team pages, unless a step names that person. */
  #scheduleOf(team: string): Schedule | undefined {
    const { roster, directory } = this.#deps;
    const first = this.#ownChainOf(team).find(
      ({ receiver }) =>
        roster.receivers.has(receiver) || directory.steps.get(receiver)?.target.kind === 'person',
    );
    const onCall = first && roster.receivers.get(first.receiver);
    return onCall?.config.person === undefined ? onCall?.schedule : undefined;
  }

  /**
   * Adds steps that page the person with the methods and delays of a team's steps. That team's chain follows, if it is the
   * only one that they are a member of. Returns the first receiver.
   */
  #addPerson(person: string): string | undefined {
    const { directory, rules, integrations } = this.#deps;
    const teams = [...this.#teams.values()].filter((each) =>
      this.#stepPeopleOf(each).includes(person),
    );
    const own = teams.filter((each) => this.#membersOf(each).includes(person));
    const [team] = [...own, ...teams];
    if (team === undefined) return undefined;
    const steps: ChainItem[] = [];
    for (const { receiver, afterMs } of this.#ownChainOf(team)) {
      const target = directory.steps.get(receiver)?.target;
      if (target === undefined || !('method' in target)) continue;
      const id = `${team}/${target.method}/reassigned:${person}`;
      const borrowed = (integrations.get(receiver) ?? []).filter((each) => each.person === person);
      if (borrowed.length === 0 || steps.some((each) => each.receiver === id)) continue;
      steps.push({ receiver: id, afterMs });
      integrations.set(
        id,
        borrowed.map((each) => ({ ...each, receiver: id, stepId: id, member: undefined })),
      );
      directory.addStep({
        id,
        team,
        target: { kind: 'person', person, method: target.method },
        integrationsFrom: undefined,
        isLast: false,
      });
    }
    const chain =
      own.length === 1 ? [...steps, { receiver: team, afterMs: UNANSWERED.afterMs }] : steps;
    for (const [index, { receiver }] of steps.entries()) {
      const next = chain[index + 1];
      if (next !== undefined) rules.set(receiver, rulesTo({ ...UNANSWERED, ...next }));
    }
    return steps[0]?.receiver;
  }

  /** Omits those whom only a step to another schedule pages, or one that names them in a team with a schedule. */
  #membersOf(team: string): readonly string[] {
    return this.#scheduleOf(team)?.membersAt(this.#deps.clock.now()) ?? this.#stepPeopleOf(team);
  }

  #stepPeopleOf(team: string): readonly string[] {
    return this.#ownChainOf(team)
      .filter(
        ({ receiver }) => 'method' in (this.#deps.directory.steps.get(receiver)?.target ?? {}),
      )
      .flatMap(({ receiver }) => this.peopleAt(receiver));
  }

  /** Everyone whom a step can page now. */
  peopleAt(receiver: string): readonly string[] {
    const { roster, directory, clock } = this.#deps;
    const target = directory.steps.get(receiver)?.target;
    if (target?.kind === 'person') return [target.person];
    const onCall = roster.receivers.get(receiver);
    return (
      onCall?.schedule.membersAt(clock.now()).filter((each) => onCall.contacts.has(each)) ?? []
    );
  }

  /** Omits the chains of other teams that the last step leads to. */
  #ownChainOf(team: string): readonly ChainItem[] {
    return this.#chainOf(team).filter(
      ({ receiver }) => this.#deps.directory.teamOf(receiver) === team,
    );
  }

  /** In the order of the steps. A receiver that two rules lead to appears twice. */
  #chainOf(first: string): readonly ChainItem[] {
    const later = escalationChain(first, this.#deps.rules).map(({ rule }) => rule);
    return [{ receiver: first, afterMs: 0 }, ...later];
  }
}
