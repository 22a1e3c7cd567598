import { reportCsv, toHours } from '../../api/ext/schedules/report-csv.ts';
import { zoneProblem } from '../../go/zones/zones.ts';
import type { OnCallReport, OnCallReportRow } from '../../contract/on-call-report.ts';
import { DEFAULT_WORKING_HOURS } from '../../contract/review-options.ts';
import { formatTable } from '../amtool/table.ts';
import { CLIENT_FLAGS, expectObject, withClient } from '../api-client.ts';
import { defineCommand } from '../command.ts';
import { FORMAT_FLAG } from '../common-flags.ts';
import { jsonLine, printable } from '../text.ts';
import { localTime, localTimeZone, parseTimeRange } from '../times.ts';

/** `tocsin on-call report`. */
export const onCallReport = defineCommand({
  summary: "Report each person's hours on call, and their pages.",
  description: "Hours are split in each schedule's time zone.",
  args: [{ syntax: '[schedule]', description: 'Schedule name.' }],
  flags: {
    month: {
      valueName: 'month',
      description: 'A calendar month such as 2027-01, or "last", instead of --from and --to.',
    },
    from: {
      valueName: 'time',
      description: 'Start, in local time. Defaults to 30 days before the end.',
    },
    to: { valueName: 'time', description: 'Exclusive end. Defaults to now.' },
    'time-zone': {
      valueName: 'zone',
      description:
        'The time zone of --month, and of the period in the CSV. Defaults to the local one.',
    },
    'working-hours': {
      valueName: 'range',
      description: 'Working days and hours.',
      default: DEFAULT_WORKING_HOURS,
    },
    format: { ...FORMAT_FLAG, choices: ['text', 'json', 'csv'] },
    ...CLIENT_FLAGS,
  },
  examples: [
    'tocsin on-call report --month=last --format=csv',
    'tocsin on-call report --from=2027-01-01 --to=2027-04-01',
  ],
  run: async (flags, [schedule], context) => {
    const timeZone = flags['time-zone'] ?? defaultTimeZone();
    const query = new URLSearchParams({
      ...parseTimeRange(flags, Date.now()),
      ...(flags.month !== undefined && { month: flags.month }),
      timeZone,
      ...(schedule !== undefined && { schedule }),
      workingHours: flags['working-hours'],
    });
    const path = `/api/ext/v1/on-call-report?${query.toString()}`;
    const report = await withClient(flags, context, async (client) =>
      expectObject<OnCallReport>(await client.request('GET', path), 'rows'),
    );
    // COMPAT(0.14.0): it ignores `month`, and reports neither totals nor unknown hours.
    if (!Object.hasOwn(report, 'totals'))
      throw new Error('the server is too old for this command: upgrade it, or use its own tocsin');
    const { io } = context;
    const toCsv = (): string => reportCsv(report, timeZone);
    io.err(`From ${localTime(report.from)} to ${localTime(report.to)}.\n`);
    io.out(await { text: toTable, json: jsonLine, csv: toCsv }[flags.format](report));
    for (const { from, to } of report.unknown)
      io.err(
        `Warning: the time from ${localTime(from)} to ${localTime(to)} has no record, and is not counted.\n`,
      );
    if (report.rows.some(({ computedMs }) => computedMs > 0))
      io.err(
        'Warning: some hours were computed afterwards, because Tocsin was not recording. Their pages are not counted.\n',
      );
    return 0;
  },
});

/** A POSIX rule in `TZ`, such as CST-8, has no IANA name. */
function defaultTimeZone(): string {
  const name = localTimeZone();
  return name && zoneProblem(name) === undefined ? name : 'UTC';
}

async function toTable({ rows, totals }: OnCallReport): Promise<string> {
  const { default: stringWidth } = await import('string-width');
  const hours = (ms: number): string => String(toHours(ms));
  const split = ({ workingMs, nightMs, weekendMs }: OnCallReportRow['onCall']): string =>
    [workingMs, nightMs, weekendMs].map(hours).join(' / ');
  const byPerson = Map.groupBy(rows, ({ person }) => person);
  const withTotals = totals.flatMap((total) => {
    const own = byPerson.get(total.person) ?? [];
    return own.length > 1 ? [...own, { ...total, schedule: '(total)' }] : own;
  });
  return formatTable<OnCallReportRow>(
    {
      Person: ({ person }) => printable(person),
      Schedule: ({ schedule }) => printable(schedule) || '-',
      Hours: ({ onCallMs }) => hours(onCallMs),
      'Working / night / weekend': ({ onCall }) => split(onCall),
      'As backup': ({ backupMs, backup }) => `${hours(backupMs)} (${split(backup)})`,
      Computed: ({ computedMs }) => hours(computedMs),
      Pages: ({ pages }) => String(pages),
      Unknown: ({ unknownMs }) => hours(unknownMs),
    },
    withTotals,
    stringWidth,
  );
}
