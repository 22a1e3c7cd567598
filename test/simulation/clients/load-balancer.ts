import { hash } from 'node:crypto';
import type { ClientRequest } from '../observations.ts';
import { REQUEST_TIMEOUT_MS } from '../observations.ts';
import type { ReplicaProcess } from '../replica/replica-process.ts';
import type { Replica } from '../replica/replica.ts';
import type { Testbed } from '../testbed.ts';
import { isReady } from './api.ts';

export type Handler<T> = (
  process: ReplicaProcess,
  request: { readonly isAbandoned: boolean },
) => Promise<T>;

/**
 * Carries the clients' requests. Its choices depend only on the client and the time, so removing other requests from a
 * plan does not change them.
 */
export class LoadBalancer {
  readonly #testbed: Testbed;

  constructor(testbed: Testbed) {
    this.#testbed = testbed;
  }

  /** A replica that reports ready, if there is one. The probes are too slow to notice a paused process. */
  pick(client: string): Replica | undefined {
    const { replicas, faults } = this.#testbed;
    const ready = replicas
      .filter(({ number }) => !faults.isCutOff(number, 'senders'))
      .filter((each) => each.isPaused || isReady(each));
    return ready[Math.floor(this.#draw(client) * ready.length)];
  }

  /** The record of a request that is sent now. */
  requestTo({ number }: Replica): ClientRequest {
    return { replica: number, sentMs: this.#testbed.schedule.nowMs };
  }

  /**
   * Sets `acceptedMs` of the requests. Resolves with undefined after a refused connection, an error or a timeout. A replica
   * still handles a request that has timed out.
   */
  async send<T>(
    replica: Replica,
    requests: readonly ClientRequest[],
    handle: Handler<T>,
  ): Promise<{ readonly body: T } | undefined> {
    const response = await this.#exchange(replica, handle);
    if (response !== undefined)
      for (const each of requests) each.acceptedMs = this.#testbed.schedule.nowMs;
    return response;
  }

  #exchange<T>(replica: Replica, handle: Handler<T>): Promise<{ readonly body: T } | undefined> {
    const { schedule, faults, timeline } = this.#testbed;
    const timeoutAtMs = schedule.nowMs + REQUEST_TIMEOUT_MS;
    return new Promise((resolve) => {
      schedule.after(REQUEST_TIMEOUT_MS, () => resolve(undefined));
      if (faults.has('posts are lost', replica.number)) return;
      const latencyMs = 1 + 39 * this.#draw(replica.name);
      schedule.after(latencyMs + faults.backlogMs(replica.number), () => {
        const isListening = replica.receive((process) => {
          handle(process, { isAbandoned: schedule.nowMs > timeoutAtMs }).then(
            (body) => resolve({ body }),
            (error: unknown) => {
              timeline.add(replica.name, 'REJECTS A REQUEST', String(error));
              resolve(undefined);
            },
          );
        });
        if (!isListening) resolve(undefined);
      });
    });
  }

  /** A number in [0, 1). */
  #draw(name: string): number {
    const digest = hash('md5', `${name} ${Math.floor(this.#testbed.schedule.nowMs)}`, 'buffer');
    return digest.readUInt32BE() / 2 ** 32;
  }
}
