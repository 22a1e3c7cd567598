import { Injectable } from '@nestjs/common';
import { StateCompleteness } from '../alerts/completeness/state-completeness.ts';
import { AlertSharing } from '../alerts/sharing/alert-sharing.ts';
import { Clock } from '../base/clock.ts';
import { Logger } from '../base/logger.ts';
import { Random } from '../base/random.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { AlertHasher } from '../labels/alert-hash.ts';
import { Calls } from './calls/calls.ts';
import { Destinations } from './delivery/destinations.ts';
import { NotificationLog } from './log/notification-log.ts';
import type { Integration } from './notifier.ts';
import type { Muters } from './flush.ts';
import {
  createPipelineState,
  NotificationPipeline,
  type PipelineState,
} from './notification-pipeline.ts';
import type { PipelineDependencies } from './dependencies.ts';
import { NotifyMetrics } from './notify.metrics.ts';

/** Builds a notification pipeline for each configuration, from dependencies that outlive reloads. */
@Injectable()
export class PipelineBuilder {
  readonly #deps: PipelineDependencies;
  readonly #state: PipelineState;

  constructor(
    notificationLog: NotificationLog,
    destinations: Destinations,
    calls: Calls,
    metrics: NotifyMetrics,
    { peers }: ClusterConnection,
    completeness: StateCompleteness,
    sharing: AlertSharing,
    { hash }: AlertHasher,
    clock: Clock,
    random: Random,
    logger: Logger,
  ) {
    this.#deps = {
      notificationLog,
      destinations,
      calls,
      metrics,
      peers,
      completeness,
      sharing,
      hash,
      clock,
      random,
      logger,
    };
    this.#state = createPipelineState(this.#deps);
  }

  /** `integrations` is keyed by receiver name. */
  build(
    integrations: ReadonlyMap<string, readonly Integration[]>,
    muters: Muters,
    acknowledged: NonNullable<PipelineDependencies['acknowledged']>,
    responders?: PipelineDependencies['responders'],
  ): NotificationPipeline {
    const deps = { ...this.#deps, acknowledged, responders };
    return new NotificationPipeline(integrations, muters, deps, this.#state);
  }
}
