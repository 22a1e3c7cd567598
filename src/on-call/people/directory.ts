import { type ExpandedStep, stepsByReceiver } from '../../receivers/escalation-schema.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import type { Person } from './schema.ts';

export interface DirectoryConfig {
  readonly receivers: readonly ReceiverConfig[];
  readonly extensions?: { readonly people: readonly Person[] } | undefined;
}

/** Translates the generated receivers of one configuration back to teams, people and methods. Holds no personal data. */
export class Directory {
  /** Sign-in names by person, in the order of `people`. */
  readonly users: ReadonlyMap<string, string>;
  readonly #steps: Map<string, ExpandedStep>;

  constructor({ receivers, extensions }: DirectoryConfig, steps = stepsByReceiver(receivers)) {
    this.users = new Map(extensions?.people.map(({ name, user }) => [name, user]));
    this.#steps = steps;
  }

  /** By receiver name. */
  get steps(): ReadonlyMap<string, ExpandedStep> {
    return this.#steps;
  }

  /** For a step that is generated on demand. Its receiver is named like its ID. */
  addStep(step: ExpandedStep): void {
    this.#steps.set(step.id, step);
  }

  /** Users type their name, and Tocsin may append the channel, as in `alice (call)`. Not for authorization. */
  isAuthor(person: string, author: string): boolean {
    const names = [author, author.replace(/ \([^()]*\)$/, '')].map((each) =>
      each.trim().toLowerCase(),
    );
    return [person, this.users.get(person) ?? person].some((each) =>
      names.includes(each.toLowerCase()),
    );
  }

  /** The name to show for a receiver. */
  teamOf(receiver: string): string {
    return this.steps.get(receiver)?.team ?? receiver;
  }
}
