// The real pipeline and webhook notifier against a receiver that implements draft-ietf-httpapi-idempotency-key-header.
import { describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import * as fc from 'fast-check';
import { Secret } from '../../../base/secret.ts';
import {
  contentOf,
  HttpError,
  type HttpRequest,
  type HttpResponse,
} from '../../../go/http-client/http-sender.ts';
import { DEFAULT_HTTP_CONFIG } from '../../../go/http-client/config/schema.ts';
import { Pairs } from '../../../labels/pairs.ts';
import type { FlushedAlert } from '../../../notify/notifier.ts';
import type { NotificationPipeline } from '../../../notify/notification-pipeline.ts';
import { memoryLog } from '../../../notify/testing/memory-log.ts';
import { integration, PipelineLab } from '../../../notify/testing/pipeline-lab.ts';
import { receiverDeps } from '../../testing/samples.ts';
import { WebhookNotifier } from './notifier.ts';

const MINUTE = 60_000;

/** `refused` and `unavailable` occur in front of the receiver, which stores the result of all others. */
const FAULTS = [
  'refused',
  'unavailable',
  'lost response',
  'lost error',
  'hangs',
  400,
  500,
  504,
] as const;
type Fault = (typeof FAULTS)[number];

interface Payload {
  readonly status: string;
}

/** Never forgets a key. A request that hangs stays in progress forever. */
class StrictReceiver {
  /** Applied to the next requests. A replayed response uses none. */
  faults: Fault[] = [];
  /** The statuses of the processed notifications. */
  readonly processed: string[] = [];
  readonly keys: string[] = [];
  /** Requests that reused a key with another body. */
  mismatches = 0;
  readonly #stored = new Map<string, { readonly body: string; readonly status: number }>();

  async send({ body }: HttpRequest): Promise<HttpResponse> {
    const { bytes, headers } = contentOf(body);
    const key = headers?.['Idempotency-Key'] ?? '';
    this.keys.push(key);
    return { status: this.#handle(key, bytes.toString()), headers: {}, body: '' };
  }

  #handle(key: string, body: string): number {
    const [next] = this.faults;
    if (next === 'refused' || next === 'unavailable') {
      this.faults.shift();
      if (next === 'refused') throw new HttpError('ECONNREFUSED', 'connection refused');
      return 503;
    }
    const stored = this.#stored.get(key);
    if (stored === undefined) return this.#process(key, body, this.faults.shift());
    if (stored.body === body) return stored.status;
    this.mismatches++;
    return 422;
  }

  #process(key: string, body: string, fault: Fault | undefined): number {
    const status =
      fault === 'hangs'
        ? 409
        : fault === 'lost error'
          ? 400
          : typeof fault === 'number'
            ? fault
            : 200;
    this.#stored.set(key, { body, status });
    if (status === 200) this.processed.push((JSON.parse(body) as Payload).status);
    if (typeof fault === 'string') throw new HttpError('ECONNRESET', 'connection reset');
    return status;
  }
}

/** Replicas that share a notification log and notify one receiver. */
class World {
  readonly receiver = new StrictReceiver();
  readonly #lab = new PipelineLab();
  readonly #log = memoryLog(this.#lab.clock);
  readonly #replicas = [this.#replica(), this.#replica()];

  /** Runs one flush, with a measured value in an annotation. Resolves to whether it succeeded. */
  async flush(status: FlushedAlert['status'], { replica = 0, value = 0 } = {}): Promise<boolean> {
    const annotations = Pairs.of({ summary: `Load is ${value}` });
    const alert = { ...this.#lab.firing('1').alert, annotations };
    const pipeline = this.#replicas[replica] ?? this.#replica();
    return (await this.#lab.handle(pipeline, this.#lab.flush({ alert, status }), MINUTE)).success;
  }

  #replica(): NotificationPipeline {
    const sender = {
      send: (request: HttpRequest) => this.receiver.send(request),
      redact: (text: string) => text,
      close: () => Promise.resolve(),
    };
    const notifier = new WebhookNotifier(
      {
        url: new Secret('http://hook'),
        sendResolved: true,
        http: DEFAULT_HTTP_CONFIG,
        maxAlerts: 0,
        timeoutMs: 0,
      },
      { ...receiverDeps({ clock: this.#lab.clock }), createHttpSender: () => sender },
    );
    this.#lab.registry = new Registry();
    return this.#lab.pipeline([integration([], { notifier })], {}, undefined, this.#log);
  }
}

describe('a receiver that implements Idempotency-Key', () => {
  it.each<[string, Fault[], number]>([
    ['an error that it stores', [500], 2],
    ['a stored 504', [504], 2],
    ['a request that hangs', ['hangs'], 2],
    ['a permanent error whose response is lost', ['lost error'], 2],
    ['a lost response', ['lost response'], 1],
    [
      'a lost response and refused connections',
      ['lost response', 'refused', 'refused', 'refused'],
      1,
    ],
  ])('gets the notification once, in the same flush, after %s', async (_, faults, keys) => {
    const world = new World();
    world.receiver.faults = faults;
    expect(await world.flush('firing')).toBe(true);
    expect(world.receiver.processed).toEqual(['firing']);
    expect(new Set(world.receiver.keys).size).toBe(keys);
    expect(world.receiver.keys.filter((key) => !/^[0-9a-f]{32}$/.test(key))).toEqual([]);
  });

  it('gets one request per flush while it rejects new keys permanently', async () => {
    const world = new World();
    world.receiver.faults = [400, 400];
    const results = [
      await world.flush('firing'),
      await world.flush('firing'),
      await world.flush('firing'),
    ];
    expect(results).toEqual([false, false, true]);
    expect(world.receiver.keys).toHaveLength(3);
  });

  it('gets every notification although it fails at random', async () => {
    const flush = fc.record({ replica: fc.nat(1), value: fc.nat(1) });
    const change = fc.record({
      faults: fc.array(fc.constantFrom(...FAULTS), { maxLength: 6 }),
      flushes: fc.array(flush, { maxLength: 3 }),
      last: flush,
    });
    const property = fc.property(
      fc.array(change, { minLength: 1, maxLength: 5 }),
      async (changes) => {
        const world = new World();
        const { receiver } = world;
        for (const [index, { faults, flushes, last }] of changes.entries()) {
          const status = index % 2 === 0 ? 'firing' : 'resolved';
          receiver.faults = [...faults];
          for (const each of flushes) await world.flush(status, each);
          receiver.faults = [];
          // These replicas have no leases, so the first flush can meet a 400 that the other replica caused.
          if (!(await world.flush(status, last)))
            expect(await world.flush(status, last)).toBe(true);
          expect(receiver.processed.at(-1)).toBe(status);
        }
        expect(receiver.mismatches).toBe(0);
      },
    );
    await fc.assert(property, { seed: 7, numRuns: 200 });
  });
});
