import { type Integration, parseIntegrationName } from '../../notify/notifier.ts';
import type { PooledReceivers } from '../../receivers/integration-pool.ts';
import type { TestSelection } from '../../receivers/receiver-test.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';

type Integrations = ReadonlyMap<string, readonly Integration[]>;

/** Resolves the name in a test to a receiver, a member of its schedule, or a person. `own` has no members' integrations. */
export function testTargets(
  receivers: readonly ReceiverConfig[],
  own: Integrations,
  build: (receivers: ReadonlySet<string>) => Integrations,
): PooledReceivers {
  const byName = new Map(receivers.map((each) => [each.name, each]));
  const select = (
    name: string,
    { method, integration = '', isPerson = false }: TestSelection,
  ): readonly ReceiverConfig[] => {
    const receiver = method === undefined && !isPerson ? byName.get(name) : undefined;
    if (receiver === undefined)
      return receivers.filter(
        ({ contact }) => contact?.person === name && contact.method === (method ?? contact.method),
      );
    const { person: member = '' } = parseIntegrationName(integration);
    if (member === '') return [receiver];
    const contact = receiver.onCall && byName.get(member + receiver.onCall.suffix);
    return contact === undefined ? [] : [contact];
  };
  return {
    has: (name, selection) => select(name, selection).length > 0,
    inUse(name, selection) {
      const [receiver] = select(name, selection);
      // A first step with a fixed recipient replaces the team's integrations, so the generation would not close them.
      return receiver && receiver.step?.integrationsFrom === undefined
        ? own.get(receiver.name)
        : undefined;
    },
    make: (name, selection) =>
      select(name, selection).flatMap(({ name: receiver, contact }) =>
        (build(new Set([receiver])).get(receiver) ?? []).map((each) => ({
          ...each,
          ...(contact && { method: contact.method }),
        })),
      ),
  };
}
