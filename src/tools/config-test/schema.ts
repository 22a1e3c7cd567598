import { formatPromDuration } from '../../base/duration.ts';
import { CodedError } from '../../base/errors.ts';
import { promDuration } from '../../base/schema/formats.ts';
import {
  bool,
  list,
  map,
  nonEmptyText,
  object,
  text,
  transform,
} from '../../base/schema/schema.ts';
import type { Fields, Report, Schema } from '../../base/schema/schema.ts';
import { parseTimestamp } from '../../base/time/timestamp.ts';
import type { TestNotification } from './runner.ts';
import type { MatcherParser } from '../../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../../labels/matchers/matcher.ts';
import { matcherList } from '../../labels/schema.ts';
import { MAX_ALERTS, MAX_EVENTS, MAX_LABELS, MAX_NOTIFICATIONS, MAX_UNTIL_MS } from './limits.ts';

/** A Monday at noon. */
export const DEFAULT_START = '2026-01-05T12:00:00Z';

type Strings = Readonly<Record<string, string>>;

export interface TestFile {
  /** Paths as written, relative to the test file. */
  readonly config: string;
  readonly extensions: string | undefined;
  /** Undefined disables the expansion of variables. */
  readonly env: Strings | undefined;
  readonly tests: readonly ConfigTest[];
}

export interface ConfigTest {
  readonly name: string;
  /** Wall-clock milliseconds. All other times are relative to it. */
  readonly startMs: number;
  readonly untilMs: number | undefined;
  /** By the name that events and expectations use. */
  readonly alerts: ReadonlyMap<string, TestAlert>;
  /** In the order of the file. */
  readonly events: readonly TestEvent[] | undefined;
  readonly expect: readonly TestNotification[] | undefined;
}

export interface TestAlert {
  /** Without empty values, which the server drops too. */
  readonly labels: Strings;
  readonly annotations: Strings;
  readonly receivers: readonly string[] | undefined;
}

/** `kind` is the key of the action in the file. */
type Action =
  | { readonly kind: 'fire' | 'resolve'; readonly alerts: readonly string[] }
  | {
      readonly kind: 'acknowledge';
      readonly includeNew: boolean;
      readonly alerts: readonly string[];
      readonly forMs: number | undefined;
    }
  | { readonly kind: 'reassign'; readonly alerts: readonly string[]; readonly to: string }
  | { readonly kind: 'silence'; readonly matchers: readonly Matcher[]; readonly forMs: number }
  | {
      readonly kind: 'override';
      readonly schedule: string;
      readonly member: string;
      readonly replaces: string | undefined;
      readonly forMs: number;
    }
  | { readonly kind: 'fail' | 'recover'; readonly receiver: string };

export type TestEvent = Action & { readonly atMs: number };

const ACTIONS = [
  'fire',
  'resolve',
  'acknowledge',
  'reassign',
  'silence',
  'override',
  'fail',
  'recover',
] as const;

/** Parses a test file. Names of alerts and receivers are checked later, in checks.ts. */
export function testFileSchema(parser: MatcherParser): Schema<TestFile> {
  const shape = {
    config: nonEmptyText(),
    extensions: nonEmptyText(),
    env: map(text()),
    tests: list(testSchema(parser)),
  };
  return transform(object(shape), (given, report) => {
    const { config, extensions, env, tests = [] } = given ?? {};
    if (config === undefined) report('missing config: expected the path of the main file');
    if (tests.length === 0) report('missing tests: expected at least one', { path: ['tests'] });
    return { config: config ?? '', extensions, env, tests };
  });
}

function testSchema(parser: MatcherParser): Schema<ConfigTest> {
  const shape = {
    name: nonEmptyText(),
    start: transform(text(), parseStart),
    until: transform(promDuration(), checkUntil),
    alerts: map(alertSchema(parser)),
    events: limitedList(eventSchema(parser), MAX_EVENTS, 'events'),
    expect: limitedList(notificationSchema(), MAX_NOTIFICATIONS, 'notifications'),
  };
  return transform(object(shape), (given, report) => {
    const { name, start = Date.parse(DEFAULT_START), until, events, expect } = given ?? {};
    const alerts = new Map(Object.entries(given?.alerts ?? {}));
    if (name === undefined) report('missing name in test');
    if (alerts.size > MAX_ALERTS)
      report(`too many alerts: expected at most ${MAX_ALERTS}`, { path: ['alerts'] });
    if (until === undefined && (events ?? expect) !== undefined)
      report('missing until: events and expect require the duration of the test');
    return { name: name ?? '', startMs: start, untilMs: until, alerts, events, expect };
  });
}

function limitedList<T>(
  item: Schema<T>,
  limit: number,
  noun: string,
): Schema<readonly T[] | undefined> {
  return transform(list(item), (given, report) => {
    if ((given?.length ?? 0) > limit) report(`too many ${noun}: expected at most ${limit}`);
    return given;
  });
}

/** Requires an offset, because the result must not depend on the machine's time zone. */
function parseStart(given: string): number {
  const isRfc3339 = /^\d{4}-\d\d-\d\d[Tt ]\d\d:\d\d:\d\d(\.\d+)?([Zz]|[+-]\d\d:\d\d)$/.test(given);
  const ms = isRfc3339 ? parseTimestamp(given) : undefined;
  const invalid = `invalid timestamp ${JSON.stringify(given)}`;
  if (ms === undefined)
    throw new CodedError('bad_time', `${invalid}: expected RFC 3339, such as ${DEFAULT_START}`);
  if (ms < Date.UTC(2000, 0) || ms >= Date.UTC(2200, 0))
    throw new CodedError('bad_time', `${invalid}: expected a year from 2000 to 2199`);
  return ms;
}

function checkUntil(untilMs: number, report: Report): number {
  if (untilMs === 0 || untilMs > MAX_UNTIL_MS)
    report(`invalid until: expected more than 0s and at most ${formatPromDuration(MAX_UNTIL_MS)}`);
  return untilMs;
}

function alertSchema(parser: MatcherParser): Schema<TestAlert> {
  const pairs = transform(map(text()), (given = {}, report) => {
    for (const name of Object.keys(given))
      if (!parser.isValidLabelName(name))
        report(`invalid name ${JSON.stringify(name)}`, { code: 'bad_label_name', path: [name] });
    return given;
  });
  const shape = { labels: pairs, annotations: pairs, receivers: names('receiver') };
  return transform(object(shape), (given, report) => {
    const labels = Object.entries(given?.labels ?? {}).filter(([, value]) => value !== '');
    if (labels.length === 0) report('missing labels: expected at least one non-empty label');
    if (labels.length > MAX_LABELS) report(`too many labels: expected at most ${MAX_LABELS}`);
    const { annotations = {}, receivers } = given ?? {};
    return { labels: Object.fromEntries(labels), annotations, receivers };
  });
}

/** Rejects an empty or null list, which would silently do or assert nothing. */
function names(noun: string): Schema<readonly string[]> {
  return transform(list(text()), (given = [], report) => {
    if (given.length === 0) report(`empty list: expected at least one ${noun}`);
    return given;
  });
}

const eventShape = (parser: MatcherParser) => ({
  at: promDuration(),
  fire: names('alert'),
  resolve: names('alert'),
  acknowledge: names('alert'),
  include_new: bool(),
  reassign: names('alert'),
  to: nonEmptyText(),
  silence: matcherList(parser),
  override: object({ schedule: nonEmptyText(), member: nonEmptyText(), replaces: nonEmptyText() }),
  for: promDuration(),
  fail: text(),
  recover: text(),
});

type GivenEvent = Partial<Fields<ReturnType<typeof eventShape>>>;

function eventSchema(parser: MatcherParser): Schema<TestEvent> {
  return transform(object(eventShape(parser)), (given: GivenEvent = {}, report) => {
    if (given.at === undefined) report('missing at: expected the time of the event, such as 5m');
    const [kind, second] = ACTIONS.filter((key) => given[key] !== undefined);
    if (kind === undefined || second !== undefined)
      throw new CodedError('invalid', `invalid event: expected one of ${ACTIONS.join(', ')}`);
    if (given.include_new !== undefined && kind !== 'acknowledge')
      report('invalid include_new: only acknowledge accepts it', { path: ['include_new'] });
    if (given.to !== undefined && kind !== 'reassign')
      report('invalid to: only reassign accepts it', { path: ['to'] });
    if (given.for !== undefined && !['silence', 'acknowledge', 'override'].includes(kind))
      report('invalid for: only silence, acknowledge and override have a duration', {
        path: ['for'],
      });
    return { ...actionOf(kind, given, report), atMs: given.at ?? 0 };
  });
}

function actionOf(kind: Action['kind'], given: GivenEvent, report: Report): Action {
  switch (kind) {
    case 'fire':
    case 'resolve':
      return { kind, alerts: given[kind] ?? [] };
    case 'acknowledge':
      return {
        kind,
        alerts: given.acknowledge ?? [],
        forMs: given.for,
        includeNew: given.include_new ?? false,
      };
    case 'reassign':
      if (given.to === undefined) report('missing to: expected a schedule or a person');
      return { kind, alerts: given.reassign ?? [], to: given.to ?? '' };
    case 'silence': {
      const { silence: matchers = [], for: forMs = 0 } = given;
      if (forMs === 0) report('missing for: expected the duration of the silence, such as 1h');
      if (matchers.every((matcher) => matcher.matchesValue('')))
        report('at least one matcher must not match the empty string', { path: [kind] });
      return { kind, matchers, forMs };
    }
    case 'override': {
      const { override: { schedule = '', member = '', replaces } = {}, for: forMs = 0 } = given;
      if (schedule === '' || member === '')
        report('invalid override: expected schedule and member', { path: [kind] });
      if (forMs === 0) report('missing for: expected the duration of the override, such as 8h');
      return { kind, schedule, member, replaces, forMs };
    }
    case 'fail':
    case 'recover':
      return { kind, receiver: given[kind] ?? '' };
  }
}

function notificationSchema(): Schema<TestNotification> {
  const shape = {
    at: promDuration(),
    receiver: nonEmptyText(),
    member: nonEmptyText(),
    by: nonEmptyText(),
    firing: list(text()),
    resolved: list(text()),
  };
  return transform(object(shape), (given, report) => {
    const { at, receiver, member, by, firing = [], resolved = [] } = given ?? {};
    if (receiver === undefined) report('missing receiver in notification');
    if (firing.length + resolved.length === 0)
      report('missing alerts in notification: expected firing or resolved');
    return { atMs: at, receiver: receiver ?? '', member, by, firing, resolved };
  });
}
