import { escalationChain } from '../../notify/escalation-rule.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import type { OnCallReceiver } from './on-call-receiver.ts';
import type { Schedule } from './schedule.ts';

/** A role that an escalation pages. Steps that differ only in their contact method share one. */
export interface Duty {
  readonly schedule: Schedule;
  readonly kind: 'onCall' | 'backup' | 'step';
  readonly receivers: readonly OnCallReceiver[];
}

/** The duties that an unanswered page passes through, in order. */
export interface EscalationDuties {
  /** The receivers that start such an escalation. */
  readonly teams: readonly string[];
  readonly duties: readonly Duty[];
  /** The people whom a step names in a team without a schedule. */
  readonly fixedPeople: readonly string[];
}

/** Omits escalations with a single duty, which are meant to page one person. Ignores the matchers and time intervals of steps. */
export function escalationDuties(
  receivers: readonly ReceiverConfig[],
  onCall: ReadonlyMap<string, OnCallReceiver>,
): readonly EscalationDuties[] {
  const byName = new Map(receivers.map((each) => [each.name, each]));
  const rules = new Map(
    receivers.map(({ name, followUps = [] }) => [
      name,
      followUps.filter(({ unless }) => unless === 'acknowledged'),
    ]),
  );
  const laterSteps = new Set(
    receivers.flatMap(({ followUps = [] }) => followUps.map(({ receiver }) => receiver)),
  );
  const escalations = new Map<string, EscalationDuties>();
  for (const { name, escalation } of receivers) {
    if (escalation === undefined && laterSteps.has(name)) continue;
    const steps = [name, ...escalationChain(name, rules).map(({ rule }) => rule.receiver)];
    // `to: everyone` is meant to page the earlier people again.
    const scheduled = steps
      .flatMap((step) => onCall.get(step) ?? [])
      .filter(({ config }) => config.member === undefined);
    const duties = dutiesOf(scheduled);
    if (duties.length < 2) continue;
    const fixedPeople = steps.flatMap((step) => {
      const target = byName.get(step)?.step?.target;
      return target?.kind === 'person' && !onCall.has(step) ? target.person : [];
    });
    const key = JSON.stringify([scheduled.map(({ config }) => config), fixedPeople]);
    const teams = [...(escalations.get(key)?.teams ?? []), name];
    escalations.set(key, { teams, duties, fixedPeople });
  }
  return [...escalations.values()];
}

function dutiesOf(steps: readonly OnCallReceiver[]): readonly Duty[] {
  const duties = new Map<string, Duty>();
  for (const step of steps) {
    const { schedule, next, person } = step.config;
    const key = JSON.stringify([schedule, next, person]);
    duties.set(key, {
      schedule: step.schedule,
      kind: person === undefined ? (next ? 'backup' : 'onCall') : 'step',
      receivers: [...(duties.get(key)?.receivers ?? []), step],
    });
  }
  return [...duties.values()];
}
