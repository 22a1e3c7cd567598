import { reportCsv, toHours } from '../../api/ext/schedules/report-csv.ts';
import type { OnCallReport, OnCallReportRow } from '../../contract/on-call-report.ts';
import { DEFAULT_WORKING_HOURS } from '../../contract/review-options.ts';
import { formatTable } from '../amtool/table.ts';
import { CLIENT_FLAGS, expectObject, withClient } from '../api-client.ts';
import { defineCommand } from '../command.ts';
import { FORMAT_FLAG } from '../common-flags.ts';
import { jsonLine, printable } from '../text.ts';
import { localTime, parseTimeRange } from '../times.ts';

/** `tocsin on-call report`. */
export const onCallReport = defineCommand({
  summary: "Report each person's hours on call, and their pages.",
  description: "Hours are split in each schedule's time zone.",
  args: [{ syntax: '[schedule]', description: 'Schedule name.' }],
  flags: {
    from: {
      valueName: 'time',
      description: 'Start, in local time. Defaults to 30 days before the end.',
    },
    to: { valueName: 'time', description: 'Exclusive end. Defaults to now.' },
    'working-hours': {
      valueName: 'range',
      description: 'Working days and hours.',
      default: DEFAULT_WORKING_HOURS,
    },
    format: { ...FORMAT_FLAG, choices: ['text', 'json', 'csv'] },
    ...CLIENT_FLAGS,
  },
  examples: ['tocsin on-call report --from=2027-01-01 --to=2027-04-01 --format=csv'],
  run: async (flags, [schedule], context) => {
    const query = new URLSearchParams({
      ...parseTimeRange(flags, Date.now()),
      ...(schedule !== undefined && { schedule }),
      workingHours: flags['working-hours'],
    });
    const path = `/api/ext/v1/on-call-report?${query.toString()}`;
    const report = await withClient(flags, context, async (client) =>
      expectObject<OnCallReport>(await client.request('GET', path), 'rows'),
    );
    const { io } = context;
    io.err(`From ${localTime(report.from)} to ${localTime(report.to)}.\n`);
    io.out(await { text: toTable, json: jsonLine, csv: reportCsv }[flags.format](report));
    if (report.unknownUntil !== undefined)
      io.err(
        `Warning: the time before ${localTime(report.unknownUntil)} has no record, and is not counted.\n`,
      );
    if (report.rows.some(({ computedMs }) => computedMs > 0))
      io.err(
        'Warning: some hours were computed afterwards, because Tocsin was not recording. Their pages are not counted.\n',
      );
    return 0;
  },
});

async function toTable({ rows }: OnCallReport): Promise<string> {
  const { default: stringWidth } = await import('string-width');
  const hours = (ms: number): string => String(toHours(ms));
  const split = ({ workingMs, nightMs, weekendMs }: OnCallReportRow['onCall']): string =>
    [workingMs, nightMs, weekendMs].map(hours).join(' / ');
  return formatTable<OnCallReportRow>(
    {
      Person: ({ person }) => printable(person),
      Schedule: ({ schedule }) => printable(schedule) || '-',
      Hours: ({ onCall }) => hours(onCall.workingMs + onCall.nightMs + onCall.weekendMs),
      'Working / night / weekend': ({ onCall }) => split(onCall),
      'As backup': ({ backup }) => split(backup),
      Computed: ({ computedMs }) => hours(computedMs),
      Pages: ({ pages }) => String(pages),
    },
    rows,
    stringWidth,
  );
}
