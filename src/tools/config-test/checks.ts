// Checks of a test file that span several keys, or need the configuration.
import { MISSING_ALERT_NAME } from '../../alerts/expected/expected-alerts.ts';
import { formatPromDuration } from '../../base/duration.ts';
import type { Issue } from '../../base/schema/schema.ts';
import { didYouMean } from '../../cli/suggestion.ts';
import { Pairs } from '../../labels/pairs.ts';
import { formatLabels } from '../../routing/tree/route.ts';
import type { ConfigTest, TestAlert } from './schema.ts';

type Path = Issue['path'];
type Problem = readonly [message: string, path: Path, suggest?: () => string | undefined];

/** A suggestion compares a name with all known ones, which is too slow for thousands of problems. */
const MAX_SUGGESTIONS = 20;

export interface CheckOptions {
  readonly receivers: ReadonlySet<string>;
  readonly notices: readonly string[];
  readonly requiresAssertions: boolean;
}

/** Paths are relative to the root of the file. */
export function checkTests(tests: readonly ConfigTest[], options: CheckOptions): Issue[] {
  const names = new Set<string>();
  let count = 0;
  return tests.flatMap((test, index) => {
    const problems = [
      ...checkAlerts(test, options),
      ...checkEvents(test, options),
      ...checkExpect(test, options),
      ...(options.requiresAssertions ? checkAssertions(test) : []),
    ];
    if (names.has(test.name))
      problems.push([`duplicate test name ${JSON.stringify(test.name)}`, ['name']]);
    names.add(test.name);
    return problems.map(([message, path, suggest]) => ({
      code: 'invalid',
      message: count++ < MAX_SUGGESTIONS ? `${message}${suggest?.() ?? ''}` : message,
      path: ['tests', index, ...path],
      known: [],
    }));
  });
}

/** Whether the server fires this alert, for a missing heartbeat. A test declares it only to give it a name. */
export function isFiredByServer({ labels }: TestAlert): boolean {
  return labels['alertname'] === MISSING_ALERT_NAME;
}

function* checkAlerts(
  { alerts }: ConfigTest,
  { receivers, notices }: CheckOptions,
): Iterable<Problem> {
  if (alerts.size + notices.length === 0)
    yield ['missing alerts: expected at least one', ['alerts']];
  const namesByLabels = new Map<string, string>();
  for (const [name, alert] of alerts) {
    const key = formatLabels(Pairs.of(alert.labels));
    const other = namesByLabels.get(key);
    if (other !== undefined)
      yield [`duplicate alert: same labels as ${JSON.stringify(other)}`, ['alerts', name]];
    namesByLabels.set(key, name);
    yield* checkNames('receiver', alert.receivers ?? [], receivers, ['alerts', name, 'receivers']);
  }
}

function* checkEvents(test: ConfigTest, { receivers, notices }: CheckOptions): Iterable<Problem> {
  const alerts = new Set([...test.alerts.keys(), ...notices]);
  for (const [index, event] of (test.events ?? []).entries()) {
    const path = ['events', index, event.kind];
    yield* checkTime(event.atMs, test, ['events', index, 'at']);
    if ('alerts' in event) yield* checkNames('alert', event.alerts, alerts, path);
    if ('receiver' in event) yield* checkName('receiver', event.receiver, receivers, path);
  }
}

function* checkExpect(test: ConfigTest, { receivers, notices }: CheckOptions): Iterable<Problem> {
  const alerts = new Set([...test.alerts.keys(), ...notices]);
  for (const [index, { atMs, receiver, firing, resolved }] of (test.expect ?? []).entries()) {
    yield* checkTime(atMs ?? 0, test, ['expect', index, 'at']);
    yield* checkName('receiver', receiver, receivers, ['expect', index, 'receiver']);
    yield* checkNames('alert', firing, alerts, ['expect', index, 'firing']);
    yield* checkNames('alert', resolved, alerts, ['expect', index, 'resolved']);
  }
}

/** Rejects tests that would pass whatever the configuration is. */
function* checkAssertions({ alerts, events, expect, untilMs }: ConfigTest): Iterable<Problem> {
  if (untilMs !== undefined && expect === undefined) {
    yield ['missing expect: list the notifications (see --print), or use [] for none', []];
    return;
  }
  const unasserted = [...alerts].filter(([, { receivers }]) => receivers === undefined);
  if (expect === undefined && unasserted.length === alerts.size) {
    yield ['test has no assertion: expected receivers on an alert, or until and expect', []];
    return;
  }
  const fired = new Set(events?.flatMap((event) => (event.kind === 'fire' ? event.alerts : [])));
  for (const [name, alert] of unasserted) {
    if (expect === undefined)
      yield ['alert has no assertion: expected receivers, or until and expect', ['alerts', name]];
    else if (events !== undefined && !fired.has(name) && !isFiredByServer(alert))
      yield ['alert never fires: expected a fire event for it', ['alerts', name]];
  }
}

function* checkTime(atMs: number, { untilMs = 0 }: ConfigTest, path: Path): Iterable<Problem> {
  if (atMs > untilMs)
    yield [`invalid at: expected at most until (${formatPromDuration(untilMs)})`, path];
}

function* checkNames(
  noun: string,
  names: readonly string[],
  known: ReadonlySet<string>,
  path: Path,
): Iterable<Problem> {
  const seen = new Set<string>();
  for (const [index, name] of names.entries()) {
    if (seen.has(name)) yield [`duplicate ${noun} ${JSON.stringify(name)}`, [...path, index]];
    else yield* checkName(noun, name, known, [...path, index]);
    seen.add(name);
  }
}

function* checkName(
  noun: string,
  name: string,
  known: ReadonlySet<string>,
  path: Path,
): Iterable<Problem> {
  if (known.has(name)) return;
  yield [`unknown ${noun} ${JSON.stringify(name)}`, path, () => didYouMean(name, [...known])];
}
