import type { LinkConditions } from '../../../src/go/memberlist/transport/testing/memory-network.ts';
import { BATCH_TIMEOUT_MS } from '../../../src/cluster/link/replica-link.ts';
import type { MachineClock } from '../engine/machine-clock.ts';
import type { Schedule } from '../engine/schedule.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';

/** Extra latency of a TCP retransmission. */
const RETRANSMIT_MS = [200, 900] as const;

interface Listener {
  readonly clock: MachineClock;
  readonly hear: (bytes: Uint8Array) => Promise<Uint8Array>;
}

/** HTTP between replicas that share a database. Requests across a partition time out. */
export class HttpNetwork {
  readonly #schedule: Schedule;
  readonly #random: SeededRandom;
  readonly #listeners = new Map<number, Listener>();
  link: (from: number, to: number) => LinkConditions;

  constructor(schedule: Schedule, random: SeededRandom, link: HttpNetwork['link']) {
    this.#schedule = schedule;
    this.#random = random;
    this.link = link;
  }

  listen(replica: number, listener: Listener): void {
    this.#listeners.set(replica, listener);
  }

  close(replica: number): void {
    this.#listeners.delete(replica);
  }

  /** The timeout runs on the sender's clock. */
  post(
    { replica, clock }: { readonly replica: number; readonly clock: MachineClock },
    to: number,
    bytes: Uint8Array,
  ): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      const timeout = clock.after(BATCH_TIMEOUT_MS, () => reject(new Error('timed out')));
      const respond = (act: () => void): void =>
        this.#carry(to, replica, () =>
          clock.run(() => {
            timeout.cancel();
            act();
          }),
        );
      this.#carry(replica, to, () => {
        const listener = this.#listeners.get(to);
        if (listener === undefined) {
          respond(() => reject(new Error('connection refused')));
          return;
        }
        listener.clock.receive(bytes, () => {
          listener.hear(bytes).then(
            (response) => respond(() => resolve(response)),
            (error: unknown) =>
              respond(() => reject(error instanceof Error ? error : new Error(String(error)))),
          );
        });
      });
    });
  }

  #carry(from: number, to: number, arrive: () => void): void {
    const { cut, loss, delayMs } = this.link(from, to);
    if (cut) return;
    const retransmitMs = this.#random.chance(loss) ? this.#random.between(...RETRANSMIT_MS) : 0;
    this.#schedule.after(this.#random.between(...delayMs) + retransmitMs, arrive);
  }
}
