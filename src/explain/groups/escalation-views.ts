import { toTimestamp } from '../../base/time/time-format.ts';
import type { Steps } from '../../base/time-slices.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import type { UpcomingEscalation } from '../../on-call/escalation/escalation-view.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { GroupReader } from '../../on-call/readers/group-reader.ts';
import type { RecipientReader } from '../../on-call/readers/recipient-reader.ts';
import type { FollowUpView, GroupStatus } from '../../contract/groups.ts';
import { EVERYONE } from '../../receivers/escalation-schema.ts';
import { recipientAt } from '../recipient-views.ts';
import type { GroupMembers } from './group-members.ts';

/**
 * The pending escalations of an aggregation group, and the receiver that it escalated from.
 * A view of one alert passes its labels as `only`.
 */
export function* escalationFields(
  group: AggregationGroup,
  groups: GroupReader,
  only?: LabelSet,
): Steps<Pick<GroupStatus, 'followUps' | 'followUpOf'>> {
  const followUpOf = followUpSourceOf(group, groups);
  const isWanted = (labels: LabelSet): boolean => only === undefined || labels === only;
  return {
    ...fieldOf(yield* groups.upcoming(group, isWanted), groups.recipients),
    ...(followUpOf === undefined ? {} : { followUpOf }),
  };
}

/** The receiver that the group escalated from. */
export function followUpSourceOf(
  group: AggregationGroup,
  { escalation, recipients }: GroupReader,
): string | undefined {
  const from = escalation?.causeOf(group)?.from;
  return from === undefined ? undefined : recipients.teamOf(from);
}

/** The pending escalations of a listed group, merged across its aggregation groups. */
export function* groupEscalations(
  members: GroupMembers,
  groups: GroupReader,
): Steps<Pick<GroupStatus, 'followUps'>> {
  const found = new Map<string, UpcomingEscalation>();
  for (const [{ group }, alerts] of members) {
    let wanted: ReadonlySet<LabelSet> | undefined;
    const isWanted = (labels: LabelSet): boolean =>
      (wanted ??= new Set(alerts.map(({ alert }) => alert.labels))).has(labels);
    for (const each of yield* groups.upcoming(group, isWanted)) {
      const key = `${each.rule.unless} ${each.rule.receiver}`;
      const known = found.get(key);
      found.set(key, known === undefined ? each : merge(known, each));
    }
    yield;
  }
  return fieldOf(
    [...found.values()].sort((a, b) => a.dueMs - b.dueMs),
    groups.recipients,
  );
}

function merge(a: UpcomingEscalation, b: UpcomingEscalation): UpcomingEscalation {
  return { ...a, dueMs: Math.min(a.dueMs, b.dueMs), alerts: a.alerts + b.alerts };
}

/** Names the person who will be on call when the escalation is due. */
function fieldOf(
  upcoming: readonly UpcomingEscalation[],
  recipients: RecipientReader,
): Pick<GroupStatus, 'followUps'> {
  const followUps = upcoming.map(({ rule, dueMs, alerts, returnsTo }): FollowUpView => ({
    ...recipientAt(recipients, rule.receiver, dueMs),
    ...(recipients.isEveryone(rule.receiver) && { person: EVERYONE }),
    unless: rule.unless,
    dueAt: toTimestamp(dueMs),
    alerts,
    ...(returnsTo !== undefined && { returnsTo }),
  }));
  return followUps.length === 0 ? {} : { followUps };
}
