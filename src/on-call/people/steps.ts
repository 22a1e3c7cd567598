import type { EscalationRule } from '../../notify/escalation-rule.ts';
import type { ExpandedStep, StepConfig, StepTarget } from '../../receivers/escalation-schema.ts';
import type { OnCallConfig } from '../../receivers/on-call-schema.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import { membersOf, type ScheduleConfig } from '../schedules/schema.ts';
import { contactName } from './contacts.ts';
import { type ChainStep, expandEveryone } from './everyone.ts';
import type { Person } from './schema.ts';

/** Above the 30-second peer wait of three replicas, and below one minute. */
const UNDELIVERED_AFTER_MS = 45_000;

export const UNDELIVERED: Omit<EscalationRule, 'receiver'> = {
  unless: 'delivered',
  afterMs: UNDELIVERED_AFTER_MS,
  matchers: [],
  muteTimeIntervals: [],
  activeTimeIntervals: [],
  repeatIntervalMs: undefined,
};

export type ReceiversByName = ReadonlyMap<string, ReceiverConfig>;

interface Members {
  readonly people: readonly Person[];
  readonly schedules: readonly ScheduleConfig[];
}

/** Expands each `escalation` into `on_call` receivers and `follow_ups`. The given receivers keep their positions. */
export function expandSteps(
  receivers: readonly ReceiverConfig[],
  members: Members,
): readonly ReceiverConfig[] {
  const byName = new Map(receivers.map((each) => [each.name, each]));
  const schedules = new Map(members.schedules.map((each) => [each.name, each]));
  const chains = receivers.map((each) =>
    each.escalation ? chainOf(each, each.escalation, byName, schedules) : [each],
  );
  return [
    ...chains.flatMap((chain) => chain.slice(0, 1)),
    ...chains.flatMap((chain) => chain.slice(1)),
    ...handWrittenContacts(byName, members),
  ];
}

/** Whether the target has an escalation chain of its own, which then continues the team's. */
export function escalatesItself(target: StepTarget, receivers: ReceiversByName): boolean {
  const receiver = target.kind === 'receiver' ? receivers.get(target.receiver) : undefined;
  return receiver?.escalation !== undefined || (receiver?.followUps ?? []).length > 0;
}

/** The receiver of a schedule's member who is not in `people`. */
export function handWrittenContact(
  member: string,
  method: string,
  receivers: ReceiversByName,
): ReceiverConfig | undefined {
  return receivers.get(`${member}-${method}`) ?? receivers.get(member);
}

/** The team's receiver as the first step, followed by the generated receivers. */
function chainOf(
  team: ReceiverConfig,
  given: readonly StepConfig[],
  receivers: ReceiversByName,
  schedules: ReadonlyMap<string, ScheduleConfig>,
): readonly ReceiverConfig[] {
  const steps = withIds(team.name, expandEveryone(given, schedules)).map((step, index) =>
    index > 0 && step.target.kind === 'receiver' && escalatesItself(step.target, receivers)
      ? { ...step, id: step.target.receiver, isGenerated: false }
      : { ...step, isGenerated: true },
  );
  const fallback: ExpandedStep = {
    id: `${team.name}/fallback`,
    team: team.name,
    target: { kind: 'fallback' },
    integrationsFrom: team.name,
    isLast: false,
  };
  const generated = (name: string): ReceiverConfig => ({
    name,
    labels: team.labels,
    integrations: [],
  });
  const teamSchedules = given.flatMap(({ target }) =>
    target.kind === 'schedule' ? (schedules.get(target.schedule) ?? []) : [],
  );
  const partsAt = new Map(
    Array.from(
      Map.groupBy(steps, ({ everyoneAt }) => everyoneAt),
      ([at, parts]) => [at, parts.map(({ id }) => id)],
    ),
  );
  const chain = steps.flatMap((step, index) => {
    const { id, target, isGenerated, everyoneAt } = step;
    if (!isGenerated) return [];
    const next = steps[index + 1];
    const { onCall, integrationsFrom } = recipientOf(step, receivers, teamSchedules);
    const receiver = index === 0 ? team : generated(id);
    const parts = everyoneAt === undefined ? undefined : partsAt.get(everyoneAt);
    const rule = next?.rule && { ...next.rule, receiver: next.id };
    // Only the last part leads to the fallback.
    const rules = rule && parts && parts.at(-1) !== id ? [rule] : rulesTo(rule, fallback.id);
    const isLast = (parts?.at(-1) ?? id) === steps.at(-1)?.id;
    return {
      ...receiver,
      ...(onCall && { onCall }),
      followUps: rules,
      step: {
        id,
        team: team.name,
        target,
        integrationsFrom,
        isLast,
        ...(parts && { parts }),
      },
    };
  });
  return [...chain, { ...generated(fallback.id), step: fallback }];
}

/** An ID depends on whom the step notifies, and how. Only steps that are equal in both are numbered. */
function withIds(
  team: string,
  steps: readonly ChainStep[],
): readonly (ChainStep & { readonly id: string })[] {
  const counts = new Map<string, number>();
  return steps.map((step) => {
    const name = `${team}/${nameOf(step)}`;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return { ...step, id: count === 1 ? name : `${name}/${count}` };
  });
}

function nameOf({ target, member }: ChainStep): string {
  switch (target.kind) {
    case 'schedule':
      if (member !== undefined) return `${target.method}/everyone:${target.schedule}/${member}`;
      return `${target.method}/${target.next ? 'backup' : 'on-call'}:${target.schedule}`;
    case 'person':
      return `${target.method}/person:${target.person}`;
    case 'receiver':
      return `receiver:${target.receiver}`;
  }
}

function recipientOf(
  { target, member, everyoneAt }: ChainStep,
  receivers: ReceiversByName,
  teamSchedules: readonly ScheduleConfig[],
): { readonly onCall?: OnCallConfig | undefined; readonly integrationsFrom?: string } {
  switch (target.kind) {
    case 'schedule':
      return {
        onCall: {
          schedule: target.schedule,
          suffix: contactName('', target.method),
          next: target.next,
          ...(member !== undefined && { member: { name: member, unlessOnCall: everyoneAt === 0 } }),
        },
      };
    case 'person': {
      const { person, method } = target;
      // The overrides of this schedule record the person's absences.
      const schedule =
        teamSchedules.find((each) => membersOf(each).includes(person)) ?? teamSchedules[0];
      if (schedule === undefined) return { integrationsFrom: contactName(person, method) };
      return {
        onCall: { schedule: schedule.name, suffix: contactName('', method), next: false, person },
      };
    }
    case 'receiver':
      return { onCall: receivers.get(target.receiver)?.onCall, integrationsFrom: target.receiver };
  }
}

/**
 * A next step with conditions may not apply to an undelivered alert, so the fallback is notified as well. One that follows
 * sooner than an undelivered step is detected needs no second rule: its own delivery then decides.
 */
export function rulesTo(
  next: EscalationRule | undefined,
  fallback?: string,
): readonly EscalationRule[] {
  const toFallback = fallback === undefined ? [] : [{ ...UNDELIVERED, receiver: fallback }];
  if (next === undefined) return toFallback;
  const rules: EscalationRule[] = [{ ...next, restartsAtHandover: true }];
  if (next.unless === 'acknowledged' && next.afterMs > UNDELIVERED_AFTER_MS)
    rules.push({ ...next, unless: 'delivered', afterMs: UNDELIVERED_AFTER_MS });
  if (
    [next.matchers, next.muteTimeIntervals, next.activeTimeIntervals].some(
      ({ length }) => length > 0,
    )
  )
    rules.push(...toFallback);
  return rules;
}

/** Copies the receivers of members who are not in `people` to the names that the steps look up. */
function handWrittenContacts(
  receivers: ReceiversByName,
  { people, schedules }: Members,
): Iterable<ReceiverConfig> {
  const names = new Set(people.map(({ name }) => name));
  const others = new Map(
    schedules.map((each) => [each.name, membersOf(each).filter((member) => !names.has(member))]),
  );
  const contacts = new Map<string, ReceiverConfig>();
  for (const { target } of [...receivers.values()].flatMap(({ escalation = [] }) => escalation)) {
    if (target.kind !== 'schedule') continue;
    const { schedule, method } = target;
    for (const person of others.get(schedule) ?? []) {
      const own = handWrittenContact(person, method, receivers);
      const name = contactName(person, method);
      if (own !== undefined)
        contacts.set(name, {
          ...own,
          name,
          followUps: [],
          contact: { person, method, copyOf: own.name },
        });
    }
  }
  return contacts.values();
}
