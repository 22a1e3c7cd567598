import type {
  MemoryNetwork,
  LinkConditions,
} from '../../../src/go/memberlist/transport/testing/memory-network.ts';
import type {
  Transport,
  TransportHandler,
} from '../../../src/go/memberlist/transport/transport.ts';
import type { StreamMessage } from '../../../src/go/memberlist/wire/messages.ts';
import type { Endpoint } from '../../../src/base/endpoint.ts';
import type { MachineClock } from '../engine/machine-clock.ts';
import type { Fault } from './faults.ts';

/** Latency without faults, as between availability zones. */
const NORMAL_DELAY_MS = [0.2, 5] as const;

/** The conditions from one replica to another under the given faults. */
export function linkUnder(faults: Iterable<Fault>, from: number, to: number): LinkConditions {
  let cut = false;
  let loss = 0;
  let duplication = 0;
  let slowestMs: number = NORMAL_DELAY_MS[1];
  for (const fault of faults) {
    if (fault.kind === 'packet loss') loss = Math.max(loss, fault.rate);
    if (fault.kind === 'packet duplication') duplication = Math.max(duplication, fault.rate);
    if (fault.kind === 'network is slow') slowestMs = Math.max(slowestMs, fault.maxMs);
    if (fault.kind === 'partition') cut ||= fault.side.includes(from) !== fault.side.includes(to);
    if (fault.kind === 'one-way partition')
      cut ||= fault.side.includes(from) && !fault.side.includes(to);
  }
  const reordering = slowestMs > NORMAL_DELAY_MS[1] ? 0.2 : 0;
  return { cut, loss, duplication, reordering, delayMs: [NORMAL_DELAY_MS[0], slowestMs] };
}

/** Buffers incoming packets while the process is frozen, as its sockets would, and drops them once it is dead. */
export class ProcessTransport implements Transport {
  readonly #inner: Transport;
  readonly #clock: MachineClock;

  constructor(network: MemoryNetwork, endpoint: Endpoint, clock: MachineClock) {
    this.#inner = network.transport(endpoint);
    this.#clock = clock;
  }

  get bound(): Endpoint {
    return this.#inner.bound;
  }

  start(handler: TransportHandler): void {
    const clock = this.#clock;
    this.#inner.start({
      packet: (bytes, from) => clock.receive(bytes, () => handler.packet(bytes, from)),
      request: (message, from) =>
        new Promise((resolve) => {
          const handle = (): void => resolve(handler.request(message, from));
          // A ping does not wait behind long messages. The cost of a push/pull is not modelled.
          if (message.kind === 'user') clock.receive(message.data, handle);
          else clock.run(handle);
        }),
    });
  }

  send(to: Endpoint, bytes: Uint8Array): void {
    this.#inner.send(to, bytes);
  }

  request(
    to: Endpoint,
    message: StreamMessage,
    timeoutMs: number,
  ): Promise<StreamMessage | undefined> {
    return new Promise((resolve, reject) => {
      this.#inner.request(to, message, timeoutMs).then(
        (answer) => this.#clock.run(() => resolve(answer)),
        (error: unknown) =>
          this.#clock.run(() => reject(error instanceof Error ? error : new Error(String(error)))),
      );
    });
  }

  close(): Promise<void> {
    return this.#inner.close();
  }
}
