import type { ExplainResponse } from './explain.ts';
import type { ReceiverDelivery, TimelineEvent, TimelineMute } from './timeline.ts';

/** Removes the source alerts from each inhibition in the timeline, the forecast and the flushes if `inhibition` lists them all, so that they appear once. */
export function withoutListedSources(response: ExplainResponse): ExplainResponse {
  const { inhibition, timeline, forecast } = response;
  if (inhibition === undefined) return response;
  const listed = new Set(
    inhibition.rules.flatMap(({ sources }) => sources.map(({ fingerprint }) => fingerprint)),
  );
  const shortenMute = <T extends TimelineMute>(mute: T): T =>
    mute.by === 'inhibition' && mute.ids.every((id) => listed.has(id))
      ? { ...mute, ids: [] }
      : mute;
  const shorten = <T extends Pick<TimelineEvent, 'muted'>>(each: T): T =>
    each.muted === undefined ? each : { ...each, muted: shortenMute(each.muted) };
  const shortenDelivery = (each: ReceiverDelivery): ReceiverDelivery => ({
    ...shorten(each),
    ...(each.people && { people: each.people.map(shorten) }),
  });
  return {
    ...response,
    routes: response.routes.map((route) => ({
      ...route,
      flushes: route.flushes.map((flush) => ({ ...flush, muted: flush.muted.map(shortenMute) })),
    })),
    ...(forecast && { forecast: forecast.map(shortenDelivery) }),
    ...(timeline && {
      timeline: {
        ...timeline,
        receivers: timeline.receivers.map(shortenDelivery),
        events: timeline.events.map(shorten),
      },
    }),
  };
}
