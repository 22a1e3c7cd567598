import * as z from 'zod/mini';
import type { Clock } from '../../base/clock.ts';
import { DAY_MS } from '../../base/duration.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import type { Random } from '../../base/random.ts';
import type { Scheduler } from '../../base/scheduler.ts';
import { latestExpiryKind } from '../../state/records/record-kind.ts';
import type { ClusterConnection } from '../cluster-connection.ts';
import type { RecordCollection } from './record-collection.ts';
import type { Records } from './records.ts';

const LIFETIME_MS = 60 * DAY_MS;
const CHECK_INTERVAL_MS = 10_000;
const ID = 'current';

const schema = z.looseObject({ secret: z.string(), expiresAtMs: z.int() });
type KeyRecord = Readonly<z.infer<typeof schema>>;

const KIND = latestExpiryKind<KeyRecord>({
  name: 'cluster-key',
  key: () => ID,
  durability: 'disk',
  ...jsonCodec(schema),
});

/**
 * A random secret that linked gossip peers share and store. A replica that restarts with edited files is admitted by it, without
 * waiting for DNS. If several replicas generate one at once, the merge selects one.
 */
export class ClusterKey {
  readonly #records: RecordCollection<KeyRecord>;
  readonly #connection: ClusterConnection;
  readonly #clock: Clock;
  readonly #random: Random;

  constructor(
    records: Records,
    scheduler: Scheduler,
    connection: ClusterConnection,
    clock: Clock,
    random: Random,
  ) {
    this.#connection = connection;
    this.#clock = clock;
    this.#random = random;
    this.#records = records.collection(KIND);
    if (connection.cluster !== undefined && connection.database === undefined)
      scheduler.every('cluster key renewal', CHECK_INTERVAL_MS, () => this.#renew());
  }

  get secret(): string | undefined {
    return this.#records.get(ID)?.secret;
  }

  /** Keeps the secret, which a stopped replica will need. */
  #renew(): void {
    const { cluster, isCaughtUp } = this.#connection;
    if (!isCaughtUp || cluster?.link.peers.length === 0) return;
    const nowMs = this.#clock.now();
    if ((this.#records.get(ID)?.expiresAtMs ?? 0) > nowMs + LIFETIME_MS / 2) return;
    const secret = this.secret ?? Buffer.from(this.#random.bytes(32)).toString('base64url');
    this.#records.put({ secret, expiresAtMs: nowMs + LIFETIME_MS }, nowMs);
  }
}
