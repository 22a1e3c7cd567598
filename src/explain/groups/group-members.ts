import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { GroupReader } from '../../on-call/readers/group-reader.ts';
import type { LiveGroup } from '../../routing/dispatch/live-group.ts';
import type { ListedAlert } from '../alert-states.ts';

export type Member = Pick<ListedAlert, 'alert' | 'muted'>;

/** Some alerts by aggregation group. An alert is in one group per route and escalation step that it has reached. */
export type GroupMembers = ReadonlyMap<LiveGroup, readonly Member[]>;

export function* groupMembers(alerts: readonly Member[], groups: GroupReader): Steps<GroupMembers> {
  const members = new Map<LiveGroup, Member[]>();
  yield* forEachInSteps(alerts, (each) => {
    for (const liveGroup of groups.of(each.alert.labels)) {
      const known = members.get(liveGroup);
      if (known === undefined) members.set(liveGroup, [each]);
      else known.push(each);
    }
  });
  return members;
}
