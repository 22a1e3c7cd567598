// Free of zod, so that the web UI can import it.
import type { ReceiverDelivery, Timeline, TimelineEvent } from './timeline.ts';

/** Omits the notifications of other recipients. The alert's own events, such as acknowledgements, remain. */
export function personTimeline(timeline: Timeline, person: string | undefined): Timeline {
  if (person === undefined) return timeline;
  const { receivers, events, skipped, handovers } = timeline;
  const isWanted = (event: TimelineEvent): boolean =>
    event.receiver === undefined ||
    [event.person, event.member, event.previousMember].includes(person);
  return {
    ...timeline,
    receivers: personDeliveries(receivers, person),
    events: events.filter(isWanted),
    ...(skipped && { skipped: skipped.filter(isWanted) }),
    ...(handovers && { handovers: handovers.filter(isWanted) }),
  };
}

export function personDeliveries(
  receivers: readonly ReceiverDelivery[],
  person: string,
): readonly ReceiverDelivery[] {
  return receivers
    .flatMap((each) => each.people ?? each)
    .filter(({ integrations }) => integrations.some((each) => each.person === person));
}
