import { shellQuote } from '../../../cli/shell-quote.ts';
import { RECEIVERS } from '../../../receivers/kinds.ts';
import type { Destination } from './destinations.ts';
import type { Delivery, Outcome } from './playback.ts';
import type { ReplayConfig } from './replay-config.ts';

interface DestinationChange {
  /** Such as `slack_configs[0].channel`. Empty without a change. */
  readonly keys: readonly string[];
  readonly isContentOnly: boolean;
}

const NO_CHANGE: DestinationChange = { keys: [], isContentOnly: true };

/** Relates the destinations of two configurations. Arguments may come from either one. */
export class DestinationPairs {
  readonly #counterparts = new Map<Destination, Destination>();
  /** The receivers that only one configuration has, including those of people's contact methods. */
  readonly #unpairedReceivers: ReadonlySet<string>;
  readonly #oldAddresses: ReadonlySet<string>;

  constructor(old: ReplayConfig, now: ReplayConfig) {
    for (const [receiver, before] of old.destinations)
      this.#pair(before, now.destinations.get(receiver) ?? []);
    this.#unpairedReceivers = new Set([...onlyIn(old, now), ...onlyIn(now, old)]);
    this.#oldAddresses = new Set([...old.destinations.values()].flat().map((each) => each.address));
  }

  /** The same entry of the same receiver in the other configuration. Its address may differ. */
  counterpartOf(destination: Destination): Destination | undefined {
    return this.#counterparts.get(destination);
  }

  /** Whether notifying one of them replaces notifying the other. */
  matches(a: Destination, b: Destination): boolean {
    if (a.address !== b.address) return this.#counterparts.get(a) === b;
    // A webhook can route by receiver name, so two receivers match only if one replaces the other.
    if (!a.usesReceiverName || a.receiver === b.receiver) return true;
    if (a.person !== b.person && !(a.isPersonal && b.isPersonal)) return false;
    return this.#unpairedReceivers.has(a.receiver) && this.#unpairedReceivers.has(b.receiver);
  }

  deliveriesTo({ deliveries }: Outcome, destination: Destination): readonly Delivery[] {
    return deliveries.filter(({ target }) =>
      target.destinations.some((each) => this.matches(destination, each)),
    );
  }

  isNew({ address }: Destination): boolean {
    return !this.#oldAddresses.has(address);
  }

  /** Pairs equal entries first, so that inserting or reordering entries changes nothing. */
  #pair(before: readonly Destination[], after: readonly Destination[]): void {
    const conditions: readonly ((a: Destination, b: Destination) => boolean)[] = [
      (a, b) => a.digest === b.digest,
      (a, b) => a.address === b.address,
      (a, b) => a.class === b.class,
    ];
    for (const isPair of conditions)
      for (const a of before.filter((each) => !this.#counterparts.has(each))) {
        const b = after.find((each) => !this.#counterparts.has(each) && isPair(a, each));
        if (b !== undefined) this.#counterparts.set(a, b).set(b, a);
      }
  }
}

function onlyIn({ destinations }: ReplayConfig, other: ReplayConfig): readonly string[] {
  return [...destinations.keys()].filter((name) => !other.destinations.has(name));
}

export function changeOf(before: Destination, after: Destination): DestinationChange {
  if (before.digest === after.digest && before.receiver === after.receiver) return NO_CHANGE;
  const keys = [...new Set([...before.settings.keys(), ...after.settings.keys()])].filter(
    (key) => before.settings.get(key) !== after.settings.get(key),
  );
  const content = [...RECEIVERS[after.kind].keys.content, 'compact'];
  const paths = keys.map((key) => `${after.path}.${key}`);
  if (!after.usesReceiverName || before.receiver === after.receiver)
    return { keys: paths, isContentOnly: keys.every((key) => content.includes(key)) };
  const name =
    after.person !== undefined
      ? `the name of the person or contact method of ${after.path}`
      : `the receiver name sent by ${after.path} (accept it with --rename=${shellQuote(`${before.receiver}=${after.receiver}`)})`;
  return { keys: [...paths, name], isContentOnly: false };
}
