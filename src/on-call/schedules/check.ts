// Checks that need both the schedules and the complete receivers. Paths are relative to the extensions file.
import type { Report } from '../../base/schema/schema.ts';
import { databaseZone } from '../../go/zones/zones.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import { membershipEnds } from './schedule.ts';
import { membersOf, type ScheduleConfig } from './schema.ts';

interface OnCallFiles {
  readonly acknowledge: { readonly linkKeyFile: string | undefined };
  readonly schedules: readonly ScheduleConfig[];
  /** The receivers of the extensions file, in its order. */
  readonly given: readonly ReceiverConfig[];
  /** The receivers of the main file, with their extensions. */
  readonly receivers: readonly ReceiverConfig[];
}

interface OnCallWarning {
  readonly code: string;
  readonly message: string;
  readonly path: readonly (string | number)[];
}

/** Returns a function that lists the names of the receivers that an on-call receiver can notify. */
export function contactLookup(
  schedules: readonly ScheduleConfig[],
): (receiver: ReceiverConfig) => readonly string[] {
  const members = new Map(schedules.map((each) => [each.name, membersOf(each)]));
  return ({ onCall }) => {
    if (onCall === undefined) return [];
    const people = members.get(onCall.schedule)?.concat(onCall.person ?? []) ?? [];
    return people.map((member) => member + onCall.suffix);
  };
}

/** For checks only: former members need no receivers. Without `nowMs`, that includes everyone who will leave. */
export function withoutFormerMembers(
  schedule: ScheduleConfig,
  nowMs = Number.MAX_VALUE,
): ScheduleConfig {
  if (schedule.rotations.every(({ endLocalMs }) => endLocalMs === undefined)) return schedule;
  const ends = membershipEnds(schedule, databaseZone(schedule.location));
  const rotations = schedule.rotations.map((rotation) => ({
    ...rotation,
    members: rotation.members.filter((member) => (ends.get(member) ?? 0) > nowMs),
  }));
  return { ...schedule, rotations };
}

/** What the main file lacks has the code `undefined_name`, which the server tolerates: such a member counts as a gap. */
export function checkOnCall({ schedules, given, receivers }: OnCallFiles, report: Report): void {
  const byName = new Map(receivers.map((each) => [each.name, each]));
  const contactsOf = contactLookup(schedules);
  for (const [index, receiver] of given.entries()) {
    if (receiver.onCall === undefined) continue;
    const path = ['receivers', index, 'on_call'];
    const { schedule } = receiver.onCall;
    const reportMissing = (message: string): void =>
      report(message, { code: 'undefined_name', path });
    if (!schedules.some(({ name }) => name === schedule))
      report(`undefined schedule ${JSON.stringify(schedule)} used in on_call`, {
        path: [...path, 'schedule'],
      });
    if (byName.get(receiver.name)?.integrations.length === 0)
      reportMissing(
        `receiver ${JSON.stringify(receiver.name)} has no integrations: add one, to be notified when nobody is on call`,
      );
    for (const name of contactsOf(receiver)) {
      const contact = byName.get(name);
      const subject = `receiver ${JSON.stringify(name)} of schedule ${JSON.stringify(schedule)}`;
      if (contact === undefined) reportMissing(`undefined ${subject}: define it in the main file`);
      else if (contact.onCall !== undefined)
        report(`${subject} has on_call itself: schedules cannot be nested`, { path });
      else if (contact.integrations.length === 0)
        reportMissing(`${subject} has no integrations: add one, or remove the member`);
    }
  }
}

export function checkCalendarFeeds({ schedules, acknowledge }: OnCallFiles, report: Report): void {
  for (const [index, { hasCalendarFeeds }] of schedules.entries())
    if (hasCalendarFeeds && acknowledge.linkKeyFile === undefined)
      report('calendar requires acknowledge.link_key_file, which signs the feed URLs', {
        path: ['schedules', index, 'calendar'],
      });
}

export function onCallWarnings({ schedules, given }: OnCallFiles): readonly OnCallWarning[] {
  const contacts = new Set(given.flatMap(contactLookup(schedules)));
  return given.flatMap(({ name, followUps = [] }, index) => {
    if (followUps.length === 0 || !contacts.has(name)) return [];
    const message = `follow_ups of ${JSON.stringify(name)} do not apply when it is notified through a schedule; set them on the receiver with on_call`;
    return [{ code: 'member_follow_ups', message, path: ['receivers', index, 'follow_ups'] }];
  });
}
