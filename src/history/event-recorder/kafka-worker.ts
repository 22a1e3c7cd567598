import { summarizeError } from '../../base/errors.ts';
import { moduleUrl } from '../../base/node/module-url.ts';
import { WorkerClient } from '../../base/node/worker-client.ts';
import type { KafkaReply, KafkaRequest, KafkaThreadData } from './kafka-messages.ts';
import type { KafkaClient } from './kafka-output.ts';

const THREAD = moduleUrl({
  from: import.meta.url,
  source: './kafka-thread.ts',
  bundle: './kafka-thread.cjs',
});

/** Runs the Kafka client on a worker thread. */
export class KafkaWorker implements KafkaClient {
  readonly #worker: WorkerClient<KafkaRequest, KafkaReply>;

  constructor(workerData: KafkaThreadData) {
    this.#worker = new WorkerClient({ name: 'kafka', url: THREAD, workerData });
  }

  async send(events: readonly string[]): Promise<KafkaReply> {
    try {
      return await this.#worker.call({ events });
    } catch (error) {
      return { kind: 'failed', recovery: 'drop', failure: 'unknown', ...summarizeError(error) };
    }
  }

  close(): Promise<void> {
    return this.#worker.terminate();
  }
}
