import { isDeepStrictEqual } from 'node:util';
import { CodedError, messageOf } from '../../base/errors.ts';
import { nearest } from '../../base/nearest.ts';
import { machineZone } from '../../go/zones/machine-zone.ts';
import { readTextFile } from '../../base/node/text-file.ts';
import { Zones } from '../../go/zones/zones.ts';
import type { Config } from '../../config/config.ts';
import { originOf } from '../../config/extension-files/origins.ts';
import { readExtensions } from '../../config/extension-files/read.ts';
import {
  type ExtensionsText,
  type FileText,
  filesOf,
  mapFiles,
} from '../../config/extension-files/texts.ts';
import { loadConfig, type LoadOptions } from '../../config/load.ts';
import { type ConfigWarning, formatWarning } from '../../config/problem.ts';
import { type ConfigWithTeams, loadWithTeams, withTeams } from '../../config/teams/load-teams.ts';
import { rotationWarnings } from '../../config/warnings/rotations.ts';
import { scheduleConflictWarnings } from '../../config/warnings/schedule-conflicts.ts';
import { scheduleGapWarnings } from '../../config/warnings/schedule-gaps.ts';
import { matcherModeOf } from '../../labels/matchers/matcher-parser.ts';
import {
  type MembershipChange,
  type MembershipPlan,
  planMembership,
} from './plan/membership-plan.ts';
import { Roster } from '../../on-call/schedules/roster.ts';
import type { Schedule } from '../../on-call/schedules/schedule.ts';
import { withClient } from '../../cli/api-client.ts';
import { type CommandContext, type FlagValues, UsageError } from '../../cli/command.ts';
import { envToExpand } from '../../cli/common-flags.ts';
import { parseFeaturesFlag } from '../../cli/features-flag.ts';
import { parseDateFlag } from '../../cli/times.ts';
import { editRotations } from './edit-rotations.ts';
import type { MEMBERSHIP_FLAGS } from './flags.ts';
import { formatOverrides } from './override-report.ts';
import { replaceText } from './replace-text.ts';
import {
  departureOf,
  formatDeletion,
  formatNextStep,
  formatOverlap,
  formatShifts,
  formatSummary,
  type Outcome,
  type Version,
} from './report.ts';
import {
  fetchIncidents,
  fetchSchedules,
  formatIncidents,
  formatMissingReload,
} from './server-report.ts';
import { unifiedDiff } from './unified-diff.ts';

type MembershipFlags = FlagValues<typeof MEMBERSHIP_FLAGS> & {
  readonly replaces?: string | undefined;
};

interface LoadedVersion extends Version {
  /** The file that has the schedule. */
  readonly source: FileText & { readonly scheduleIndex: number };
  readonly warnings: readonly ConfigWarning[];
}

/** Runs `tocsin on-call join` or `leave`. Writes last, so that any error leaves the file unchanged. */
export async function changeMembership(
  kind: MembershipChange['kind'],
  flags: MembershipFlags,
  [name = '', person = '']: readonly string[],
  context: CommandContext,
): Promise<number> {
  if (flags['config.extensions'] === '')
    throw new UsageError('--config.extensions requires a value');
  const nowMs = Date.now();
  const extensions = await readExtensions(flags['config.extensions']);
  const main = {
    file: flags['config.file'],
    text: await readMainFile(flags['config.file']),
    mode: matcherModeOf(parseFeaturesFlag(flags['enable-feature'])),
    env: envToExpand(flags),
    nowMs,
  };
  const options = { ...main, extensions };
  const loaded = await loadWithTeams(options);
  const before = versionOf(loaded, options, name);
  const { file } = before.source;
  const load = (text: string): LoadedVersion => {
    const edit = (each: FileText): FileText => (each.file === file ? { file, text } : each);
    const edited = { ...main, extensions: mapFiles(extensions, edit) };
    const teams = loaded.teamsText && {
      ...loaded.teamsText,
      files: loaded.teamsText.files.map(edit),
    };
    return versionOf(withTeams(loadConfig(edited), edited, teams), edited, name);
  };
  const { schedule, roster } = before;
  const { replaces } = flags;
  checkPerson(kind, person, before);
  if (replaces !== undefined) checkPerson('leave', replaces, before);
  const fromMs = flags.from === undefined ? 0 : parseDateFlag('--from', flags.from, schedule.zone);
  const change = {
    kind,
    person,
    replaces,
    fromMs: Math.max(fromMs, nowMs + 1),
    chainNames: flags.rotation,
  };
  const others = [...roster.schedules.values()].filter((each) => each !== schedule);
  const plan = planMembership(schedule, change, others);
  const { changes, skipped } = plan;
  const after = changes.length === 0 ? before : applyPlan(plan, before, load);
  const outcome = { kind, person, replaces, nowMs, changes, skipped, before, after };
  const sections = [
    formatSummary(outcome),
    ...changes.map((each) => formatShifts(each, outcome)),
    after === before ? '' : unifiedDiff(file, before.source.text, after.source.text),
    formatOverlap(plan.overlap, schedule) + formatNewWarnings(before, after),
    ...(await serverSections(outcome, flags, context)),
  ];
  context.io.out(sections.filter((section) => section !== '').join('\n'));
  if (after === before) return 0;
  if (flags.write) await replaceText(file, before.source.text, after.source.text);
  context.io.out(`\n${formatNextStep(outcome, file, flags.write)}`);
  return 0;
}

async function readMainFile(path: string): Promise<string> {
  return readTextFile(path).catch((error: unknown) => {
    if (error instanceof CodedError) throw error;
    throw new Error(`${messageOf(error)}; check --config.file`, { cause: error });
  });
}

/** @throws Error if the files lack the schedule */
function versionOf(
  loaded: ConfigWithTeams,
  options: LoadOptions & { readonly nowMs: number; readonly extensions: ExtensionsText },
  name: string,
): LoadedVersion {
  const { config } = loaded;
  const zones = new Zones(machineZone);
  const roster = new Roster(config, zones, { revision: 0, of: () => [] });
  const schedule = roster.schedules.get(name);
  if (schedule === undefined || config.extensions === undefined) {
    const names = [...roster.schedules.keys()];
    const advice =
      names.length === 0
        ? 'add it to schedules in the extensions file'
        : `expected one of ${names.join(', ')}`;
    throw new Error(`unknown schedule ${JSON.stringify(name)}: ${advice}`);
  }
  const warnings = [scheduleGapWarnings, rotationWarnings, scheduleConflictWarnings].flatMap(
    (check) => check(loaded, zones, options.nowMs),
  );
  const index = [...roster.schedules.values()].indexOf(schedule);
  const { file, path } = originOf(config.extensions.origin, ['schedules', index]);
  const files = [...filesOf(options.extensions), ...(loaded.teamsText?.files ?? [])];
  const text = files.find((each) => each.file === file)?.text ?? '';
  const source = { file, text, scheduleIndex: Number(path[1]) };
  return { config, roster, schedule, source, warnings: [...loaded.warnings, ...warnings] };
}

function checkPerson(
  kind: MembershipChange['kind'],
  person: string,
  { config, schedule }: Version,
): void {
  const quoted = JSON.stringify(person);
  const { name, rotations, substitutes } = schedule.config;
  if (kind === 'join') {
    if (canBeMember(person, config, schedule)) return;
    const suggestion = nearest(person, config.extensions?.people.map((each) => each.name) ?? []);
    const hint = suggestion === undefined ? '' : `, or did you mean ${JSON.stringify(suggestion)}?`;
    throw new Error(
      `unknown person ${quoted}: add them to people in the extensions file first${hint}`,
    );
  }
  if (rotations.some(({ members }) => members.includes(person))) return;
  const advice = substitutes.includes(person)
    ? 'remove them from its substitutes instead'
    : `expected one of ${schedule.membersAt(Date.now()).join(', ')}`;
  throw new Error(`${quoted} is in no rotation of schedule ${JSON.stringify(name)}: ${advice}`);
}

/** A member who is not in `people` has receivers named `NAME`, `NAME-METHOD`, or `NAME` with the suffix of `on_call`. */
function canBeMember(
  person: string,
  { extensions, receivers }: Config,
  schedule: Schedule,
): boolean {
  const suffixes = [
    '',
    ...receivers.flatMap(({ onCall }) => onCall?.suffix ?? []),
    ...(extensions?.contactMethods.map(({ name }) => `-${name}`) ?? []),
  ];
  const names = new Set(receivers.map(({ name }) => name));
  return (
    schedule.members.includes(person) ||
    extensions?.people.some(({ name }) => name === person) === true ||
    suffixes.some((suffix) => names.has(person + suffix))
  );
}

/** Edits the text, and checks that it loads with the planned rotations. */
function applyPlan(
  { rotations }: MembershipPlan,
  { source: { file, text, scheduleIndex }, schedule }: LoadedVersion,
  load: (text: string) => LoadedVersion,
): LoadedVersion {
  const edited = editRotations(
    { file, text },
    { scheduleIndex, before: schedule.config.rotations, after: rotations },
  );
  try {
    const after = load(edited);
    if (
      isDeepStrictEqual(
        after.schedule.config.rotations,
        rotations.map(({ config }) => config),
      )
    )
      return after;
    throw new Error('variable expansion changes the new rotations; edit them by hand');
  } catch (error) {
    throw new Error(
      `${file} is unchanged, because the result would not load:\n${messageOf(error)}`,
      { cause: error },
    );
  }
}

function formatNewWarnings(before: LoadedVersion, after: LoadedVersion): string {
  const known = new Set(before.warnings.map(({ message }) => message));
  return after.warnings
    .filter(({ message }) => !known.has(message))
    .map((warning) => `Warning: ${formatWarning(warning)}\n`)
    .join('');
}

/** The affected overrides, and for a leaver the incidents and when they can be deleted. */
async function serverSections(
  outcome: Outcome,
  flags: MembershipFlags,
  context: CommandContext,
): Promise<readonly string[]> {
  const { 'alertmanager.url': url = '' } = flags;
  const departure = departureOf(outcome);
  if (url === '')
    return [
      departure ? formatDeletion(departure, undefined) : '',
      `To check ${departure ? 'overrides, swaps and open incidents' : 'overrides and swaps'}, add --url.\n`,
    ];
  return withClient({ ...flags, 'alertmanager.url': url }, context, async (client) => {
    const schedules = await fetchSchedules(client, departure ?? outcome);
    const missingReload = formatMissingReload(schedules, departure ?? outcome);
    if (missingReload !== '') return [missingReload];
    const overrides = formatOverrides(schedules, outcome);
    if (departure === undefined) return [overrides];
    const incidents = await fetchIncidents(client, departure);
    return [
      overrides,
      formatIncidents(incidents, departure),
      formatDeletion(departure, incidents.length),
    ];
  });
}
