// Who is told of a reassignment or a return.
import type { Alert } from '../../../alerts/alert.ts';
import type { Steps } from '../../../base/time-slices.ts';
import { RecipientReader } from '../../readers/recipient-reader.ts';
import { escalationChain } from '../../../notify/escalation-rule.ts';
import { hasNotified } from '../../../notify/flush-trace.ts';
import { type Integration, nameOf } from '../../../notify/notifier.ts';
import { acceptsAnnouncements } from '../../../receivers/accepted-messages.ts';
import type { AnnouncedMove } from '../../../receivers/announcement.ts';
import type { Route } from '../../../routing/tree/route.ts';
import type { EscalationView } from '../../escalation/escalation-view.ts';
import type { Reassignment } from '../../escalation/reassignment-kind.ts';
import type { Reassignments } from '../../escalation/reassignments.ts';
import { parseTarget } from '../../escalation/targets.ts';
import { type Audience, Audiences } from './audiences.ts';
import type { OnCallGeneration } from '../../readers/on-call-generation.ts';

/** A reassignment or a return of alerts that have the same team and previous holder. */
export interface Move extends Omit<AnnouncedMove, 'alerts'> {
  /** From `moveKey`. */
  readonly key: string;
  readonly origin: Route;
  /** The receivers of the teams involved. */
  readonly teams: readonly string[];
}

interface MoveQuery {
  readonly receivers: ReadonlySet<string>;
  readonly reassignments: Reassignments;
  readonly isPending: (key: string) => boolean;
  readonly nowMs: number;
}

/** Equal on all replicas, and for the alerts of one request. */
export function moveKey({ atMs, target, hasReturned }: Reassignment): string {
  return `${atMs} ${hasReturned} ${target}`;
}

/** The channels among `receivers` that were notified of the moved alerts, or that belong to one of the teams. */
export function* findMoveAudiences(
  generation: OnCallGeneration,
  query: MoveQuery,
): Steps<readonly Audience<Move>[]> {
  const view = generation.escalator?.view;
  if (view === undefined) return [];
  const moveOf = moveReader(generation, view, query);
  const audiences = new Audiences(generation, (alert) => [moveOf(alert) ?? []].flat(), query.nowMs);
  const recipients = new RecipientReader(generation);
  const isTold = (integration: Integration): boolean =>
    acceptsAnnouncements(integration) &&
    recipients.namesOf(integration.receiver).some((name) => query.receivers.has(name));
  // A channel can be both a step and a route's receiver.
  const channelOf = (integration: Integration): string =>
    nameOf({ ...integration, receiver: recipients.namesOf(integration.receiver).at(-1) ?? '' });
  const chats = new Map<string, readonly Integration[]>();
  const chatsOf = (team: string): readonly Integration[] => {
    const found = chats.get(team) ?? channelsOf(team, generation, view).filter(isTold);
    chats.set(team, found);
    return found;
  };
  for (const group of [...generation.dispatcher.groups()]) {
    yield;
    const { route, key } = group;
    const moved: Alert[] = [];
    group.forEachFiring(query.nowMs, (alert) => moveOf(alert) && moved.push(alert));
    if (moved.length === 0) continue;
    for (const evidence of generation.pipeline.log.evidence(route.options.receiver, key)) {
      const { integration } = evidence;
      if (!isTold(integration)) continue;
      // The people of the new holder are paged instead.
      const isPaged = (alert: Alert): boolean =>
        integration.person !== undefined && !view.isElsewhere(route, alert);
      const notified = moved.filter((alert) => hasNotified(evidence, alert) && !isPaged(alert));
      yield* audiences.add(integration, group, notified, channelOf(integration));
    }
    for (const [move, alerts] of Map.groupBy(moved, moveOf))
      for (const chat of move?.origin === route ? move.teams.flatMap(chatsOf) : [])
        yield* audiences.add(chat, group, alerts, channelOf(chat));
  }
  return audiences.all;
}

/** Returns the same object for the alerts of one move, and undefined for an alert without a pending one. */
function moveReader(
  { directory }: OnCallGeneration,
  { holders, targets }: EscalationView,
  { reassignments, isPending }: MoveQuery,
): (alert: Alert) => Move | undefined {
  const moves = new Map<string, Move>();
  return (alert) => {
    const [record, before] = reassignments.allOf(alert).toReversed();
    if (record === undefined || !isPending(moveKey(record))) return undefined;
    const origin = holders.originOf(alert);
    if (origin === undefined) return undefined;
    const { target, hasReturned, isHome, by, note } = record;
    const isUnanswered = hasReturned && !isHome;
    const heldBefore = before?.hasReturned === false ? before.target : undefined;
    const previous = isUnanswered ? target : heldBefore;
    const id = `${moveKey(record)} ${origin.index} ${previous ?? ''}`;
    if (moves.has(id)) return moves.get(id);
    const own = targets.nameOf(origin.options.receiver);
    const others = [target, previous].flatMap((each) => (each && targets.receiverOf(each)) ?? []);
    const move = {
      key: moveKey(record),
      origin,
      teams: [
        ...new Set([origin.options.receiver, ...others.map((each) => directory.teamOf(each))]),
      ],
      from: previous === undefined ? own : parseTarget(previous).name,
      to: hasReturned ? own : parseTarget(target).name,
      isReturn: hasReturned,
      by: isUnanswered ? undefined : by,
      note: isUnanswered ? '' : note,
    };
    moves.set(id, move);
    return move;
  };
}

/** The team's own integrations, and those of the routes that match every alert of one of its routes. */
function channelsOf(
  team: string,
  { dispatcher, directory, integrations }: OnCallGeneration,
  { rules }: EscalationView,
): readonly Integration[] {
  const paths = dispatcher.routes.routes
    .filter(({ isRoot }) => isRoot)
    .flatMap((root) => pathsFrom(root, []));
  const own = paths.filter(({ receiver }) => receiver === team);
  const wider = paths.filter(
    ({ matchers }) =>
      matchers.length > 0 &&
      own.some((path) => matchers.every((each) => path.matchers.includes(each))),
  );
  const fallbacks = escalationChain(team, rules)
    .map(({ rule }) => rule.receiver)
    .filter(
      (each) =>
        directory.teamOf(each) === team && directory.steps.get(each)?.target.kind === 'fallback',
    );
  return [...new Set([team, ...fallbacks, ...wider.map(({ receiver }) => receiver)])]
    .flatMap((receiver) => integrations.get(receiver) ?? [])
    .filter(({ person }) => person === undefined);
}

/** Each route's receiver, with its matchers and those of its parents. */
function pathsFrom(
  route: Route,
  inherited: readonly string[],
): readonly { readonly receiver: string; readonly matchers: readonly string[] }[] {
  const matchers = [...inherited, ...route.matchers.map(String)];
  const below = route.routes.flatMap((child) => pathsFrom(child, matchers));
  return [{ receiver: route.options.receiver, matchers }, ...below];
}
