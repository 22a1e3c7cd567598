import type { Integration } from '../../notify/notifier.ts';
import { notifiedMember } from '../schedules/roster.ts';
import type { Directory } from '../people/directory.ts';
import type { OnCallGeneration } from './on-call-generation.ts';
import type { NamedStep } from '../../generation/generation.ts';

/** The history stores it as JSON. */
export interface StepSummary extends NamedStep {
  /** Generated, so never shown. */
  readonly id: string;
  readonly isFirst: boolean;
  /** Set for a step that always reaches one person. With a schedule, an override can replace them. */
  readonly person?: string | undefined;
  /** Set for a step that has another schedule than its team. */
  readonly schedule?: string | undefined;
}

/** Read-only access to whom the receivers of one generation notify. Receiver arguments may be generated names. */
export class RecipientReader {
  readonly #generation: OnCallGeneration;

  constructor(generation: OnCallGeneration) {
    this.#generation = generation;
  }

  /** Includes the members of hand-written `on_call` receivers. Sorted. */
  get people(): readonly string[] {
    const { directory, onCall } = this.#generation;
    const members = [...onCall.roster.schedules.values()].flatMap((each) => each.members);
    return [...new Set([...directory.users.keys(), ...members])].sort();
  }

  /** By receiver name. */
  get steps(): Directory['steps'] {
    return this.#generation.directory.steps;
  }

  teamOf(receiver: string): string {
    return this.#generation.directory.teamOf(receiver);
  }

  /** The names that select a receiver: for a step, its team and the receiver that it notifies. */
  namesOf(receiver: string): readonly string[] {
    const { team = receiver, via } = this.stepOf(receiver) ?? {};
    return via === undefined ? [team] : [team, via];
  }

  stepOf(receiver: string): StepSummary | undefined {
    const step = this.#generation.directory.steps.get(receiver);
    if (step === undefined) return undefined;
    const { id, team, target } = step;
    const [first] = this.#generation.integrations.get(receiver) ?? [];
    const isFixed = first?.stepId !== undefined && first.member === undefined;
    const [schedule, teamSchedule] = [receiver, team].map(
      (name) => this.#generation.onCall.roster.receivers.get(name)?.schedule.config.name,
    );
    return {
      id,
      team,
      isFirst: receiver === team,
      ...('method' in target && { method: target.method }),
      ...(target.kind === 'person' && isFixed && { person: target.person }),
      ...(schedule !== undefined && schedule !== teamSchedule && { schedule }),
      ...(target.kind === 'receiver' && { via: target.receiver }),
    };
  }

  /** Whether the receiver is a part of a step with `to: everyone`. */
  isEveryone(receiver: string): boolean {
    return this.#generation.directory.steps.get(receiver)?.parts !== undefined;
  }

  /** Undefined in a gap, and for a receiver without a schedule. */
  memberAt(receiver: string, atMs: number): string | undefined {
    const { roster } = this.#generation.onCall;
    const onCall = roster.receivers.get(receiver);
    if (onCall === undefined) return undefined;
    // Not `shiftAt`: a time in the future would evict the current shift from its cache.
    const [segment] = roster.segments(onCall.schedule, { startsAtMs: atMs, endsAtMs: atMs + 1 });
    return segment && notifiedMember(onCall, segment);
  }

  /** The on-call receivers that use `contact` as the receiver of a member, each with that member. */
  membershipsOf(
    contact: string,
  ): readonly { readonly receiver: string; readonly person: string }[] {
    return this.#memberships()
      .filter((each) => each.contact === contact)
      .map(({ receiver, person }) => ({ receiver: this.teamOf(receiver), person }))
      .toArray();
  }

  /** The integrations of each declared receiver that a route reaches as the contact of a schedule's member. */
  contactIntegrations(): ReadonlyMap<string, readonly Integration[]> {
    const { receivers, integrations } = this.#generation;
    const byContact = new Map<string, readonly Integration[]>();
    for (const { receiver, person, contact } of this.#memberships()) {
      if (!receivers.has(contact) || byContact.has(contact)) continue;
      const own = integrations.get(receiver)?.filter(({ member }) => member === person);
      if (own !== undefined) byContact.set(contact, own);
    }
    return byContact;
  }

  /** A step reaches a member through a generated receiver, which stands for the contact `MEMBER-METHOD` or else `MEMBER`. */
  *#memberships(): Generator<Record<'receiver' | 'person' | 'contact', string>> {
    const { onCall, receivers } = this.#generation;
    for (const [receiver, { contacts }] of onCall.roster.receivers) {
      const method = this.stepOf(receiver)?.method;
      for (const [person, name] of contacts) {
        if (method === undefined) yield { receiver, person, contact: name };
        else {
          const specific = `${person}-${method}`;
          yield { receiver, person, contact: receivers.has(specific) ? specific : person };
        }
      }
    }
  }

  isStepTarget(receiver: string): boolean {
    const { steps } = this.#generation.directory;
    return [...steps.keys()].some((name) => this.stepOf(name)?.via === receiver);
  }
}
