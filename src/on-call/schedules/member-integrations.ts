import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import {
  type Destination,
  type Integration,
  type Notification,
  type Notifier,
  personIntegrationName,
  type SendResult,
} from '../../notify/notifier.ts';
import type { Directory } from '../people/directory.ts';
import type { Roster } from './roster.ts';

type Integrations = ReadonlyMap<string, readonly Integration[]>;

/**
 * Adds the integrations of all members to each on-call receiver, under names such as `alice/webhook`. The notification
 * log, leases, failures and history are keyed by that name, so they are all kept per member. An escalation step with a
 * fixed recipient gets that recipient's integrations instead of its own.
 */
export function* withMemberIntegrations(
  integrations: Integrations,
  roster: Roster,
  { steps }: Directory,
  build: (receivers: ReadonlySet<string>) => Steps<Integrations>,
): Steps<Map<string, readonly Integration[]>> {
  const contactsOf = (receiver: string): readonly (readonly [string, string])[] => [
    ...(roster.receivers.get(receiver)?.contacts ?? []),
  ];
  const needed = new Set<string>();
  yield* forEachInSteps(integrations.keys(), (receiver) => {
    for (const [, contact] of contactsOf(receiver)) needed.add(contact);
    const from = steps.get(receiver)?.integrationsFrom;
    if (from !== undefined) needed.add(from);
  });
  const built = yield* build(needed);
  const all = new Map<string, readonly Integration[]>();
  yield* forEachInSteps(integrations, ([receiver, own]) => {
    const step = steps.get(receiver);
    const borrow = (from: string, person?: string, member?: string): readonly Integration[] =>
      (built.get(from) ?? []).map((each) => ({
        ...each,
        receiver,
        ...(person !== undefined && { person, name: personIntegrationName(person, each.type) }),
        ...(step && { stepId: step.id, notifier: new StepNotifier(step.team, each.notifier) }),
        ...(member !== undefined && { member }),
      }));
    const named = step?.target.kind === 'person' ? step.target.person : undefined;
    const fixed = step?.integrationsFrom === undefined ? [] : borrow(step.integrationsFrom, named);
    const members = contactsOf(receiver).flatMap(([member, from]) => borrow(from, member, member));
    all.set(receiver, (fixed.length > 0 ? fixed : own).concat(members));
  });
  return all;
}

/**
 * Keeps the generated name of a step out of payloads, templates and links. There is one for each step and member, so it avoids
 * the closures of `withNotify`.
 */
class StepNotifier implements Notifier {
  readonly #team: string;
  readonly #notifier: Notifier;

  constructor(team: string, notifier: Notifier) {
    this.#team = team;
    this.#notifier = notifier;
  }

  notify(notification: Notification, signal: AbortSignal): Promise<SendResult> {
    return this.#notifier.notify({ ...notification, receiver: this.#team }, signal);
  }

  destinationOf(notification: Notification): Destination | undefined {
    return this.#notifier.destinationOf?.(notification);
  }

  async close(): Promise<void> {
    await this.#notifier.close?.();
  }
}
