// A report without differences proves nothing about the changes that are listed here.
import { formatPromDuration } from '../../../base/duration.ts';
import type { Caveat } from '../replayer.ts';
import { Pairs } from '../../../labels/pairs.ts';
import { isDeclared } from '../../../receivers/schema.ts';
import { MUTING, ON_CALL, onlyIn } from './definitions.ts';
import { changeOf, type DestinationPairs } from './destination-pairs.ts';
import type { Difference } from './findings.ts';
import type { Playback } from './playback.ts';
import type { LocatedRoute, ReplayConfig } from './replay-config.ts';
import { routeChanges } from './route-changes.ts';

/** Matching an alert does not test a change: the old and new conditions may differ only for other alerts. */
export function untestedChanges(
  old: ReplayConfig,
  now: Playback,
  pairs: DestinationPairs,
  differences: readonly Difference[],
): readonly Caveat[] {
  const routed = differences.filter(
    ({ kind, isInReceiver = false }) =>
      !isInReceiver && kind !== 'timing' && kind !== 'deduplicated',
  );
  return [
    ...changedDestinations(old, now.config, pairs, differences),
    ...unreadTemplates(old, now.config),
    ...changedUnplayed(old, now.config),
    ...changedDefinitions(old, now.config, routed),
    ...changedRoutes(old, now, routed),
  ];
}

function* changedDestinations(
  old: ReplayConfig,
  now: ReplayConfig,
  pairs: DestinationPairs,
  differences: readonly Difference[],
): Iterable<Caveat> {
  const reported = new Set(
    differences
      .filter(({ kind, isInReceiver = false }) => isInReceiver || kind === 'lost')
      .map(({ destination }) => destination),
  );
  for (const receiver of old.config.receivers) {
    const { contact } = receiver;
    const name = old.rename(receiver.name);
    const isWritten = contact === undefined ? isDeclared(receiver) : contact.copyOf === undefined;
    // Routes, schedules and escalations cover removed receivers.
    if (!isWritten || !now.destinations.has(name)) continue;
    const untested = (old.destinations.get(name) ?? []).filter((each) => !reported.has(each));
    const owner = contact
      ? `contact method ${JSON.stringify(contact.method)} of ${JSON.stringify(contact.person)}`
      : `receiver ${JSON.stringify(name)}`;
    const changes = untested.flatMap((before) => {
      const after = pairs.counterpartOf(before);
      const digests = [before.digest, after?.digest];
      if (after === undefined) return { change: `loses ${before.name}`, digests };
      const { keys, isContentOnly } = changeOf(before, after);
      return isContentOnly ? [] : { change: `changes ${keys.join(', ')}`, digests };
    });
    for (const [change, group] of Map.groupBy(changes, (each) => each.change))
      yield caveat(`${owner} ${change}`, ...group.flatMap(({ digests }) => digests));
  }
}

/** The server may have files at a path that has none here. */
function* unreadTemplates(old: ReplayConfig, now: ReplayConfig): Iterable<Caveat> {
  const nameOf = (pattern: string): string =>
    `templates pattern ${JSON.stringify(pattern)}, which matches no file,`;
  for (const [pattern, hasFiles] of now.templatePatterns)
    if (!hasFiles && old.templatePatterns.get(pattern) !== false)
      yield caveat(`${nameOf(pattern)} is new or changed`);
  for (const [pattern, hasFiles] of old.templatePatterns)
    if (!hasFiles && !now.templatePatterns.has(pattern))
      yield caveat(`${nameOf(pattern)} is removed`);
}

function* changedUnplayed(old: ReplayConfig, now: ReplayConfig): Iterable<Caveat> {
  for (const [name, digest] of now.unplayed)
    if (old.unplayed.get(name) !== digest) yield caveat(`${name} is new or changed`, digest);
  for (const name of old.unplayed.keys())
    if (!now.unplayed.has(name)) yield caveat(`${name} is removed`);
  // Recorded firings have an end time, but an alert that is posted without one resolves after this timeout.
  const [beforeMs, afterMs] = [
    old.config.global.resolveTimeoutMs,
    now.config.global.resolveTimeoutMs,
  ];
  if (afterMs < beforeMs)
    yield caveat(
      `global changes resolve_timeout ${formatPromDuration(beforeMs)} -> ${formatPromDuration(afterMs)}`,
    );
}

function* changedDefinitions(
  old: ReplayConfig,
  now: ReplayConfig,
  differences: readonly Difference[],
): Iterable<Caveat> {
  const { gains = [], losses = [] } = Object.groupBy(
    differences.map(({ kind, outcome: { firing }, target, reason }) => ({
      kind,
      firing,
      reason,
      ...target.recipient,
    })),
    ({ kind }) => (kind === 'gained' ? 'gains' : 'losses'),
  );
  for (const section of [...MUTING, ...ON_CALL]) {
    const added = onlyIn(section, now, old);
    for (const { name, digest, explains } of added)
      if (!losses.some(explains))
        yield { message: `${name} is new or changed`, identity: `new ${digest}` };
    // An edited definition is in both lists.
    const removed = onlyIn(section, old, now);
    if (!MUTING.includes(section) || removed.length <= added.length) continue;
    for (const { name, digest, explains } of removed)
      if (!gains.some(explains))
        yield { message: `${name} is removed or changed`, identity: `removed ${digest}` };
  }
}

function* changedRoutes(
  old: ReplayConfig,
  { config, outcomes }: Playback,
  differences: readonly Difference[],
): Iterable<Caveat> {
  const causes = new Set(differences.map(({ reason }) => reason.location));
  const tested = new Set<LocatedRoute>();
  for (const { outcome, target, isNewDestination = false } of differences) {
    const labels = Pairs.of(outcome.firing.labels);
    // A copy to a new destination shows nothing about the other routes of the alert.
    const routes = isNewDestination
      ? [target.route]
      : [...old.match(labels), ...config.match(labels)];
    for (const route of routes)
      for (const each of [route, ...route.ancestors.slice(1)]) tested.add(each);
  }
  const labels = new Set(outcomes.flatMap(({ firing }) => Object.keys(firing.labels)));
  for (const { route, description, identity } of routeChanges(old, config, labels))
    if (!tested.has(route) && !causes.has(route.location))
      yield { message: `${route.name} ${description}`, identity };
}

/** For a message without line numbers. `digests` stand for the values that it omits. */
function caveat(message: string, ...digests: readonly (string | undefined)[]): Caveat {
  return { message, identity: JSON.stringify([message, digests]) };
}
