import { formatError, messageOf } from '../../base/errors.ts';
import { databaseZone } from '../../go/zones/zones.ts';
import { DEFAULT_WORKING_HOURS, parseWorkingHours } from '../../contract/review-options.ts';
import { Calendar } from '../../history/review/calendar.ts';
import {
  type CommandContext,
  defineCommand,
  type Flags,
  type FlagValues,
  UsageError,
} from '../../cli/command.ts';
import { envToExpand, EXPAND_ENV_FLAG, FORMAT_FLAG } from '../../cli/common-flags.ts';
import { FEATURES_FLAG, parseFeaturesFlag } from '../../cli/features-flag.ts';
import {
  covers,
  parseAccept,
  parseAllow,
  recordingCaveats,
  reportCaveat,
} from './report/acceptance.ts';
import { parsePairs } from './pair-flag.ts';
import { withProgress } from './progress.ts';
import { readRecording } from './recording/recording-file.ts';
import { failsStrict, failureOf, type Report } from './report/verdict.ts';
import { printable } from '../../cli/text.ts';
import { localTimeZone } from '../../cli/times.ts';

const FLAGS = {
  old: {
    valueName: 'file',
    description:
      'Configuration before the change. Without it, the report has only the counts and the firings that reach nobody.',
  },
  new: { valueName: 'file', description: 'Configuration after the change.', required: true },
  'old.extensions': { valueName: 'path', description: 'Extensions before the change.' },
  'new.extensions': { valueName: 'path', description: 'Extensions after the change.' },
  allow: {
    valueName: 'matchers',
    description:
      'Accept lost or changed notifications for alerts that match all of these comma-separated matchers. __receiver__ and __person__ match the recipient.',
    repeatable: true,
  },
  accept: {
    valueName: 'ids',
    description:
      'Accept reviewed untested changes and warnings, by their comma-separated IDs in the report.',
    repeatable: true,
  },
  rename: {
    valueName: 'old=new',
    description: 'A receiver that the change renames.',
    repeatable: true,
  },
  strict: {
    description:
      'Also exit with 1 for changed destinations, long delays, much rarer repeats, many more notifications, more alerts for an existing destination, too many for a new one, any for a new pager, untested changes and warnings.',
  },
  format: {
    ...FORMAT_FLAG,
    description: 'Output format. JSON lists every difference.',
    choices: ['text', 'json', 'markdown'],
  },
  'working-hours': {
    valueName: 'range',
    description: 'Notifications at other times count as off-hours.',
    default: DEFAULT_WORKING_HOURS,
  },
  'time-zone': {
    valueName: 'name',
    description: 'Time zone of the working hours. Defaults to the local one.',
  },
  'config.expand-env': EXPAND_ENV_FLAG,
  'enable-feature': FEATURES_FLAG,
} as const satisfies Flags;

/** `tocsin replay compare`. */
export const replayCompare = defineCommand({
  summary: 'Show who a configuration change would have notified differently.',
  description:
    'Runs recorded alerts through both configurations on virtual time. Sends no notifications and reads no secret files. Exits with 1 if a firing no longer reaches an integration or recipient, and with 2 if an input is invalid or empty.',
  args: [{ syntax: '<recording>', description: 'Output of "tocsin replay record".' }],
  flags: FLAGS,
  examples: [
    'tocsin replay compare week.jsonl --old=main/alertmanager.yml --new=alertmanager.yml',
    'tocsin replay compare week.jsonl --old=old.yml --new=new.yml --allow=severity=info --rename=ops=platform',
  ],
  run: async (flags, [file = ''], context) => {
    const { io } = context;
    let report: Report;
    try {
      report = await createReport(file, flags, context);
    } catch (error) {
      if (error instanceof UsageError) throw error;
      // Exit code 1 is reserved for the verdict.
      io.err(`tocsin: error: ${formatError(error).split('\n').map(printable).join('\n')}\n`);
      return 2;
    }
    // Lazy, because the help and `replay record` load this file too, and string-width is slow to load.
    const { REPORT_FORMATS } = await import('./report/report-formats.ts');
    io.out(REPORT_FORMATS[flags.format](report));
    const failure = failureOf(report, flags.strict);
    if (failure !== undefined) throw new Error(failure);
    return 0;
  },
});

async function createReport(
  file: string,
  flags: FlagValues<typeof FLAGS>,
  { io, replay }: CommandContext,
): Promise<Report> {
  const { old, 'working-hours': hours, 'time-zone': zone = localTimeZone() } = flags;
  if (
    old === undefined &&
    (flags['old.extensions'] ?? flags.rename[0] ?? flags.allow[0]) !== undefined
  )
    throw new UsageError('--old.extensions, --rename and --allow require --old');
  const allowed = flags.allow.map(parseAllow);
  const acceptedIds = parseAccept(flags.accept);
  const calendar = parseCalendar(hours, zone);
  const request = {
    old: old === undefined ? undefined : { main: old, extensions: flags['old.extensions'] },
    new: { main: flags.new, extensions: flags['new.extensions'] },
    renames: parsePairs('--rename', 'OLD=NEW', flags.rename),
    features: parseFeaturesFlag(flags['enable-feature']),
    env: envToExpand(flags),
    isWorkingTime: (atMs: number) => calendar.isWorkingTime(atMs),
    recording: await readRecording(file),
  };
  const result = await withProgress(io, 'Replaying', (onProgress) =>
    replay({ ...request, onProgress }),
  );
  return {
    ...result,
    findings: result.findings.map((each) => ({
      ...each,
      isAllowed: failsStrict(each) && allowed.some((matchers) => covers(matchers, each)),
    })),
    untestedChanges: result.untestedChanges.map((each) => reportCaveat(each, acceptedIds)),
    configWarnings: result.configWarnings.map((each) => reportCaveat(each, acceptedIds)),
    recordingWarnings: recordingCaveats(request.recording).map((each) =>
      reportCaveat(each, acceptedIds),
    ),
    recording: request.recording,
    isComparison: old !== undefined,
    workingHours: `${hours} ${zone}`,
  };
}

function parseCalendar(hours: string, zone: string): Calendar {
  const workingHours = parseWorkingHours(hours);
  if (workingHours === undefined)
    throw new UsageError(
      `invalid --working-hours: expected days and times such as "${DEFAULT_WORKING_HOURS}"`,
    );
  try {
    return new Calendar(databaseZone(zone), workingHours);
  } catch (error) {
    throw new UsageError(`invalid --time-zone: ${messageOf(error)}`);
  }
}
