import type { Steps } from '../../base/time-slices.ts';
import type { MatcherMode } from '../../labels/matchers/matcher-parser.ts';
import type { Config } from '../config.ts';
import type { Locators, MergedDocument } from '../extension-files/merged-document.ts';
import type { ProblemLocator, UnlocatedWarning } from '../problem-locator.ts';
import { byPosition, type ConfigWarning, formatPath } from '../problem.ts';
import { scalarsOf } from '../scalars.ts';
import { buttonWarnings } from './buttons.ts';
import { chatWebhookWarnings } from './chat-webhooks.ts';
import { addressWarnings, globalSenderWarnings } from './email-addresses.ts';
import { groupLabelWarnings, type RoutesBySection } from './group-labels.ts';
import { inhibitRuleWarnings } from './inhibit-rules.ts';
import { integrationValueWarnings } from './integration-values.ts';
import { intervalWarnings, timeIntervalNotes } from './intervals.ts';
import { labelNameWarnings } from './label-names.ts';
import { matcherWarnings } from './matchers.ts';
import { droppedAlertWarnings, minIntervalWarnings } from './min-interval.ts';
import { nullReceiverNotes, receiverNotes } from './receivers.ts';
import { routesByMethod, routesByReceiver, routesOf } from './routes.ts';
import { secretWarnings } from './secrets.ts';
import {
  type ReceiverAt,
  serviceShutdownWarnings,
  teamsConnectorNotes,
} from './service-shutdowns.ts';
import { type UnreachableRoute, unreachableRoutes } from './unreachable-routes.ts';
import { variableWarnings } from './variables.ts';

const SCALARS_PER_STEP = 200;

export interface Findings {
  readonly warnings: readonly ConfigWarning[];
  /** Findings that do not fail `--strict`. Only `check-config` shows them. */
  readonly notes: readonly ConfigWarning[];
  /** For later checks, which ignore the other receivers too. */
  readonly usedReceivers: Config['receivers'];
}

interface WarningOptions {
  readonly locators: Locators;
  /** The receivers as each file defines them, so that their indices are paths in that file. */
  readonly receivers: Readonly<Record<keyof Locators, Config['receivers']>>;
  readonly mode: MatcherMode;
}

/** The mistakes that the two files alone prove, sorted by file and position. */
export function* warningsOf(
  config: Config,
  { locators: { main, extensions }, receivers, mode }: WarningOptions,
): Steps<Findings> {
  const routes = routesOf(config);
  yield;
  const used = yield* routesByReceiver(config, routes);
  const unreachable = yield* unreachableRoutes(config.route);
  const inMainFile = receiversAt(receivers.main);
  const globalFrom = config.global.defaults.smtp_from;
  // A placeholder in an unused receiver loses no notification.
  const isUsed = ({ name }: ReceiverAt['receiver']): boolean => used.has(name);
  const usedReceivers = config.receivers.filter(isUsed);
  const destinationWarnings = (each: ReceiverAt): readonly UnlocatedWarning[] =>
    isUsed(each.receiver)
      ? [...chatWebhookWarnings(each), ...addressWarnings(each, globalFrom)]
      : [];
  const inMain = [
    ...unreachable.map((route) => unreachableWarning(route, main)),
    ...routes.flatMap(intervalWarnings),
    ...inhibitRuleWarnings(config),
    ...serviceShutdownWarnings(inMainFile),
    ...inMainFile.flatMap(destinationWarnings),
    ...globalSenderWarnings(usedReceivers, globalFrom),
  ];
  const mainFiles = [...main.files, ...main.teamFiles];
  const warnings = [
    ...withoutRepeats([
      ...inMain.map((each) => main.warning(each)),
      ...(yield* scalarWarnings(mainFiles, mode, { receivers: used })),
    ]),
    ...mainFiles.flatMap((file) => file.documentWarnings()),
  ];
  const notes = locate(
    [
      ...receiverNotes(config, used),
      ...routes.flatMap((route) => nullReceiverNotes(route, config, main)),
      ...routes.flatMap((route) => timeIntervalNotes(route, config)),
      ...teamsConnectorNotes(inMainFile),
    ],
    main,
  );
  if (extensions === undefined) return { warnings, notes, usedReceivers };
  yield;
  const inExtensionsFile = [...receiversAt(receivers.extensions), ...contactsAt(config)];
  const bySection = { receivers: used, contact_methods: routesByMethod(config, used) };
  const inExtensions = [
    ...serviceShutdownWarnings(inExtensionsFile),
    ...inExtensionsFile.flatMap(destinationWarnings),
    ...minIntervalWarnings(inExtensionsFile, config.receivers),
    ...droppedAlertWarnings(inExtensionsFile),
    ...buttonWarnings(inExtensionsFile, config),
  ].map((each) => extensions.warning(each));
  const inScalars = yield* scalarWarnings(extensions.files, mode, bySection);
  const ignored = extensions.files.flatMap((file) => file.documentWarnings());
  return {
    warnings: [...warnings, ...withoutRepeats([...inExtensions, ...inScalars]), ...ignored],
    notes: [...notes, ...locate(teamsConnectorNotes(inExtensionsFile), extensions)],
    usedReceivers,
  };
}

function receiversAt(receivers: Config['receivers']): readonly ReceiverAt[] {
  return receivers.map((receiver, index) => ({ receiver, path: ['receivers', index] }));
}

/** The receiver of each person and contact method, at the path of the method. */
function contactsAt({ receivers, extensions }: Config): readonly ReceiverAt[] {
  const methods = extensions?.contactMethods.map(({ name }) => name) ?? [];
  return receivers.flatMap((receiver) => {
    const { contact } = receiver;
    if (contact === undefined || contact.copyOf !== undefined) return [];
    return { receiver, path: ['contact_methods', methods.indexOf(contact.method)] };
  });
}

function* scalarWarnings(
  files: readonly ProblemLocator[],
  mode: MatcherMode,
  used: RoutesBySection,
): Steps<readonly ConfigWarning[]> {
  const warnings: ConfigWarning[] = [];
  let count = 0;
  for (const locator of files)
    for (const each of scalarsOf(locator.document.tree)) {
      const found = [
        ...variableWarnings(each, locator),
        ...secretWarnings(each),
        ...integrationValueWarnings(each),
        ...matcherWarnings(each, mode),
        ...labelNameWarnings(each),
        ...groupLabelWarnings(each, locator, used),
      ];
      for (const warning of found) warnings.push(locator.warning(warning));
      if (++count % SCALARS_PER_STEP === 0) yield;
    }
  return warnings;
}

function unreachableWarning(route: UnreachableRoute, locator: MergedDocument): UnlocatedWarning {
  const describe = ({ path, line }: ReturnType<MergedDocument['locate']>): string =>
    `${formatPath(path)} (line ${line})`;
  const reason =
    route.kind === 'contradiction'
      ? `no value of label ${JSON.stringify(route.label)} satisfies its matchers and those of its parent routes; fix the matchers, or move the route`
      : `${describe(locator.locate(route.by))} matches all its alerts first; move this route before that one, or set continue: true there`;
  return {
    code: 'route_unreachable',
    message: `route is unreachable: ${reason}`,
    path: route.path,
  };
}

function locate(
  warnings: readonly UnlocatedWarning[],
  locator: MergedDocument,
): readonly ConfigWarning[] {
  return withoutRepeats(warnings.map((each) => locator.warning(each)));
}

/** Reports a mistake in an anchored value once, not once per alias. */
function withoutRepeats(warnings: readonly ConfigWarning[]): readonly ConfigWarning[] {
  const unique = new Map<string, ConfigWarning>();
  for (const warning of warnings) {
    const key = `${warning.file}:${warning.line}:${warning.column} ${warning.message}`;
    if (!unique.has(key)) unique.set(key, warning);
  }
  return [...unique.values()].sort(byPosition);
}
