import { dirname, isAbsolute, join as joinPath } from 'node:path';
import { ReadAhead } from '../base/schema/read-ahead.ts';
import { object, readTree, reportUnder } from '../base/schema/schema.ts';
import type { Fields, Issue, Report, Schema, Shape } from '../base/schema/schema.ts';
import type { Steps } from '../base/time-slices.ts';
import { nodeAt } from '../go/yaml/source.ts';
import { createMatcherParser } from '../labels/matchers/matcher-parser.ts';
import type { MatcherMode, MatcherParser } from '../labels/matchers/matcher-parser.ts';
import { checkLinkKey } from '../receivers/calls/check-link-key.ts';
import { followUpWarnings } from '../receivers/check-follow-ups.ts';
import { definedReceivers } from '../receivers/defined-receivers.ts';
import { extendReceivers } from '../receivers/extend-receivers.ts';
import { checkEventWebhooks } from '../on-call/messages/events/schema.ts';
import { checkNotices, noticeWarnings } from '../on-call/messages/notices/check.ts';
import {
  checkCalendarFeeds,
  checkOnCall,
  onCallWarnings,
  withoutFormerMembers,
} from '../on-call/schedules/check.ts';
import { checkSteps, missingFieldWarnings } from '../on-call/people/check.ts';
import { expandContacts } from '../on-call/people/contacts.ts';
import { withNamedEveryone } from '../on-call/people/everyone.ts';
import { expandSteps } from '../on-call/people/steps.ts';
import type { Config, SectionValues } from './config.ts';
import { expandedValueMessage } from './expand-env.ts';
import type { MergedDocument } from './extension-files/merged-document.ts';
import { directoryOf, type ExtensionsText, pathOf } from './extension-files/texts.ts';
import type { ExtensionSection, SectionContext } from './extension-section.ts';
import * as sections from './extensions.ts';
import { byPosition, ConfigError, type ConfigWarning } from './problem.ts';

/** The options that the main file was loaded with. */
interface MainOptions {
  readonly file: string;
  readonly mode: MatcherMode;
  readonly nowMs?: number;
  readonly skipUndefinedReferences?: boolean;
}

const SECTIONS = Object.entries<ExtensionSection<unknown, unknown, Config>>(sections);

/** `longLists` receives the readers of the sections that can be parsed in steps, by key. */
export function extensionsSchema(
  parser: MatcherParser,
  longLists = new Map<string, ReadAhead<unknown>>(),
): Schema<Fields<Shape> | undefined> {
  const entries = SECTIONS.map(([, section]) => {
    const schema = section.schema(parser, (item) => {
      const reader = new ReadAhead(item);
      longLists.set(section.key, reader);
      return reader.schema;
    });
    return [section.key, schema] as const;
  });
  return object(Object.fromEntries(entries));
}

/**
 * Applies the extensions files to `config`. `marshalled` is unchanged.
 * @throws ConfigError with all problems found
 */
export function* extendConfig(
  config: Config,
  { file: mainFile, mode, nowMs, skipUndefinedReferences = false }: MainOptions,
  texts: ExtensionsText,
  locator: MergedDocument,
): Steps<{
  readonly config: Config;
  readonly warnings: readonly ConfigWarning[];
  /** In the order of the file, including those that were skipped as undefined. */
  readonly receivers: Config['receivers'];
}> {
  const longLists = new Map<string, ReadAhead<unknown>>();
  const schema = extensionsSchema(createMatcherParser(mode), longLists);
  for (const [key, reader] of longLists) yield* reader.read(nodeAt(locator.tree, [key]));
  const result = readTree(schema, locator.tree);
  yield;
  const issues: Issue[] = [...result.issues];
  const report: Report = (message, { code = 'invalid', path = [], known = [] } = {}) =>
    issues.push({ code, message, path, known });
  const skippedReferences: ConfigWarning[] = [];
  const reportReference: Report = (message, details = {}) => {
    const { code, path = [] } = details;
    if (skipUndefinedReferences && code === 'undefined_name' && !locator.isInTeamFile(path))
      skippedReferences.push(locator.warning({ code, message, path }));
    else report(message, details);
  };
  const given = ('value' in result ? result.value : undefined) ?? {};
  const join = pathResolver(directoryOf(texts));
  // Otherwise the base of a path in a team's receiver would depend on the type of its integration.
  const joinAt: SectionContext['joinAt'] = (path) =>
    locator.isInTeamFile(path) ? pathResolver(dirname(mainFile)) : join;
  const context = { main: config, mainFile, join, joinAt, report };
  const values = withNamedEveryone(resolveSections(given, context, reportReference));
  const defined = definedReceivers(values.receivers, config);
  const extensions = {
    ...values,
    receivers: defined,
    file: pathOf(texts),
    origin: locator.origin,
    skippedReferences,
  };
  yield;
  const contacts = yield* expandContacts(values.people, values.contactMethods, {
    inheritance: { ...config.global, join },
    report,
    locationOf: (path) => locator.locationOf(path),
    redact: expandedValueMessage,
  });
  const receivers = expandSteps(
    extendReceivers([...config.receivers, ...contacts], extensions),
    values,
  );
  yield;
  const onCall = {
    ...values,
    schedules: values.schedules.map((each) => withoutFormerMembers(each, nowMs)),
    timeIntervals: config.timeIntervals,
    given: values.receivers,
    receivers,
  };
  checkCalendarFeeds(onCall, report);
  // After another problem, an integration may be missing only because it is invalid.
  if (issues.length === 0) checkLinkKey(values, contacts, report);
  if (issues.length === 0) checkOnCall(onCall, reportReference);
  if (issues.length === 0) checkSteps(onCall, reportReference);
  if (issues.length === 0) checkNotices(onCall, reportReference);
  if (issues.length === 0) checkEventWebhooks(onCall, reportReference);
  if (issues.length > 0)
    throw new ConfigError(issues.map((issue) => locator.problem(issue)).sort(byPosition));
  yield;
  const warnings = [
    ...followUpWarnings(values.receivers, receivers).map((warning) => ({
      ...warning,
      path: ['receivers', ...warning.path],
    })),
    ...onCallWarnings(onCall),
    ...missingFieldWarnings(onCall),
    ...noticeWarnings(onCall),
  ].map((warning) => locator.warning(warning));
  return {
    config: { ...config, receivers, extensions },
    warnings,
    receivers: values.receivers,
  };
}

function resolveSections(
  file: Fields<Shape>,
  context: SectionContext<Config>,
  reportReference: Report,
): SectionValues {
  const entries = SECTIONS.map(([name, section]) => {
    const { key } = section;
    const given = file[key];
    if (given !== undefined)
      section.check?.(given, { ...context, report: reportUnder([key], reportReference) });
    return [
      name,
      section.resolve(given, { ...context, report: reportUnder([key], context.report) }),
    ];
  });
  return Object.fromEntries(entries) as SectionValues;
}

export function pathResolver(directory: string): (path: string) => string {
  return (path) => (path === '' || isAbsolute(path) ? path : joinPath(directory, path));
}
