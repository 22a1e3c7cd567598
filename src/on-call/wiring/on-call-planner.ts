import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { finish, type Steps } from '../../base/time-slices.ts';
import type { Generation } from '../../generation/generation.ts';
import type { OnCallBuilder, OnCallPlan, PlanInput } from '../../generation/on-call-builder.ts';
import type { Flush, FlushReport } from '../../notify/flush.ts';
import { followUpsOf } from '../../receivers/check-follow-ups.ts';
import type { AcknowledgementDeps, ReceiversConfig } from '../../receivers/integration-builder.ts';
import { IntegrationPool } from '../../receivers/integration-pool.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { AnswerLinks } from '../acknowledgements/answer-links.ts';
import { AckLinks } from '../acknowledgements/links.ts';
import { takenOverBy } from '../acknowledgements/owner.ts';
import { withAckLink, withDigestAckLink } from '../acknowledgements/with-ack-link.ts';
import { Chains } from '../escalation/chain.ts';
import { EscalatorBuilder } from '../escalation/escalator-builder.ts';
import { Targets } from '../escalation/targets.ts';
import { Directory, type DirectoryConfig } from '../people/directory.ts';
import { testTargets } from '../people/test-targets.ts';
import type { OnCallGeneration } from '../readers/on-call-generation.ts';
import { RecipientReader } from '../readers/recipient-reader.ts';
import { respondersOf } from '../readers/responders.ts';
import { withMemberIntegrations } from '../schedules/member-integrations.ts';
import { OnCallStage } from '../schedules/on-call-stage.ts';
import { Overrides } from '../schedules/overrides.ts';
import { Roster, type RosterConfig } from '../schedules/roster.ts';
import { ShiftTracker } from '../schedules/shift-tracker.ts';

type OnCallConfig = ReceiversConfig & { readonly config: RosterConfig & DirectoryConfig };

/** Adds people, schedules, escalation and acknowledgements to each generation of the router. */
@Injectable()
export class OnCallPlanner implements OnCallBuilder {
  constructor(
    private readonly acknowledgements: Acknowledgements,
    private readonly links: AckLinks,
    private readonly answerLinks: AnswerLinks,
    private readonly escalators: EscalatorBuilder,
    private readonly overrides: Overrides,
    private readonly tracker: ShiftTracker,
    private readonly clock: Clock,
  ) {}

  *plan({ config, library }: OnCallConfig, input: PlanInput): Steps<OnCallPlan> {
    const { acknowledgements, tracker, clock } = this;
    const { tree, buildIntegrations } = input;
    const generation = input.generation as () => OnCallGeneration;
    const directory = new Directory(config, input.steps);
    const rules = new Map(followUpsOf(config.receivers));
    const chains: Chains = new Chains(tree, rules, (target) => targets.receiverOf(target));
    const used = new Set(chains.routes.map((route) => route.options.receiver));
    yield;
    const roster = new Roster(config, library.zones, this.overrides);
    yield;
    const build = (names: ReadonlySet<string>): Steps<Generation['integrations']> =>
      buildIntegrations(names, this.#acknowledgementDeps());
    const own = yield* build(used);
    const integrations = yield* withMemberIntegrations(own, roster, directory, build);
    const targets = new Targets({ tree, roster, directory, rules, integrations, clock });
    return {
      integrations,
      integrationPool: new IntegrationPool(
        testTargets(config.receivers, own, (names) => finish(build(names))),
      ),
      acknowledged: (alert, nowMs) => acknowledgements.of(alert, nowMs) !== undefined,
      responders: respondersOf(generation, clock),
      attach: (pipeline, muters) => {
        const onCall = new OnCallStage({
          roster,
          directory,
          tracker,
          pipeline,
          integrations,
          rules,
          restartedAtMs: (alert) => acknowledgements.restartedAtMs(alert, clock.now()),
          ownerOf: (alert) => takenOverBy(acknowledgements, alert, clock.now()),
          clock,
        });
        return {
          escalator: this.escalators.build({
            chains,
            targets,
            directory,
            pipeline,
            onCall,
            muters,
          }),
          onCall,
          directory,
          acknowledgements,
          stepOf: (receiver) => new RecipientReader(generation()).stepOf(receiver),
          send: (flush) => this.#send(flush, generation()),
        };
      },
    };
  }

  /** Not inside `plan`: an integration can outlive its generation, which a closure from there would keep in memory. */
  #acknowledgementDeps(): AcknowledgementDeps {
    return {
      answers: this.answerLinks,
      withDigestLink: (notification) => withDigestAckLink(notification, this.links),
    };
  }

  #send(flush: Flush, generation: OnCallGeneration): Promise<FlushReport> {
    const shift = flush.paging?.shift;
    const person =
      shift?.member ?? new RecipientReader(generation).stepOf(flush.route.receiver)?.person;
    const linked = withAckLink(flush, this.links, person);
    return shift ? generation.onCall.splitByMember(linked) : generation.pipeline.handle(linked);
  }
}
