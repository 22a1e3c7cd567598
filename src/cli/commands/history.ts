import type {
  FlushAlert,
  FlushView,
  HistoryResponse,
  PastAlert,
  PastAlertsResponse,
} from '../../contract/history.ts';
import { DEFAULT_WORKING_HOURS, REVIEW_SORTS } from '../../contract/review-options.ts';
import type { Labels } from '../../contract/common.ts';
import type { RoutesResponse } from '../../contract/routes.ts';
import { integrationName } from '../../contract/recipient-names.ts';
import { expandMatcherArgs } from '../matcher-args.ts';
import { type ApiClient, CLIENT_FLAGS, withClient } from '../api-client.ts';
import { defineCommand, UsageError } from '../command.ts';
import { type CsvRow, csvTime } from '../../base/encoding/csv.ts';
import type { CliIo } from '../io.ts';
import { LISTING_FLAGS, type ListResource, parseListRequest, printList } from '../listing.ts';
import { didYouMean } from '../suggestion.ts';
import { labelPairs, printable } from '../text.ts';
import { localTime, localTimeZone } from '../times.ts';
import { formatFlushMute, formatOutcome } from './explain-text.ts';
import { printCounts } from './history-counts.ts';

const OUTCOMES = ['sent', 'failed', 'muted'] as const;

/** `tocsin history`. */
export const history = defineCommand({
  summary: 'Show notification or alert history, newest first.',
  description: 'Lists the notifications that were sent, failed or were muted, with their alerts.',
  args: [
    {
      syntax: '[matcher...]',
      description: 'Label matchers (=, !=, =~, !~). The first may be an alert name.',
    },
  ],
  flags: {
    alerts: { description: 'List when alerts fired instead of notifications.' },
    receiver: { valueName: 'name', description: 'Filter by receiver.' },
    person: { valueName: 'name', description: 'Filter by the person who was notified.' },
    outcome: {
      valueName: 'outcome',
      description: 'Filter by outcome.',
      choices: OUTCOMES,
      repeatable: true,
    },
    'count-by': {
      valueName: 'label',
      description:
        'Count firings and notifications by these comma-separated labels, by default for the last 7 days.',
      repeatable: true,
    },
    sort: {
      valueName: 'column',
      description: 'With --count-by, the column to rank by. Defaults to notifications.',
      choices: REVIEW_SORTS,
    },
    'working-hours': {
      valueName: 'range',
      description: `With --count-by, the working hours. Defaults to "${DEFAULT_WORKING_HOURS}".`,
    },
    'time-zone': {
      valueName: 'name',
      description:
        'With --count-by, the time zone of the working hours. Defaults to the local one.',
    },
    ...LISTING_FLAGS,
    ...CLIENT_FLAGS,
  },
  examples: [
    'tocsin history --from=12h --outcome=failed',
    'tocsin history --from=12h --person=alice',
    'tocsin history --alerts DiskFull team=db',
    'tocsin history --count-by=alertname --from=7d --format=csv team=db',
  ],
  run: async (flags, args, context) => {
    const { alerts, receiver, person, outcome } = flags;
    const { io } = context;
    if (alerts && (receiver !== undefined || outcome.length > 0))
      throw new UsageError('--receiver and --outcome cannot be used with --alerts');
    if (alerts && person !== undefined)
      throw new UsageError('--person cannot be used with --alerts');
    const { sort, 'working-hours': workingHours, 'time-zone': zone } = flags;
    const countBy = flags['count-by']
      .flatMap((names) => names.split(','))
      .map((name) => name.trim());
    const isCounting = countBy.length > 0;
    if (isCounting && (alerts || outcome.length > 0))
      throw new UsageError('--alerts and --outcome cannot be used with --count-by');
    if (!isCounting && (sort ?? workingHours ?? zone) !== undefined)
      throw new UsageError('--sort, --working-hours and --time-zone require --count-by');
    const filter = expandMatcherArgs(args);
    const invalid = filter.find((matcher) => !/[=~]/.test(matcher));
    if (invalid !== undefined)
      throw new UsageError(`invalid matcher "${invalid}": expected LABEL=VALUE`);
    const request = parseListRequest(flags, {
      filter,
      receiver,
      person,
      // Without an outcome, the API also lists the flushes that had nothing to send.
      outcome: alerts || isCounting || outcome.length > 0 ? outcome : OUTCOMES,
      ...(isCounting && { countBy, sort, workingHours, timeZone: zone ?? localTimeZone() }),
    });
    await withClient(flags, context, async (client) => {
      let count: number;
      if (isCounting) count = await printCounts(request, client, io);
      else if (alerts) count = await printList(ALERTS, request, client, io);
      else count = await printList(FLUSHES, request, client, io);
      if (count === 0 && receiver !== undefined)
        warnIfUnknown('receiver', receiver, await receiverNames(client), io);
      if (count === 0 && person !== undefined)
        warnIfUnknown('person', person, await personNames(client), io);
    });
    return 0;
  },
});

/** The listing has succeeded, so a failed lookup only costs the hint. */
async function receiverNames(client: ApiClient): Promise<readonly string[] | undefined> {
  const receivers = await client.request('GET', '/api/v2/receivers').catch(() => undefined);
  if (!Array.isArray(receivers)) return undefined;
  return receivers.map((receiver: { readonly name: string }) => receiver.name);
}

async function personNames(client: ApiClient): Promise<readonly string[] | undefined> {
  const routes = await client.request('GET', '/api/ext/v1/routes').catch(() => undefined);
  return (routes as RoutesResponse | undefined)?.people;
}

/** Not an error: history also covers receivers and people that have been removed from the configuration. */
function warnIfUnknown(
  noun: string,
  name: string,
  names: readonly string[] | undefined,
  io: CliIo,
): void {
  if (names === undefined || names.includes(name)) return;
  const warning = `${noun} "${name}" is not in the current configuration${didYouMean(name, names) ?? ''}`;
  io.err(`tocsin: warning: ${printable(warning)}\n`);
}

const FLUSHES: ListResource<FlushView, HistoryResponse> = {
  path: '/api/ext/v1/history',
  field: 'flushes',
  toPage: ({ flushes, next }) => ({ rows: flushes, next }),
  toText: formatFlush,
  csvColumns: [
    'time_utc',
    'receiver',
    'group',
    'outcome',
    'integration',
    'reason',
    'firing',
    'resolved',
    'alerts',
    'message',
    'ended_utc',
  ],
  toCsv: flushToCsv,
};

const ALERTS: ListResource<PastAlert, PastAlertsResponse> = {
  path: '/api/ext/v1/history/alerts',
  field: 'alerts',
  toPage: ({ alerts, next }) => ({ rows: alerts, next }),
  toText: ({ startsAt, endsAt, labels, annotations }) => {
    const until = endsAt === undefined ? 'firing' : `until ${localTime(endsAt)}`;
    return `${localTime(startsAt)}  ${until}  ${formatAlert(labels, annotations['summary'])}\n`;
  },
  csvColumns: ['starts_utc', 'ends_utc', 'alertname', 'labels', 'annotations', 'source'],
  toCsv: ({ startsAt, endsAt, labels, annotations, generatorURL = '' }) => {
    const cells = [
      labels['alertname'] ?? '',
      formatLabels(labels),
      formatLabels(annotations),
      generatorURL,
    ];
    return [[csvTime(startsAt), csvTime(endsAt), ...cells]];
  },
};

/** A summary line, a line of outcomes, then one line per alert. The time is the one that the history is ordered by. */
function formatFlush(flush: FlushView): string {
  const { at, endedAt, repeats, repeatedAt, receiver, groupLabels, muted, integrations } = flush;
  const [start, end] = [localTime(at), localTime(repeatedAt ?? endedAt)];
  const times = repeats === undefined ? 'started' : `${repeats + 1} times since`;
  const since = repeats === undefined && start === end ? '' : ` (${times} ${start})`;
  const outcomes = [
    ...muted.map(formatFlushMute),
    ...integrations.map((each) => formatOutcome(each, flush.escalation)),
  ].join('; ');
  return [
    `${end}${since}  ${printable(flush.via ?? receiver)}  ${printable(formatLabels(groupLabels))}: ${flush.firing} firing, ${flush.resolved} resolved`,
    `  ${printable(outcomes || 'no integrations to notify')}`,
    ...flush.alerts.map(formatAlertLine),
    ...(omittedAlerts(flush) > 0 ? [`    and ${omittedAlerts(flush)} more`] : []),
    '',
  ].join('\n');
}

function formatAlertLine({ status, labels, summary }: FlushAlert): string {
  return `    ${status} ${formatAlert(labels, summary)}`;
}

function formatAlert({ alertname = '', ...others }: Labels, summary: string | undefined): string {
  const suffix = summary === undefined ? '' : `: ${summary}`;
  return printable(`${alertname} ${formatLabels(others)}${suffix}`);
}

function omittedAlerts({ firing, resolved, alerts }: FlushView): number {
  return firing + resolved - alerts.length;
}

/** One row per mute reason and one per integration. */
function flushToCsv(flush: FlushView): readonly CsvRow[] {
  const { receiver, groupLabels, firing, resolved, alerts, muted, integrations } = flush;
  const start = [csvTime(flush.at), flush.via ?? receiver, formatLabels(groupLabels)];
  const end = csvTime(flush.repeatedAt ?? flush.endedAt);
  const shown = alerts.map(({ labels }) => formatLabels(labels)).join(' ');
  const alertList = omittedAlerts(flush) > 0 ? `${shown} and ${omittedAlerts(flush)} more` : shown;
  return [
    ...muted.map(({ by, ids, names = [], alerts: count }) => {
      const reason = `${by.replaceAll('_', ' ')} ${ids.join(' ')}`;
      const message = names.filter((name) => name !== '').join('; ');
      return [...start, 'muted', '', reason, count, 0, alertList, message, end];
    }),
    ...integrations.map(({ kind, reason, message, warning, ...target }) => {
      // Hand-written integrations keep the name that scripts know.
      const name =
        target.method === undefined
          ? `${target.integration}[${target.index}]`
          : integrationName(target);
      const outcome = [kind, name, reason === 'none' ? '' : reason];
      return [...start, ...outcome, firing, resolved, alertList, message ?? warning ?? '', end];
    }),
  ];
}

/** Alertmanager's notation for a label set. */
function formatLabels(labels: Labels): string {
  return `{${labelPairs(labels).join(', ')}}`;
}
