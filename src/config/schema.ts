import { ReadAhead } from '../base/schema/read-ahead.ts';
import { isTreeMap, type Tree } from '../base/schema/scalar.ts';
import { lazy, list, object, readTree, text } from '../base/schema/schema.ts';
import type { Fields, ParseResult, Schema } from '../base/schema/schema.ts';
import type { Steps } from '../base/time-slices.ts';
import { inhibitRuleSchema } from '../muting/inhibition/schema.ts';
import type { MatcherParser } from '../labels/matchers/matcher-parser.ts';
import { receiverSchema } from '../receivers/schema.ts';
import { routeNodes, routeReader } from '../routing/tree/schema.ts';
import { namedTimeInterval } from '../muting/time-intervals/schema.ts';
import { eventRecorderSchema } from '../history/event-recorder/schema.ts';
import { globalSchema } from './global.ts';
import { tracingSchema } from '../telemetry/tracing/schema.ts';

/** The sections that grow with the number of teams. */
function longSections(parser: MatcherParser) {
  return {
    routes: routeReader(parser),
    inhibitRules: new ReadAhead(lazy(() => inhibitRuleSchema(parser))),
    receivers: new ReadAhead(receiverSchema({ extensions: false })),
  };
}

/** The main file's sections. Each feature supplies the schema of its own section. */
function fileShape({ routes, inhibitRules, receivers }: ReturnType<typeof longSections>) {
  return {
    global: lazy(() => globalSchema()),
    route: routes.schema,
    inhibit_rules: list(inhibitRules.schema),
    receivers: list(receivers.schema),
    templates: list(text()),
    mute_time_intervals: lazy(() => list(namedTimeInterval('mute time interval'))),
    time_intervals: lazy(() => list(namedTimeInterval('time interval'))),
    tracing: lazy(() => tracingSchema()),
    event_recorder: lazy(() => eventRecorderSchema()),
  };
}

/** The main file as written, before inheritance. */
export type GivenFile = Fields<ReturnType<typeof fileShape>>;

/** An empty file parses as undefined. */
export function fileSchema(parser: MatcherParser): Schema<GivenFile | undefined> {
  return object(fileShape(longSections(parser)));
}

/** Parses the main file with `fileSchema`, one route, inhibition rule or receiver per step. */
export function* readMainFile(
  tree: Tree | undefined,
  parser: MatcherParser,
): Steps<ParseResult<GivenFile | undefined>> {
  const sections = longSections(parser);
  if (isTreeMap(tree)) {
    yield* sections.routes.read(routeNodes(tree['route']));
    yield* sections.inhibitRules.read(tree['inhibit_rules']);
    yield* sections.receivers.read(tree['receivers']);
  }
  return readTree(object(fileShape(sections)), tree);
}
