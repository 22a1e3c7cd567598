import {
  type Integration,
  type Notifier,
  personIntegrationName,
  withNotify,
} from '../../notify/notifier.ts';
import type { Directory } from '../people/directory.ts';
import type { Roster } from './roster.ts';

type Integrations = ReadonlyMap<string, readonly Integration[]>;

/**
 * Adds the integrations of all members to each on-call receiver, under names such as `alice/webhook`. The notification
 * log, leases, failures and history are keyed by that name, so they are all kept per member. An escalation step with a
 * fixed recipient gets that recipient's integrations instead of its own.
 */
export function withMemberIntegrations(
  integrations: Integrations,
  roster: Roster,
  { steps }: Directory,
  build: (receivers: ReadonlySet<string>) => Integrations,
): Integrations {
  const contactsOf = (receiver: string): readonly (readonly [string, string])[] => [
    ...(roster.receivers.get(receiver)?.contacts ?? []),
  ];
  const needed = [...integrations.keys()].flatMap((receiver) =>
    contactsOf(receiver)
      .map(([, contact]) => contact)
      .concat(steps.get(receiver)?.integrationsFrom ?? []),
  );
  const built = build(new Set(needed));
  return new Map(
    Array.from(integrations, ([receiver, own]) => {
      const step = steps.get(receiver);
      const borrow = (from: string, person: string | undefined): readonly Integration[] =>
        (built.get(from) ?? []).map((each) => ({
          ...each,
          receiver,
          ...(person !== undefined && { person, name: personIntegrationName(person, each.type) }),
          ...(step && { stepId: step.id, notifier: notifyingAs(step.team, each.notifier) }),
        }));
      const named = step?.target.kind === 'person' ? step.target.person : undefined;
      const fixed =
        step?.integrationsFrom === undefined ? [] : borrow(step.integrationsFrom, named);
      const members = contactsOf(receiver).flatMap(([member, contact]) =>
        borrow(contact, member).map((each) => ({ ...each, member })),
      );
      return [receiver, [...(fixed.length > 0 ? fixed : own), ...members]];
    }),
  );
}

/** Keeps the generated name of a step out of payloads, templates and links. */
function notifyingAs(receiver: string, notifier: Notifier): Notifier {
  return withNotify(notifier, (notification, signal) =>
    notifier.notify({ ...notification, receiver }, signal),
  );
}
