import { Injectable } from '@nestjs/common';
import * as z from 'zod/mini';
import { StateCompleteness } from '../../../alerts/completeness/state-completeness.ts';
import { Clock } from '../../../base/clock.ts';
import { compareBytewise } from '../../../base/compare.ts';
import { Logger } from '../../../base/logger.ts';
import { Scheduler } from '../../../base/scheduler.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import { PeerQuery } from '../../../cluster/link/peer-query.ts';
import { ActiveConfig } from '../../../config/active-config.ts';
import {
  BUTTON_SERVICES,
  buttonConnectionSchema,
  type ButtonConnectionView,
  type ButtonService,
} from '../../../contract/buttons.ts';
import { HttpClients } from '../../../go/http-client/http-clients.ts';
import type { ButtonListener } from '../../../receivers/buttons/listener.ts';
import type { ButtonServices } from '../../../receivers/buttons/services.ts';
import { NtfyListener } from '../../../receivers/kinds/ntfy/listener.ts';
import { SlackListener } from '../../../receivers/kinds/slack/listener.ts';
import { TelegramListener } from '../../../receivers/kinds/telegram/listener.ts';
import { ButtonConnection, type ConnectionDeps } from './button-connection.ts';
import { ButtonsMetrics } from './buttons.metrics.ts';
import { PressHandler } from './press-handler.ts';
import { type ReplicaConnection, Standby } from './standby.ts';

const CHECK_INTERVAL_MS = 1000;
/** How often a replica that does not normally listen asks its peers for their connections. */
const STATUS_INTERVAL_MS = 5000;
/** Selects the order of the Tocsins, without any Alertmanager in the cluster. */
const ORDER_KEY = 'tocsin-buttons';

/** A replica's answer to the `button-status` query. */
const peerStatusSchema = z.array(
  z.intersection(buttonConnectionSchema, z.object({ rejected: z.boolean() })),
);
type PeerStatus = readonly (ButtonConnectionView & { readonly rejected: boolean })[];

/**
 * Decides to which services this replica listens: the first replicas by name do, once they have caught up. The others are
 * on standby.
 */
@Injectable()
export class ButtonConnections {
  readonly #connections = new Map<ButtonService, ButtonConnection>();
  readonly #standbys = new Map<ButtonService, Standby>();
  readonly #deps: ConnectionDeps;
  readonly #query: PeerQuery<null, PeerStatus> | undefined;
  #services: ButtonServices | undefined;
  #isStopped = false;

  constructor(
    private readonly config: ActiveConfig,
    private readonly cluster: ClusterConnection,
    private readonly completeness: StateCompleteness,
    handler: PressHandler,
    http: HttpClients,
    metrics: ButtonsMetrics,
    scheduler: Scheduler,
    private readonly clock: Clock,
    logger: Logger,
  ) {
    this.#deps = { http, handler, metrics, logger };
    const link = cluster.cluster?.link;
    this.#query =
      link &&
      new PeerQuery<null, PeerStatus>({
        link,
        name: 'button-status',
        querySchema: z.null(),
        resultSchema: peerStatusSchema,
        run: () => Promise.resolve(this.#localStatus()),
        clock,
        logger,
      });
    scheduler.every('buttons', CHECK_INTERVAL_MS, () => this.#update(), { isOptional: () => true });
    scheduler.every('button failover', STATUS_INTERVAL_MS, () => this.#updateStandbys(), {
      isOptional: () => true,
    });
    // A listener gives way immediately, so that it has stopped before a new first replica has caught up.
    cluster.cluster?.order.onChange(() => {
      if (this.#connections.size > 0) this.#update();
    });
  }

  /** The connections of all replicas, with at least one item for each configured service. */
  async status(): Promise<readonly ButtonConnectionView[]> {
    const services = this.config.current.extensions?.acknowledge.buttons ?? {};
    const configured = BUTTON_SERVICES.filter((service) => services[service] !== undefined);
    if (configured.length === 0) return [];
    // Parsing drops the fields that only peers need.
    const all = (await this.#clusterStatus()).map((each) => buttonConnectionSchema.parse(each));
    return configured.flatMap((service) => {
      const own = all.filter((each) => each.service === service);
      return own.length > 0 ? own : [{ service, connected: false }];
    });
  }

  /** Call it before leaving the cluster, so that the peers receive the last acknowledgements. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all(Array.from(this.#connections.values(), (connection) => connection.stop()));
  }

  #update(): void {
    const services = this.config.current.extensions?.acknowledge.buttons;
    // Every reload reconnects, so that a corrected token file takes effect immediately.
    const isReloaded = services !== this.#services;
    this.#services = services;
    for (const service of this.#isStopped ? [] : BUTTON_SERVICES) {
      const listener = listenerOf(service, services ?? {});
      if (listener === undefined) this.#standbys.delete(service);
      const shouldListen = listener !== undefined && this.#isListener(service, listener);
      if (!isReloaded && shouldListen === this.#connections.has(service)) continue;
      void this.#connections.get(service)?.stop();
      this.#connections.delete(service);
      this.#deps.metrics.setConnected(service, listener && false);
      if (shouldListen)
        this.#connections.set(service, new ButtonConnection(service, listener, this.#deps));
    }
  }

  /** Also keeps a `Standby` for as long as this replica is not among the first. */
  #isListener(service: ButtonService, listener: ButtonListener): boolean {
    const rank = this.#position() - listener.replicas + 1;
    if (rank < 1 || rank === Infinity) {
      this.#standbys.delete(service);
      return rank < 1;
    }
    const standby = this.#standbys.get(service) ?? new Standby();
    this.#standbys.set(service, standby);
    standby.rank = rank;
    return standby.isSubstitute;
  }

  async #updateStandbys(): Promise<void> {
    if (this.#standbys.size === 0 || this.#isStopped) return;
    const self = this.cluster.cluster?.link.self ?? '';
    const all = (await this.#clusterStatus()).map(({ replica = self, ...each }) => ({
      service: each.service,
      kind: connectionKindOf(each),
      order: compareBytewise(replica, self),
    }));
    for (const [service, standby] of this.#standbys) {
      const wasSubstitute = standby.isSubstitute;
      standby.update(
        all.filter((each) => each.service === service),
        this.clock.monotonic(),
      );
      if (standby.isSubstitute && !wasSubstitute)
        this.#deps.logger.warn('no replica is connected for button presses; taking over', {
          component: 'buttons',
          service,
        });
    }
    this.#update();
  }

  #position(): number {
    if (!this.cluster.isCaughtUp || !this.completeness.mayHaveAlerts) return Infinity;
    return this.cluster.cluster?.order.positionFor(ORDER_KEY, 'by name') ?? 0;
  }

  async #clusterStatus(): Promise<PeerStatus> {
    if (this.#query === undefined) return this.#localStatus();
    const { results } = await this.#query.run(null);
    return results.flatMap(({ replica, result }) => result.map((each) => ({ ...each, replica })));
  }

  #localStatus(): PeerStatus {
    return Array.from(this.#connections, ([service, { isConnected, isRejected, lastError }]) => ({
      service,
      connected: isConnected,
      rejected: isRejected,
      ...(lastError && {
        lastError: { at: toTimestamp(lastError.atMs), message: lastError.message },
      }),
    }));
  }
}

function listenerOf(
  service: ButtonService,
  { ntfy, slack, telegram }: ButtonServices,
): ButtonListener | undefined {
  switch (service) {
    case 'ntfy':
      return ntfy && new NtfyListener(ntfy);
    case 'slack':
      return slack && new SlackListener(slack);
    case 'telegram':
      return telegram && new TelegramListener(telegram);
  }
}

function connectionKindOf({ connected, rejected }: PeerStatus[number]): ReplicaConnection['kind'] {
  if (connected) return 'connected';
  return rejected ? 'rejected' : 'unreachable';
}
