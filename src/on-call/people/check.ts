// Checks of `escalation` that need both files. Paths are relative to the extensions file.
import { nearest } from '../../base/nearest.ts';
import { type Issue, type Report, reportUnder } from '../../base/schema/schema.ts';
import { checkIntervals } from '../../receivers/check-follow-ups.ts';
import {
  MISSING_SCHEDULE,
  type StepConfig,
  type StepTarget,
} from '../../receivers/escalation-schema.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import { membersOf, type ScheduleConfig } from '../schedules/schema.ts';
import { fieldsOf } from './contacts.ts';
import { isEveryone, MAX_EVERYONE_MEMBERS, rotationMembers } from './everyone.ts';
import type { ContactMethod, Person } from './schema.ts';
import { escalatesItself, handWrittenContact, type ReceiversByName } from './steps.ts';

interface PeopleFiles {
  readonly people: readonly Person[];
  readonly contactMethods: readonly ContactMethod[];
  readonly schedules: readonly ScheduleConfig[];
  readonly timeIntervals: ReadonlyMap<string, unknown>;
  /** The receivers of the extensions file, in its order. */
  readonly given: readonly ReceiverConfig[];
  /** All receivers, including generated ones. */
  readonly receivers: readonly ReceiverConfig[];
}

interface Known {
  readonly people: ReadonlyMap<string, Person>;
  readonly methods: ReadonlyMap<string, ContactMethod>;
  readonly schedules: ReadonlyMap<string, ScheduleConfig>;
  readonly receivers: ReceiversByName;
}

/** What the main file lacks has the code `undefined_name`, which the server tolerates: such a step is undeliverable. */
export function checkSteps(files: PeopleFiles, report: Report): void {
  const known = knownOf(files);
  for (const each of files.receivers)
    if (known.receivers.get(each.name) !== each)
      report(
        `receiver name ${JSON.stringify(each.name)} is reserved for a person or an escalation step: rename the receiver`,
        { code: 'duplicate_name' },
      );
  for (const [index, { name, escalation }] of files.given.entries()) {
    if (escalation === undefined) continue;
    const reportTeam = reportUnder(['receivers', index, 'escalation'], report);
    if (known.receivers.get(name)?.integrations.length === 0)
      reportTeam(
        `receiver ${JSON.stringify(name)} has no integrations: add one, to be notified when nobody can be reached`,
        { code: 'undefined_name' },
      );
    checkMembers(escalation, known, reportTeam);
    for (const [position, { target, rule }] of escalation.entries()) {
      const reportStep = reportUnder(['steps', position], reportTeam);
      checkTarget(target, known, reportStep);
      if (rule !== undefined) checkIntervals(rule, files.timeIntervals, 'step', reportStep);
      if (
        escalatesItself(target, known.receivers) &&
        (position === 0 || position < escalation.length - 1)
      )
        reportStep(
          'a receiver with its own escalation or follow_ups must be the last step, and not the first',
          { path: ['receiver'] },
        );
    }
  }
}

/** One warning for each person and method that a step may use, but cannot. */
export function missingFieldWarnings(files: PeopleFiles): readonly Omit<Issue, 'known'>[] {
  const known = knownOf(files);
  const targets = files.given.flatMap(({ escalation = [] }) =>
    escalation.map(({ target }) => target),
  );
  return files.contactMethods.flatMap((method) => {
    const required = fieldsOf(method);
    const paged = new Set(
      targets.flatMap((each) =>
        'method' in each && each.method === method.name ? peopleOf(each, known) : [],
      ),
    );
    return files.people.flatMap(({ name, fields }, index) => {
      const missing = required.filter((field) => !fields.has(field));
      if (missing.length === 0 || !paged.has(name)) return [];
      const message = `person ${JSON.stringify(name)} has no ${missing.join(' and no ')}, so steps by ${JSON.stringify(method.name)} skip them; add the field`;
      return { code: 'person_field_missing', message, path: ['people', index] };
    });
  });
}

function knownOf({ people, contactMethods, schedules, receivers }: PeopleFiles): Known {
  const byName = <T extends { readonly name: string }>(items: readonly T[]): Map<string, T> =>
    new Map(items.map((each) => [each.name, each]));
  return {
    people: byName(people),
    methods: byName(contactMethods),
    schedules: byName(schedules),
    receivers: byName(receivers),
  };
}

function peopleOf(target: StepTarget, { schedules }: Known): readonly string[] {
  if (target.kind === 'person') return [target.person];
  const schedule = target.kind === 'schedule' ? schedules.get(target.schedule) : undefined;
  return schedule === undefined ? [] : membersOf(schedule);
}

function checkTarget(target: StepTarget, known: Known, report: Report): void {
  const check = (
    noun: string,
    name: string,
    names: ReadonlyMap<string, unknown>,
    key: string,
  ): void => {
    if (names.has(name)) return;
    const suggestion = nearest(name, [...names.keys()]);
    const hint = suggestion === undefined ? '' : `, did you mean ${JSON.stringify(suggestion)}?`;
    const code = key === 'receiver' ? 'undefined_name' : 'invalid';
    report(`undefined ${noun} ${JSON.stringify(name)} used in step${hint}`, { code, path: [key] });
  };
  if (target.kind === 'receiver') check('receiver', target.receiver, known.receivers, 'receiver');
  else check('contact method', target.method, known.methods, 'by');
  if (target.kind === 'person') check('person', target.person, known.people, 'to');
  if (target.kind !== 'schedule') return;
  if (target.schedule === '') report(MISSING_SCHEDULE);
  else check('schedule', target.schedule, known.schedules, 'schedule');
  if (!isEveryone(target)) return;
  const { length } = rotationMembers(known.schedules.get(target.schedule));
  if (length > MAX_EVERYONE_MEMBERS)
    report(`too many members for "to: everyone": ${length} (limit: ${MAX_EVERYONE_MEMBERS})`, {
      path: ['to'],
    });
}

function checkMembers(steps: readonly StepConfig[], known: Known, report: Report): void {
  const codesByMessage = new Map<string, string>();
  for (const { target } of steps) {
    if (target.kind !== 'schedule') continue;
    for (const member of peopleOf(target, known).filter((name) => !known.people.has(name))) {
      const contact = handWrittenContact(member, target.method, known.receivers);
      const subject = `member ${JSON.stringify(member)} of schedule ${JSON.stringify(target.schedule)}`;
      if ((contact?.onCall ?? contact?.escalation) !== undefined)
        codesByMessage.set(
          `${subject} has on_call or escalation itself: schedules cannot be nested`,
          'invalid',
        );
      else if (contact === undefined || contact.integrations.length === 0)
        codesByMessage.set(`undefined ${subject}: add them to people`, 'undefined_name');
    }
  }
  for (const [message, code] of codesByMessage) report(message, { code });
}
