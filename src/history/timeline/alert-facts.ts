import { Injectable } from '@nestjs/common';
import * as z from 'zod/mini';
import { Clock } from '../../base/clock.ts';
import { Logger } from '../../base/logger.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { PeerQuery } from '../../cluster/link/peer-query.ts';
import { LabelInterner } from '../../labels/interner.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { ActiveGroups } from '../../on-call/readers/active-groups.ts';
import type { Route } from '../../routing/tree/route.ts';
import { gapSchema } from '../cluster/schemas.ts';
import { MAX_TIME_MS } from '../firing-cursor.ts';
import { History } from '../history.ts';
import type { Span } from '../history-store.ts';
import type { HistoryGap } from '../markers.ts';
import { namedFlush } from '../flush-event.ts';
import { type AlertFact, alertFactSchema } from './alert-fact.ts';
import { recordedFacts, runningFacts } from './flush-facts.ts';

const querySchema = z.object({
  labels: z.record(z.string(), z.string()),
  fromMs: z.number(),
  toMs: z.number(),
});
type Query = z.infer<typeof querySchema>;

const resultSchema = z.object({
  facts: z.array(alertFactSchema),
  gaps: z.array(gapSchema),
});

interface ReplicaFacts {
  readonly facts: readonly AlertFact[];
  readonly gaps: readonly HistoryGap[];
}

export interface ClusterFacts extends ReplicaFacts {
  readonly unavailablePeers: readonly string[];
}

/** Collects the facts about one alert from the history, the flushes in progress and the notification log. */
@Injectable()
export class AlertFacts {
  readonly #peers: PeerQuery<Query, ReplicaFacts> | undefined;
  /** Whether all replicas use one store, so that peers only write their queued events and add their flushes in progress. */
  readonly #isStoreShared: boolean;

  constructor(
    private readonly history: History,
    private readonly groups: ActiveGroups,
    interner: LabelInterner,
    private readonly connection: ClusterConnection,
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {
    const link = connection.cluster?.link;
    this.#isStoreShared = connection.database !== undefined;
    this.#peers =
      link &&
      new PeerQuery<Query, ReplicaFacts>({
        link,
        name: 'history/alert-facts',
        querySchema,
        resultSchema,
        run: ({ labels, ...span }) =>
          this.#localFacts(interner.intern(labels), span, !this.#isStoreShared),
        clock,
        logger,
      });
  }

  /** Never rejects: a history that cannot be read is a gap. Facts may repeat, and may lie outside `span`. */
  async read(labels: LabelSet, { fromMs, toMs }: Span): Promise<ClusterFacts> {
    // JSON has no infinity.
    const span = { fromMs, toMs: Math.min(toMs, MAX_TIME_MS) };
    const cluster = await this.#peers?.run({ labels: labels.toRecord(), ...span });
    const { results = [], unavailablePeers = [] } = cluster ?? {};
    const parts = results.map(({ result }) => result);
    if (cluster === undefined || this.#isStoreShared)
      parts.push(await this.#localFacts(labels, span, true));
    // An empty disk hides earlier flushes only if it may have replaced another replica's.
    const isAlone = this.#isStoreShared || results.length + unavailablePeers.length <= 1;
    return {
      facts: [...parts.flatMap(({ facts }) => facts), ...this.#loggedFacts(labels)],
      gaps: parts.flatMap(({ gaps }) => gaps).filter(({ reason }) => !isAlone || reason !== 'new'),
      unavailablePeers,
    };
  }

  async #localFacts(labels: LabelSet, span: Span, withStore: boolean): Promise<ReplicaFacts> {
    // Read first, so that a flush that ends in between is found twice instead of never.
    const running = [...this.groups.flushesInProgress]
      .filter(({ groupLabels }) =>
        [...groupLabels.entries()].every(([name, value]) => labels.get(name) === value),
      )
      .map((flush) => namedFlush(flush, this.groups.current.recipients, this.connection.senderName))
      .flatMap((flush) => runningFacts(flush, labels, this.clock.now()));
    if (!withStore) await this.history.writeQueued();
    const { facts = [], gaps = [] } = withStore ? await this.#storedFacts(labels, span) : {};
    return { facts: [...facts, ...running], gaps };
  }

  async #storedFacts(labels: LabelSet, span: Span): Promise<ReplicaFacts> {
    try {
      const routes = { all: this.groups.current.routes.all, matched: this.#routesOf(labels) };
      const { flushes, gaps } = await this.history.ofAlert(labels, span, routes);
      const unlisted = flushes.filter(({ position }) => position === undefined);
      const toMs = Math.max(...unlisted.map(({ lastAtMs }) => lastAtMs));
      return {
        facts: flushes.flatMap((flush) =>
          flush.position === undefined
            ? []
            : recordedFacts(flush, flush.position, labels.fingerprint),
        ),
        gaps: unlisted.length === 0 ? gaps : [...gaps, { reason: 'limit', toMs }],
      };
    } catch (error) {
      this.logger.warn('failed to read history; the timeline is incomplete', {
        err: error,
      });
      return { facts: [], gaps: [{ reason: 'unavailable', toMs: this.clock.now() }] };
    }
  }

  /** The log is replicated, so it also covers a sender that is down or is an Alertmanager. */
  #loggedFacts(labels: LabelSet): readonly AlertFact[] {
    return this.#routesOf(labels).flatMap((route) => {
      const receiver = route.stepId ?? route.options.receiver;
      const groupKey = route.groupKey(route.groupLabels(labels));
      return this.groups.current.evidence(route, groupKey).flatMap((evidence) => {
        const status = evidence.statusOf(labels);
        if (status === undefined || evidence.isCombined === true) return [];
        const [integration, index] = [evidence.integration.name, evidence.position];
        const times = { atMs: evidence.atMs, lastAtMs: this.clock.now() };
        const request = {
          sender: evidence.sender,
          callId: evidence.call?.id,
          isOmitted: evidence.isOmitted(labels),
          isEscalation: route.origin !== undefined,
        };
        return [
          { kind: 'logged', receiver, integration, index, status, ...request, ...times } as const,
        ];
      });
    });
  }

  /** The matching routes and every escalation route that they can lead to. */
  #routesOf(labels: LabelSet): readonly Route[] {
    const { tree, all } = this.groups.current.routes;
    const matched = tree.match(labels);
    const escalations = all.filter(
      ({ origin }) => origin !== undefined && matched.includes(origin),
    );
    return [...matched, ...escalations];
  }
}
