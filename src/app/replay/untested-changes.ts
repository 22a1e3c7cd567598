// A report without differences proves nothing about the changes that are listed here.
import { formatPromDuration } from '../../base/duration.ts';
import { Pairs } from '../../labels/pairs.ts';
import { isDeclared } from '../../receivers/schema.ts';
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
): readonly string[] {
  const routed = differences.filter(
    ({ kind, isInReceiver = false }) =>
      !isInReceiver && kind !== 'timing' && kind !== 'deduplicated',
  );
  return [
    ...changedDestinations(old, now.config, pairs, differences),
    ...changedTemplates(old, now.config),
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
): Iterable<string> {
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
    const changes = untested.flatMap((before) => {
      const after = pairs.counterpartOf(before);
      if (after === undefined) return `loses ${before.name}`;
      const { keys, isContentOnly } = changeOf(before, after);
      return isContentOnly ? [] : `changes ${keys.join(', ')}`;
    });
    const owner = contact
      ? `contact method ${JSON.stringify(contact.method)} of ${JSON.stringify(contact.person)}`
      : `receiver ${JSON.stringify(name)}`;
    for (const change of new Set(changes)) yield `${owner} ${change}`;
  }
}

function changedTemplates(old: ReplayConfig, now: ReplayConfig): Iterable<string> {
  if (old.templates === now.templates) return [];
  const templated = [...now.destinations.values()].flat().filter((each) => each.usesTemplateFiles);
  return new Set(
    templated.map(
      ({ receiver, path }) =>
        `receiver ${JSON.stringify(receiver)} takes the address of ${path} from a template, and the template files are changed`,
    ),
  );
}

function* changedUnplayed(old: ReplayConfig, now: ReplayConfig): Iterable<string> {
  for (const [name, digest] of now.unplayed)
    if (old.unplayed.get(name) !== digest) yield `${name} is new or changed`;
  for (const name of old.unplayed.keys()) if (!now.unplayed.has(name)) yield `${name} is removed`;
  // Recorded firings have an end time, but an alert that is posted without one resolves after this timeout.
  const [beforeMs, afterMs] = [
    old.config.global.resolveTimeoutMs,
    now.config.global.resolveTimeoutMs,
  ];
  if (afterMs < beforeMs)
    yield `global changes resolve_timeout ${formatPromDuration(beforeMs)} -> ${formatPromDuration(afterMs)}`;
}

function* changedDefinitions(
  old: ReplayConfig,
  now: ReplayConfig,
  differences: readonly Difference[],
): Iterable<string> {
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
    for (const { name, explains } of added)
      if (!losses.some(explains)) yield `${name} is new or changed`;
    // An edited definition is in both lists.
    const removed = onlyIn(section, old, now);
    if (!MUTING.includes(section) || removed.length <= added.length) continue;
    for (const { name, explains } of removed)
      if (!gains.some(explains)) yield `${name} is removed or changed`;
  }
}

function* changedRoutes(
  old: ReplayConfig,
  { config, outcomes }: Playback,
  differences: readonly Difference[],
): Iterable<string> {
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
  for (const { route, description } of routeChanges(old, config, labels))
    if (!tested.has(route) && !causes.has(route.location)) yield `${route.name} ${description}`;
}
