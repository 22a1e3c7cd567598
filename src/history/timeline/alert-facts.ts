import * as z from 'zod/mini';
import type { Clock } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import type { PeerLink } from '../../cluster/link/peer-link.ts';
import { PeerQuery } from '../../cluster/link/peer-query.ts';
import type { LabelInterner } from '../../labels/interner.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Router } from '../../routing/router.ts';
import type { Route } from '../../routing/tree/route.ts';
import { MAX_TIME_MS } from '../firing-cursor.ts';
import type { History } from '../history.ts';
import type { Span } from '../history-store.ts';
import { GAP_REASONS, type HistoryGap, shapeOf } from '../markers.ts';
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
  gaps: z.array(
    z.object({
      reason: z.enum(GAP_REASONS),
      fromMs: z.exactOptional(z.number()),
      toMs: z.number(),
    }),
  ),
});

interface ReplicaFacts {
  readonly facts: readonly AlertFact[];
  readonly gaps: readonly HistoryGap[];
}

export interface ClusterFacts extends ReplicaFacts {
  readonly unavailablePeers: readonly string[];
}

export interface AlertFactsOptions {
  readonly history: Pick<History, 'ofAlert'>;
  readonly router: Pick<Router, 'generation' | 'flushesInProgress'>;
  readonly interner: LabelInterner;
  /** Undefined without a cluster. */
  readonly link: PeerLink | undefined;
  /** Whether all replicas use one store, so that peers only add their flushes in progress. */
  readonly isStoreShared: boolean;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Collects the facts about one alert from the history, the flushes in progress and the notification log. */
export class AlertFacts {
  readonly #options: AlertFactsOptions;
  readonly #peers: PeerQuery<Query, ReplicaFacts> | undefined;

  constructor(options: AlertFactsOptions) {
    const { link, interner, isStoreShared, clock, logger } = options;
    this.#options = options;
    this.#peers =
      link &&
      new PeerQuery<Query, ReplicaFacts>({
        link,
        name: 'history/alert-facts',
        querySchema,
        resultSchema,
        run: ({ labels, ...span }) =>
          this.#localFacts(interner.intern(labels), span, !isStoreShared),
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
    if (cluster === undefined || this.#options.isStoreShared)
      parts.push(await this.#localFacts(labels, span, true));
    // An empty disk hides earlier flushes only if it may have replaced another replica's.
    const isAlone = this.#options.isStoreShared || results.length + unavailablePeers.length <= 1;
    return {
      facts: [...parts.flatMap(({ facts }) => facts), ...this.#loggedFacts(labels)],
      gaps: parts.flatMap(({ gaps }) => gaps).filter(({ reason }) => !isAlone || reason !== 'new'),
      unavailablePeers,
    };
  }

  async #localFacts(labels: LabelSet, span: Span, withStore: boolean): Promise<ReplicaFacts> {
    const { router, clock } = this.#options;
    // Read first, so that a flush that ends in between is found twice instead of never.
    const running = [...router.flushesInProgress]
      .filter(({ groupLabels }) =>
        [...groupLabels.entries()].every(([name, value]) => labels.get(name) === value),
      )
      .flatMap((flush) => runningFacts(flush, labels, clock.now()));
    const { facts = [], gaps = [] } = withStore ? await this.#storedFacts(labels, span) : {};
    return { facts: [...facts, ...running], gaps };
  }

  async #storedFacts(labels: LabelSet, span: Span): Promise<ReplicaFacts> {
    const { history, clock, logger } = this.#options;
    try {
      const routes = this.#routesOf(labels).map(shapeOf);
      const { flushes, gaps } = await history.ofAlert(labels, span, routes);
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
      logger.warn('failed to read history; the timeline is incomplete', { err: messageOf(error) });
      return { facts: [], gaps: [{ reason: 'unavailable', toMs: clock.now() }] };
    }
  }

  /** The log is replicated, so it also covers a sender that is down or is an Alertmanager. */
  #loggedFacts(labels: LabelSet): readonly AlertFact[] {
    const { router, clock } = this.#options;
    return this.#routesOf(labels).flatMap((route) => {
      const { receiver } = route.options;
      const groupKey = route.groupKey(route.groupLabels(labels));
      return router.generation.pipeline.evidence(receiver, groupKey).flatMap((evidence) => {
        const status = evidence.statusOf(labels);
        if (status === undefined) return [];
        const { name: integration, index } = evidence.integration;
        const times = { atMs: evidence.atMs, lastAtMs: clock.now() };
        return [{ kind: 'logged', receiver, integration, index, status, ...times } as const];
      });
    });
  }

  /** The matching routes and every escalation route that they can lead to. */
  #routesOf(labels: LabelSet): readonly Route[] {
    const { dispatcher } = this.#options.router.generation;
    const matched = dispatcher.routes.match(labels);
    const escalations = dispatcher.allRoutes.filter(
      ({ source }) => source !== undefined && matched.includes(source),
    );
    return [...matched, ...escalations];
  }
}
