// `to: everyone` is shorthand for one step per member of the schedule, sent together.
import { EVERYONE, type StepConfig, type StepTarget } from '../../receivers/escalation-schema.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import type { ScheduleConfig } from '../schedules/schema.ts';
import type { Person } from './schema.ts';

/** Each member is a step of the chain, and an incident's cost grows with the square of its steps. */
export const MAX_EVERYONE_MEMBERS = 100;

/** A step of a chain. `to: everyone` becomes several. */
export interface ChainStep {
  readonly target: StepTarget;
  readonly rule: StepConfig['rule'];
  /** The position of the `to: everyone` step that this is a part of. */
  readonly everyoneAt?: number;
  /** The member that this part pages. Undefined for the person on call. */
  readonly member?: string;
}

interface Sections {
  readonly receivers: readonly ReceiverConfig[];
  readonly people: readonly Person[];
}

export function isEveryone(target: StepTarget): target is StepTarget & { kind: 'schedule' } {
  return target.kind === 'schedule' && target.isEveryone === true;
}

/** If a person is named `everyone`, the steps mean that person. */
export function withNamedEveryone<T extends Sections>(sections: T): T {
  if (!sections.people.some(({ name }) => name === EVERYONE)) return sections;
  const named = (step: StepConfig): StepConfig =>
    isEveryone(step.target)
      ? { ...step, target: { kind: 'person', person: EVERYONE, method: step.target.method } }
      : step;
  const receivers = sections.receivers.map((each) =>
    each.escalation ? { ...each, escalation: each.escalation.map(named) } : each,
  );
  return { ...sections, receivers };
}

/** Includes former and future members, whom the roster skips, but no substitutes. */
export function rotationMembers(schedule: ScheduleConfig | undefined): readonly string[] {
  return [...new Set(schedule?.rotations.flatMap(({ members }) => members))];
}

/**
 * A first step begins with the person on call, because the team's own integrations are notified whenever its first part has
 * no recipient. That person's own part is then skipped.
 */
export function expandEveryone(
  steps: readonly StepConfig[],
  schedules: ReadonlyMap<string, ScheduleConfig>,
): readonly ChainStep[] {
  return steps.flatMap((step, everyoneAt): readonly ChainStep[] => {
    const { target, rule } = step;
    const members = isEveryone(target) ? rotationMembers(schedules.get(target.schedule)) : [];
    if (members.length === 0) return [step];
    const together = { ...UNCONDITIONAL, ...rule, unless: 'acknowledged', afterMs: 0 } as const;
    const parts = [...(everyoneAt === 0 ? [{}] : []), ...members.map((member) => ({ member }))];
    return parts.map((part, i) => ({
      target,
      rule: i === 0 ? rule : together,
      everyoneAt,
      ...part,
    }));
  });
}

const UNCONDITIONAL = {
  matchers: [],
  muteTimeIntervals: [],
  activeTimeIntervals: [],
  repeatIntervalMs: undefined,
};
