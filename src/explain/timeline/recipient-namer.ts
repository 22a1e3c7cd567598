import { recipientKey } from '../../contract/recipient-names.ts';
import type { ReceiverDelivery, Timeline, TimelineEvent } from '../../contract/timeline.ts';
import type { AlertFact, FlushedFact } from '../../history/timeline/alert-fact.ts';
import { parseIntegrationName } from '../../notify/notifier.ts';
import type { StepSummary } from '../../on-call/readers/recipient-reader.ts';
import { personView, recipientView } from '../recipient-views.ts';
import { onCallFlushes } from './deliveries.ts';

/** Replaces the step IDs of a timeline with teams, people and methods. */
export class RecipientNamer {
  readonly #steps: ReadonlyMap<string, StepSummary>;

  constructor(steps: readonly (StepSummary | undefined)[]) {
    this.#steps = new Map(steps.flatMap((step) => (step ? [[step.id, step]] : [])));
  }

  delivery(delivery: ReceiverDelivery): ReceiverDelivery {
    const step = this.#steps.get(delivery.receiver);
    return {
      ...delivery,
      ...recipientView(delivery.receiver, step),
      integrations: delivery.integrations.map((each) => ({
        ...each,
        ...personView(parseIntegrationName(each.integration), step),
      })),
      ...(delivery.people && { people: delivery.people.map((each) => this.delivery(each)) }),
    };
  }

  /** The members that the flushes recorded, each once per receiver or step. */
  onCall(flushes: readonly FlushedFact[]): NonNullable<Timeline['onCall']> {
    const all = [...Map.groupBy(flushes, ({ receiver }) => receiver).values()]
      .flatMap(onCallFlushes)
      .flatMap(({ receiver, onCall }) => {
        if (onCall?.member === undefined) return [];
        const step = this.#steps.get(receiver);
        const schedule = step?.schedule !== undefined && { schedule: step.schedule };
        return { ...recipientView(receiver, step, onCall.member), ...schedule };
      });
    return [...new Map(all.map((each) => [`${recipientKey(each)} ${each.person}`, each])).values()];
  }

  event(event: TimelineEvent): TimelineEvent {
    const {
      receiver,
      receivers,
      integration = '',
      person = parseIntegrationName(integration).person,
    } = event;
    const teams = receivers?.map((name) => this.#steps.get(name)?.team ?? name);
    return {
      ...event,
      ...(receiver !== undefined && recipientView(receiver, this.#steps.get(receiver), person)),
      ...(teams && { receivers: [...new Set(teams)] }),
    };
  }
}

/** Files the facts of a renamed step under its latest ID, so that it is one recipient. */
export function withLatestStepIds(facts: readonly AlertFact[]): readonly AlertFact[] {
  const renames = facts
    .filter((fact) => fact.kind === 'flushed')
    .filter(({ renamedFrom }) => renamedFrom !== undefined)
    .sort((a, b) => a.atMs - b.atMs);
  if (renames.length === 0) return facts;
  return facts.map((fact) => ({
    ...fact,
    receiver: renames.reduce(
      (id, each) => (each.renamedFrom === id ? each.receiver : id),
      fact.receiver,
    ),
  }));
}
