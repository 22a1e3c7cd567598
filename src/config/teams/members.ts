// A schedule's member can be looked up under several names, so a reference to another team is not visible in the YAML tree.
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import { withoutFormerMembers } from '../../on-call/schedules/check.ts';
import { membersOf } from '../../on-call/schedules/schema.ts';
import type { Config } from '../config.ts';
import type { ConfigProblem } from '../problem.ts';
import { foreignNameProblem, idOf, type Owners } from './names.ts';
import { issueAt } from './team-file.ts';

/** The IDs under which a member is looked up. The first one that is defined is notified. */
type Lookup = (member: string) => readonly string[];

/**
 * The members that resolve to a name of a team other than the schedule's. If that name hides a shared receiver, the problem is
 * in the file that defines it. Otherwise it is in the schedule's file.
 */
export function* findForeignMembers(
  config: Config,
  owners: Owners,
  nowMs: number | undefined,
): Steps<readonly ConfigProblem[]> {
  const defined = new Set([
    ...config.receivers.map(({ name }) => idOf('receiver', name)),
    ...(config.extensions?.people ?? []).map(({ name }) => idOf('person', name)),
  ]);
  const lookups = lookupsBySchedule(config);
  const problems: ConfigProblem[] = [];
  yield* forEachInSteps(config.extensions?.schedules ?? [], (schedule) => {
    const scheduleId = idOf('schedule', schedule.name);
    const user = owners.get(scheduleId);
    const reported = new Set<string>();
    for (const member of membersOf(withoutFormerMembers(schedule, nowMs)))
      for (const { lookup } of lookups.get(schedule.name) ?? []) {
        const [id = '', ...hidden] = lookup(member).filter((each) => defined.has(each));
        const owner = owners.get(id);
        if (owner === undefined || owner.team === user?.team || reported.has(id)) continue;
        reported.add(id);
        const shared = hidden.find((each) => !owners.has(each));
        if (shared !== undefined) {
          const message = `${id} would be notified instead of ${shared}, a member of ${scheduleId}: rename it`;
          problems.push(owner.team.locator.problem(issueAt(owner.path, message, 'duplicate_name')));
        } else if (user !== undefined)
          problems.push(foreignNameProblem(user.team, user.path.slice(0, -1), owner));
      }
  });
  return problems;
}

function lookupsBySchedule({
  extensions,
}: Config): ReadonlyMap<string, readonly { readonly lookup: Lookup }[]> {
  const ofReceivers = (extensions?.receivers ?? []).flatMap(({ onCall, escalation = [] }) => [
    ...(onCall ? [{ schedule: onCall.schedule, lookup: bySuffix(onCall.suffix) }] : []),
    ...escalation.flatMap(({ target }) =>
      target.kind === 'schedule'
        ? { schedule: target.schedule, lookup: byMethod(target.method) }
        : [],
    ),
  ]);
  const ofNotices = (extensions?.schedules ?? []).flatMap(({ name, notices = [] }) =>
    notices
      .filter(({ receiver }) => receiver === undefined)
      .map(({ method }) => ({ schedule: name, lookup: method ? byMethod(method) : bySuffix('') })),
  );
  return Map.groupBy([...ofReceivers, ...ofNotices], ({ schedule }) => schedule);
}

/** A person, or else the receiver that `handWrittenContact` selects. */
function byMethod(method: string): Lookup {
  return (member) => [
    idOf('person', member),
    idOf('receiver', `${member}-${method}`),
    idOf('receiver', member),
  ];
}

function bySuffix(suffix: string): Lookup {
  return (member) => [idOf('receiver', member + suffix)];
}
