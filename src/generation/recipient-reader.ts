import type { Integration } from '../notify/notifier.ts';
import type { Generation } from './generation.ts';
import { notifiedMember } from '../on-call/schedules/roster.ts';

/** An escalation step in the names of the configuration files. The history stores it as JSON. */
export interface StepSummary {
  /** Generated, so never shown. */
  readonly id: string;
  readonly team: string;
  readonly isFirst: boolean;
  readonly method?: string | undefined;
  /** Set for a step that always reaches one person. With a schedule, an override can replace them. */
  readonly person?: string | undefined;
  /** Set for a step that has another schedule than its team. */
  readonly schedule?: string | undefined;
  /** Set for a step to another receiver. */
  readonly via?: string | undefined;
}

/** Read-only access to whom the receivers of one generation notify. Receiver arguments may be generated names. */
export class RecipientReader {
  readonly #generation: Generation;

  constructor(generation: Generation) {
    this.#generation = generation;
  }

  /** Includes the members of hand-written `on_call` receivers. Sorted. */
  get people(): readonly string[] {
    const { directory, onCall } = this.#generation;
    const members = [...onCall.roster.schedules.values()].flatMap((each) => each.members);
    return [...new Set([...directory.users.keys(), ...members])].sort();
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
    return this.#uses(contact).map(({ receiver, person }) => ({
      receiver: this.teamOf(receiver),
      person,
    }));
  }

  /** The integrations of a receiver that is the contact of a schedule's member. */
  contactIntegrations(contact: string): readonly Integration[] {
    const [use] = this.#uses(contact);
    return use === undefined ? [] : this.#generation.onCall.contactIntegrations(use.name);
  }

  /** A step reaches a member through a generated receiver, `name`, which stands for `MEMBER-METHOD` or else `MEMBER`. */
  #uses(contact: string): readonly Record<'receiver' | 'person' | 'name', string>[] {
    const { onCall, receivers } = this.#generation;
    return [...onCall.roster.receivers].flatMap(([receiver, { contacts }]) => {
      const method = this.stepOf(receiver)?.method;
      return [...contacts]
        .filter(([person, name]) => {
          if (method === undefined) return name === contact;
          return (
            contact === (receivers.has(`${person}-${method}`) ? `${person}-${method}` : person)
          );
        })
        .map(([person, name]) => ({ receiver, person, name }));
    });
  }

  isStepTarget(receiver: string): boolean {
    const { steps } = this.#generation.directory;
    return [...steps.keys()].some((name) => this.stepOf(name)?.via === receiver);
  }
}
