import type { Integration } from '../notify/notifier.ts';
import type { ReceiverSource, TestedIntegration, TestSelection } from './receiver-test.ts';

export interface PooledReceivers {
  has(receiver: string, selection: TestSelection): boolean;
  /** The running integrations of a receiver that a route uses. */
  inUse(receiver: string, selection: TestSelection): readonly Integration[] | undefined;
  /**
   * Builds the integrations of a person, or of a receiver that no route uses.
   * @throws CodedError
   */
  make(receiver: string, selection: TestSelection): readonly TestedIntegration[];
}

/** Lends integrations for use outside routing, and tracks when all are returned. */
export class IntegrationPool implements ReceiverSource {
  readonly #receivers: PooledReceivers;
  readonly #pending = new Set<Promise<unknown>>();
  readonly #end = new AbortController();

  constructor(receivers: PooledReceivers) {
    this.#receivers = receivers;
  }

  use<T>(
    receiver: string,
    run: (integrations: readonly Integration[], signal: AbortSignal) => Promise<T>,
    selection: TestSelection = {},
  ): Promise<T> | undefined {
    if (!this.#receivers.has(receiver, selection)) return undefined;
    const lent = this.#lend(receiver, selection, (integrations) =>
      run(integrations, this.#end.signal),
    );
    this.#pending.add(lent);
    void lent.catch(() => undefined).finally(() => this.#pending.delete(lent));
    return lent;
  }

  /** Aborts every use in progress. */
  abort(): void {
    this.#end.abort();
  }

  /** Resolves when no integration is in use. */
  async idle(): Promise<void> {
    await Promise.allSettled(this.#pending);
  }

  async #lend<T>(
    receiver: string,
    selection: TestSelection,
    run: (integrations: readonly Integration[]) => Promise<T>,
  ): Promise<T> {
    const inUse = this.#receivers.inUse(receiver, selection);
    if (inUse !== undefined) return run(inUse);
    const made = this.#receivers.make(receiver, selection);
    try {
      return await run(made);
    } finally {
      await closeAll(made);
    }
  }
}

export async function closeAll(integrations: readonly Integration[]): Promise<void> {
  await Promise.allSettled(integrations.map(async ({ notifier }) => notifier.close?.()));
}
