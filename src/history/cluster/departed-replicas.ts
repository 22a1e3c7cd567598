import { Injectable } from '@nestjs/common';
import * as z from 'zod/mini';
import { Clock } from '../../base/clock.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { Logger } from '../../base/logger.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { PeerQuery } from '../../cluster/link/peer-query.ts';
import { History } from '../history.ts';

/** A replica whose history no current member has. */
export interface DepartedReplica {
  readonly name: string;
  /** Known only while this process remembers the member. */
  readonly displayName: string | undefined;
  /** If no peer saw it leave, the latest time at which it may have been a member. */
  readonly lastSeenMs: number;
}

/** One run of a replica. A name is not enough: it is random by default, and a fixed one can return with an empty disk. */
const runSchema = z.object({ name: z.string(), startedAtMs: z.number() });
type Run = z.infer<typeof runSchema>;

/** `isOwn`: the run wrote to this store. Otherwise it was a peer at `atMs`, and left then if `hasLeft`. */
const knownRunSchema = z.object({
  run: runSchema,
  isOwn: z.boolean(),
  hasLeft: z.optional(z.boolean()),
  atMs: z.number(),
});
type KnownRun = z.infer<typeof knownRunSchema>;

const MARKER_PREFIX = 'replica ';
/** Bounds the error of `lastSeenMs` if no peer saw the replica leave. */
const RENEWAL_MS = 600_000;
/** A run's own marker must not be pruned before those of its peers. */
const OWN_MARGIN_MS = 86_400_000;
/** A page of firings asks once per row. */
const CACHE_MS = 5000;

/** With gossip, a replica takes its part of the history with it. Each store notes its own runs and those of its peers. */
@Injectable()
export class DepartedReplicas {
  readonly #query: PeerQuery<null, readonly KnownRun[]> | undefined;
  #cached: { readonly atMs: number; readonly all: Promise<readonly DepartedReplica[]> } | undefined;

  constructor(
    private readonly history: History,
    private readonly connection: ClusterConnection,
    scheduler: Scheduler,
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {
    const link = connection.database === undefined ? connection.cluster?.link : undefined;
    if (link === undefined) return;
    const self = { name: link.self, startedAtMs: clock.now() };
    const peers = new Map<string, Run>();
    const mark = (): void => {
      if (peers.size > 0) this.#mark(self, [...peers.values()]);
    };
    const channel = link.channel('history/run', {
      onPeerJoined: (peer) => channel.send(peer, jsonCodec(runSchema).encode(self)),
      onMessage: (data, peer) => {
        peers.set(peer, jsonCodec(runSchema).decode(data));
        mark();
      },
      onPeerLeft: (peer) => {
        mark();
        const run = peers.get(peer);
        if (run !== undefined) this.#record({ run, isOwn: false, hasLeft: true }, clock.now());
        peers.delete(peer);
      },
    });
    scheduler.every('history replicas', RENEWAL_MS, mark, { isOptional: () => true });
    this.#query = new PeerQuery<null, readonly KnownRun[]>({
      link,
      name: 'history/runs',
      querySchema: z.null(),
      resultSchema: z.array(knownRunSchema),
      run: () => this.#knownRuns(),
      clock,
      logger,
    });
  }

  /** The replicas that left at or after `fromMs`, earliest first. Never rejects. */
  async since(fromMs: number): Promise<readonly DepartedReplica[]> {
    const atMs = this.clock.monotonic();
    if (this.#cached === undefined || atMs - this.#cached.atMs >= CACHE_MS)
      this.#cached = { atMs, all: this.#find() };
    return (await this.#cached.all).filter(({ lastSeenMs }) => lastSeenMs >= fromMs);
  }

  #mark(self: Run, peers: readonly Run[]): void {
    const nowMs = this.clock.now();
    this.#cached = undefined;
    this.#record({ run: self, isOwn: true }, nowMs + OWN_MARGIN_MS);
    for (const run of peers) this.#record({ run, isOwn: false }, nowMs);
  }

  #record(known: Omit<KnownRun, 'atMs'>, atMs: number): void {
    const detail = JSON.stringify(known);
    this.history.recordMarker({ kind: 'marker', key: MARKER_PREFIX + detail, atMs, detail });
  }

  async #knownRuns(): Promise<readonly KnownRun[]> {
    const markers = await this.history.markers(this.clock.now() - this.history.limits.retentionMs);
    return markers
      .filter(({ key }) => key.startsWith(MARKER_PREFIX))
      .map(({ atMs, detail }) => ({ ...(JSON.parse(detail) as Omit<KnownRun, 'atMs'>), atMs }));
  }

  async #find(): Promise<readonly DepartedReplica[]> {
    const cluster = await this.#query?.run(null).catch((error: unknown) => {
      this.logger.debug('failed to read history; departed replicas are unknown', {
        err: error,
      });
    });
    // A member that does not respond may have the disk of any earlier run.
    if (cluster === undefined || cluster.unavailablePeers.length > 0) return [];
    const known = cluster.results.flatMap(({ result }) => result).sort((a, b) => a.atMs - b.atMs);
    const present = new Set(known.filter(({ isOwn }) => isOwn).map(({ run }) => idOf(run)));
    const missing = known.filter(({ run }) => !present.has(idOf(run)));
    const left = new Set(missing.filter(({ hasLeft }) => hasLeft).map(({ run }) => idOf(run)));
    const nowMs = this.clock.now();
    const lastSeen = new Map(
      missing.map(({ run, atMs }) => [
        run.name,
        left.has(idOf(run)) ? atMs : Math.min(atMs + RENEWAL_MS, nowMs),
      ]),
    );
    return Array.from(lastSeen, ([name, lastSeenMs]) => ({
      name,
      displayName: this.connection.cluster?.directory.displayNameOf(name),
      lastSeenMs,
    })).sort((a, b) => a.lastSeenMs - b.lastSeenMs);
  }
}

function idOf({ name, startedAtMs }: Run): string {
  return `${startedAtMs} ${name}`;
}
