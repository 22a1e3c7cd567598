import type { Steps } from '../base/time-slices.ts';
import type { PipelineDependencies } from '../notify/dependencies.ts';
import type { Muters } from '../notify/flush.ts';
import type { NotificationPipeline } from '../notify/notification-pipeline.ts';
import type { ExpandedStep } from '../receivers/escalation-schema.ts';
import type { AcknowledgementDeps, ReceiversConfig } from '../receivers/integration-builder.ts';
import type { RouteTree } from '../routing/tree/route.ts';
import type { Generation, OnCallParts } from './generation.ts';

/** With `OnCallParts`, all that the router knows of on-call, which is built on it. `on-call/wiring` provides it. */
export abstract class OnCallBuilder {
  abstract plan(loaded: ReceiversConfig, routing: PlanInput): Steps<OnCallPlan>;
}

export interface PlanInput {
  readonly tree: RouteTree;
  /** The escalation steps by receiver name. `tree` has the same map, to which on-call adds the steps of reassignments. */
  readonly steps: Map<string, ExpandedStep>;
  readonly buildIntegrations: (
    receivers: ReadonlySet<string>,
    deps: AcknowledgementDeps,
  ) => Steps<Generation['integrations']>;
  /** Available once the generation is complete. */
  readonly generation: () => Generation;
}

/** The integrations and hooks that the notification pipeline needs. `attach` completes on-call once it exists. */
export interface OnCallPlan extends Pick<Generation, 'integrations' | 'integrationPool'> {
  readonly acknowledged: NonNullable<PipelineDependencies['acknowledged']>;
  readonly responders: PipelineDependencies['responders'];
  attach(pipeline: NotificationPipeline, muters: Muters): OnCallParts;
}
