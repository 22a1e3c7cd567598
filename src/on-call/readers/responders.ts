import { type Alert, firingSinceOf } from '../../alerts/alert.ts';
import type { Clock } from '../../base/clock.ts';
import { isUndeliveredCall } from '../../contract/call-outcomes.ts';
import { hasNotified } from '../../notify/flush-trace.ts';
import type { Responders } from '../../notify/notifier.ts';
import { failureOf } from '../../routing/dispatch/group-failures.ts';
import { GroupReader } from './group-reader.ts';
import type { OnCallGeneration } from './on-call-generation.ts';

/** Limits the cost of a large acknowledgement, whose alerts usually share their groups. */
const MAX_ALERTS = 20;

interface Page {
  readonly person: string;
  readonly method: string;
  readonly atMs: number;
}

/** Who was notified of the alerts according to the notification log, such as `alice (call)`. */
export function pagedPeople(
  generation: OnCallGeneration,
  alerts: Iterable<Alert>,
): readonly string[] {
  const pages = [...alerts].slice(0, MAX_ALERTS).flatMap((alert) => pagesOf(generation, alert));
  return [...new Set(pages.map(({ person, method }) => `${person} (${method})`))];
}

export function respondersOf(generation: () => OnCallGeneration, clock: Clock): Responders {
  return {
    paged(alert) {
      const { acknowledgements, escalator } = generation();
      if (acknowledgements.of(alert, clock.now()) !== undefined) return [];
      // A page from before an acknowledgement or a reassignment was answered.
      const sinceMs = Math.max(
        acknowledgements.restartedAtMs(alert, clock.now()),
        escalator?.view.lastReassignmentOf([alert])?.atMs ?? -Infinity,
      );
      const pages = pagesOf(generation(), alert).filter(({ atMs }) => atMs >= sinceMs);
      return [...new Set(pages.map(({ person }) => person))];
    },
    failed: (alert) => [...new Set(failedPeople(generation(), alert))],
    onCall({ labels }) {
      if (generation().directory.steps.size === 0) return [];
      const { routes, recipients } = new GroupReader(generation());
      return routes.of(labels).flatMap(({ options: { receiver } }) => {
        const step = recipients.stepOf(receiver);
        if (step?.isFirst !== true) return [];
        const person = step.person ?? recipients.memberAt(receiver, clock.now());
        return person === undefined ? [] : `${person} (${step.team})`;
      });
    },
  };
}

function failedPeople(generation: OnCallGeneration, alert: Alert): readonly string[] {
  const groups = new GroupReader(generation);
  return groups.of(alert.labels).flatMap(({ group: { route, key, failures } }) => {
    const rejected = groups
      .integrationsOf(route)
      .filter(({ name, index }) => failureOf(failures, name, index) !== undefined);
    const missed = groups
      .evidence(route, key)
      .filter(({ call, atMs }) => isUndeliveredCall(call?.outcome) && atMs >= firingSinceOf(alert))
      .map(({ integration }) => integration);
    return [...rejected, ...missed].flatMap(({ person }) => person ?? []);
  });
}

function pagesOf(generation: OnCallGeneration, alert: Alert): readonly Page[] {
  const groups = new GroupReader(generation);
  return groups.of(alert.labels).flatMap(({ group: { route, key } }) => {
    const method = groups.recipients.stepOf(route.options.receiver)?.method;
    return groups
      .evidence(route, key)
      .filter((entry) => hasNotified(entry, alert))
      .flatMap(({ integration: { person, type }, atMs }) =>
        person === undefined ? [] : { person, method: method ?? type, atMs },
      );
  });
}
