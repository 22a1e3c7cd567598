import { list, nonEmptyText, object, reportUnder, transform } from '../base/schema/schema.ts';
import type { Fields, Report, Schema } from '../base/schema/schema.ts';
import type { MatcherParser } from '../labels/matchers/matcher-parser.ts';
import type { EscalationRule } from '../notify/escalation-rule.ts';
import { followUpShape, ruleOptionsOf } from './follow-up-schema.ts';

const MAX_STEPS = 20;

/** The value of `to` that selects the schedule's backup. */
export const BACKUP = 'backup';
/** The value of `to` that selects all available members of the schedule, unless a person has this name. */
export const EVERYONE = 'everyone';

export const MISSING_SCHEDULE =
  'missing schedule: set it in escalation or in the step, or name a person in to';

export type StepTarget =
  | {
      readonly kind: 'schedule';
      readonly schedule: string;
      readonly next: boolean;
      readonly isEveryone?: true;
      readonly method: string;
    }
  | { readonly kind: 'person'; readonly person: string; readonly method: string }
  | { readonly kind: 'receiver'; readonly receiver: string };

/** An item of `escalation.steps`. */
export interface StepConfig {
  readonly target: StepTarget;
  /** When the step follows the previous one. Undefined for the first step. */
  readonly rule: Omit<EscalationRule, 'receiver'> | undefined;
}

/** Marks a receiver as the expansion of a step. The first step is the team's receiver itself. */
export interface ExpandedStep {
  /** Names the step's groups, timers and log entries. Independent of the step's position. */
  readonly id: string;
  /** The receiver that has the `escalation`. */
  readonly team: string;
  /** `fallback` notifies the team's own integrations after a failed step. */
  readonly target: StepTarget | { readonly kind: 'fallback' };
  /** The receiver whose integrations the step uses, unless a schedule selects a member. */
  readonly integrationsFrom: string | undefined;
  /** For a part of `to: everyone`: the IDs of all parts, including this one. */
  readonly parts?: readonly string[];
  /** Only the fallback follows. */
  readonly isLast: boolean;
}

type GivenStep = Partial<
  Fields<ReturnType<typeof followUpShape>> & Record<'by' | 'to' | 'schedule', string | undefined>
>;

const FIRST_STEP_KEYS: ReadonlySet<string> = new Set(['by', 'to', 'schedule', 'receiver']);

export function escalationSchema(parser: MatcherParser): Schema<readonly StepConfig[] | undefined> {
  const step = object({
    ...followUpShape(parser),
    by: nonEmptyText(),
    to: nonEmptyText(),
    schedule: nonEmptyText(),
  });
  return transform(object({ schedule: nonEmptyText(), steps: list(step) }), (given, report) => {
    if (given === undefined) return undefined;
    const steps: readonly (GivenStep | undefined)[] = given.steps ?? [];
    if (steps.length === 0 || steps.length > MAX_STEPS)
      report(`invalid steps: expected 1 to ${MAX_STEPS}`, { path: ['steps'] });
    return steps.slice(0, MAX_STEPS).map((each = {}, index) => {
      const reportHere = reportUnder(['steps', index], report);
      const target = targetOf(each, given.schedule, reportHere);
      const { unless = 'acknowledged' } = each;
      if (index > 0) return { target, rule: { unless, ...ruleOptionsOf(each, reportHere) } };
      for (const key of Object.keys(each).filter((name) => !FIRST_STEP_KEYS.has(name)))
        reportHere(
          `${key} is not allowed in the first step, which follows the route's matchers and timing: remove it, or configure the route`,
          { path: [key] },
        );
      return { target, rule: undefined };
    });
  });
}

function targetOf(
  given: GivenStep,
  defaultSchedule: string | undefined,
  report: Report,
): StepTarget {
  const { by: method = '', to, receiver, schedule = defaultSchedule ?? '' } = given;
  if (receiver !== undefined) {
    if ((given.by ?? to ?? given.schedule) !== undefined)
      report('invalid step: receiver cannot be combined with by, to or schedule');
    return { kind: 'receiver', receiver };
  }
  if (method === '') report('missing by in step: expected a contact method, or set receiver');
  // `checkSteps` reports a missing schedule, which a person named `everyone` does not need.
  if (to === EVERYONE) return { kind: 'schedule', schedule, next: false, isEveryone: true, method };
  if (to !== undefined && to !== BACKUP) {
    if (given.schedule !== undefined)
      report('invalid step: expected either a person in to, or a schedule');
    return { kind: 'person', person: to, method };
  }
  if (schedule === '') report(MISSING_SCHEDULE);
  return { kind: 'schedule', schedule, next: to === BACKUP, method };
}

export function stepsByReceiver(
  receivers: readonly { readonly name: string; readonly step?: ExpandedStep | undefined }[],
): Map<string, ExpandedStep> {
  return new Map(receivers.flatMap(({ name, step }) => (step ? [[name, step]] : [])));
}
