import { Injectable } from '@nestjs/common';
import * as z from 'zod/mini';
import { severityOf } from '../alerts/severity.ts';
import { Clock } from '../base/clock.ts';
import { Logger } from '../base/logger.ts';
import { mapInSteps, TimeSlices } from '../base/time-slices.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { PeerQuery } from '../cluster/link/peer-query.ts';
import { nameOf } from '../notify/notifier.ts';
import type { ReportedHealth } from '../routing/dispatch/receiver-health.ts';
import { ReceiverMonitor } from './receiver-monitor.ts';

const summarySchema = z.object({
  receiver: z.string(),
  name: z.string(),
  index: z.int(),
  failingSinceMs: z.optional(z.number()),
  lastSuccessAtMs: z.optional(z.number()),
  lastError: z.optional(z.string()),
  lastErrorAtMs: z.optional(z.number()),
  nextRetryAtMs: z.optional(z.number()),
  testSucceededAtMs: z.optional(z.number()),
  pausedUntilMs: z.optional(z.number()),
  attemptStartedAtMs: z.optional(z.number()),
  unreportedCallAtMs: z.optional(z.number()),
  undelivered: z.int(),
  undeliveredCritical: z.int(),
});

/** `ReportedHealth` with counts instead of alerts. */
export type HealthSummary = Readonly<z.infer<typeof summarySchema>>;

export interface ClusterHealth {
  /** In the order of this replica's configuration. */
  readonly integrations: readonly HealthSummary[];
  readonly unavailablePeers: readonly string[];
}

/** Combines the receiver health of all replicas, each of which knows only its own attempts. */
@Injectable()
export class ClusterReceiverHealth {
  readonly #query: PeerQuery<null, readonly HealthSummary[]> | undefined;

  constructor(
    private readonly monitor: ReceiverMonitor,
    private readonly connection: ClusterConnection,
    private readonly slices: TimeSlices,
    clock: Clock,
    logger: Logger,
  ) {
    const link = connection.cluster?.link;
    this.#query =
      link &&
      new PeerQuery<null, readonly HealthSummary[]>({
        link,
        name: 'receiver-health',
        querySchema: z.null(),
        resultSchema: z.array(summarySchema),
        run: () => this.#local(),
        clock,
        logger,
      });
  }

  async read(): Promise<ClusterHealth> {
    if (this.#query === undefined)
      return { integrations: await this.#local(), unavailablePeers: [] };
    const { results, unavailablePeers } = await this.#query.run(null);
    const byName = Map.groupBy(
      results.flatMap(({ result }) => result),
      (each) => nameOf(each),
    );
    const own =
      results.find(({ replica }) => replica === this.connection.cluster?.link.self)?.result ?? [];
    return {
      integrations: own.map((each) => (byName.get(nameOf(each)) ?? [each]).reduce(combine)),
      unavailablePeers,
    };
  }

  async #local(): Promise<readonly HealthSummary[]> {
    const all = await this.slices.run(this.monitor.receiverHealth());
    return this.slices.run(mapInSteps(all, summarize));
  }
}

function summarize({ integration, undelivered, ...health }: ReportedHealth): HealthSummary {
  const { receiver, name, index } = integration;
  const critical = [...undelivered].filter((labels) => severityOf(labels) === 'critical');
  return {
    receiver,
    name,
    index,
    ...health,
    undelivered: undelivered.size,
    undeliveredCritical: critical.length,
  };
}

/** Replicas fail on the same alerts, so their counts overlap and must not be added. */
function combine(a: HealthSummary, b: HealthSummary): HealthSummary {
  const isFailingLonger = (b.failingSinceMs ?? Infinity) < (a.failingSinceMs ?? Infinity);
  const [worse, better] = isFailingLonger ? [b, a] : [a, b];
  // An error without a time is a current one.
  const errorMs = ({ lastError, lastErrorAtMs = Infinity }: HealthSummary): number =>
    lastError === undefined ? -Infinity : lastErrorAtMs;
  const { lastError, lastErrorAtMs } = errorMs(better) > errorMs(worse) ? better : worse;
  const timesOf = (key: keyof HealthSummary & `${string}AtMs`): number[] =>
    [a[key], b[key]].filter((atMs) => atMs !== undefined).sort((x, y) => x - y);
  return {
    ...worse,
    lastSuccessAtMs: timesOf('lastSuccessAtMs').at(-1),
    lastError,
    lastErrorAtMs,
    nextRetryAtMs: timesOf('nextRetryAtMs')[0],
    testSucceededAtMs: timesOf('testSucceededAtMs').at(-1),
    pausedUntilMs: worse.pausedUntilMs ?? better.pausedUntilMs,
    attemptStartedAtMs: worse.attemptStartedAtMs ?? better.attemptStartedAtMs,
    unreportedCallAtMs: worse.unreportedCallAtMs ?? better.unreportedCallAtMs,
    undelivered: Math.max(a.undelivered, b.undelivered),
    undeliveredCritical: Math.max(a.undeliveredCritical, b.undeliveredCritical),
  };
}
