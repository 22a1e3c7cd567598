import type { ExplainRequest, ExplainResponse } from '../../contract/explain.ts';
import { withoutListedSources } from '../../contract/listed-sources.ts';
import { personDeliveries, personTimeline } from '../../contract/person-timeline.ts';
import { onCallNames } from '../../contract/recipient-names.ts';
import { messageOf } from '../../base/errors.ts';
import type { Config } from '../../config/config.ts';
import { parseLabelArguments } from '../../labels/label-argument.ts';
import { LabelSet } from '../../labels/label-set.ts';
import { RouteTree } from '../../routing/tree/route.ts';
import { traceRoutes } from '../../routing/tree/trace.ts';
import { expandMatcherArgs } from '../matcher-args.ts';
import { CLIENT_FLAGS, expectObject, withClient } from '../api-client.ts';
import { defineCommand, UsageError } from '../command.ts';
import { FORMAT_FLAG } from '../common-flags.ts';
import { loadRouteFiles, rejectExtensionsFlag, ROUTE_FILE_FLAGS } from '../route-files.ts';
import { jsonLine, printable } from '../text.ts';
import { warnOfMissingPeers } from '../unavailable-peers.ts';
import { localRfc3339 } from '../times.ts';
import {
  formatCandidates,
  formatLabels,
  formatHold,
  formatInhibition,
  formatReceivers,
  formatRoute,
  formatSteps,
} from './explain-text.ts';
import { formatTimeline } from './timeline-text.ts';

/** `tocsin explain`. */
export const explain = defineCommand({
  summary: 'Explain why an alert does or does not notify.',
  description:
    'Shows whether each receiver was notified, then the timeline of the alert, the matching routes, and the groups with their next flush. Labels that select a single alert explain that alert. JSON output is the response of GET /api/ext/v1/explain.',
  args: [
    {
      syntax: '[label...]',
      description: "The alert's labels, as LABEL=VALUE. The first may be an alert name.",
    },
  ],
  flags: {
    fingerprint: {
      valueName: 'fingerprint',
      description: 'Select a firing or resolved alert by fingerprint instead of by labels.',
    },
    person: {
      valueName: 'name',
      description:
        'Show only the notifications and pending escalations of this person, or who was on call instead.',
    },
    exact: {
      description: 'Explain exactly these labels, even if alerts with further labels exist.',
    },
    'config.file': {
      valueName: 'file',
      description:
        'Show the matching routes of this configuration file instead of querying a server.',
    },
    ...ROUTE_FILE_FLAGS,
    format: FORMAT_FLAG,
    ...CLIENT_FLAGS,
  },
  examples: ['tocsin explain DiskFull severity=warning team=db'],
  run: async (flags, args, context) => {
    const { 'config.file': file = '', fingerprint = '' } = flags;
    if ((args.length === 0) === (fingerprint === ''))
      throw new UsageError('specify either labels or --fingerprint');
    if (file !== '' && fingerprint !== '')
      throw new UsageError('--fingerprint cannot be used with --config.file');
    if (file !== '' && flags.person !== undefined)
      throw new UsageError('--person cannot be used with --config.file');
    const labels = parseLabels(args);
    const json = flags.format === 'json';
    if (file !== '') {
      const { config } = await loadRouteFiles(file, flags);
      context.io.out(explainRoutes(config, labels, json));
      return 0;
    }
    rejectExtensionsFlag(flags);
    const body = fingerprint === '' ? { labels } : { fingerprint };
    const isExact = flags.exact || json || fingerprint !== '';
    const response = await withClient(flags, context, async (client) => {
      const request = async (each: ExplainRequest): Promise<ExplainResponse> =>
        expectObject<ExplainResponse>(
          await client.request('POST', '/api/ext/v1/explain', each),
          'steps',
        );
      const first = await request(body);
      const [only, ...others] = isExact ? [] : meantAlerts(first);
      if (only === undefined || others.length > 0) return first;
      context.io.err(`Explaining the only matching alert: --fingerprint=${only}\n`);
      return request({ fingerprint: only });
    });
    const isAmbiguous = !isExact && meantAlerts(response).length > 1;
    const format = isAmbiguous ? formatChoice : formatExplanation;
    const shown = flags.person === undefined ? response : forPerson(response, flags.person);
    context.io.out(json ? jsonLine(shown) : format(shown, flags.person));
    warnOfMissingPeers([response, response.timeline ?? {}], context.io);
    return 0;
  },
});

/** A pending escalation is listed with the route that it starts from. */
function forPerson(response: ExplainResponse, person: string): ExplainResponse {
  const { timeline, forecast, routes } = response;
  return {
    ...response,
    ...(forecast && { forecast: personDeliveries(forecast, person) }),
    ...(timeline && { timeline: personTimeline(timeline, person) }),
    routes: routes.filter((route) =>
      [route, ...(route.group?.followUps ?? [])].some((each) => each.person === person),
    ),
  };
}

function explainRoutes(
  config: Config,
  labels: Readonly<Record<string, string>>,
  json: boolean,
): string {
  const { steps, routes } = traceRoutes(new RouteTree(config.route), LabelSet.of(labels));
  if (json) return jsonLine({ labels, steps, routes: routes.map(({ id }) => id) });
  const receivers = routes.map(({ options }) => options.receiver);
  return `${formatSteps(steps)}Receivers: ${receivers.join(', ')}\n`;
}

/** The fingerprints of the alerts that a partial label set may refer to. Empty if it is a known alert itself. */
function meantAlerts({ last, candidates, past = [] }: ExplainResponse): readonly string[] {
  return last === undefined ? (candidates?.page ?? past).map(({ fingerprint }) => fingerprint) : [];
}

/** The routes of a partial label set are not those of any of its alerts, so they are omitted. */
function formatChoice(explanation: ExplainResponse): string {
  return `${formatCandidates(explanation)}Use --exact to explain these labels without any others.\n`;
}

export function formatExplanation(response: ExplainResponse, person?: string): string {
  const explanation = withoutListedSources(response);
  const { routes, timeline, labels } = explanation;
  const summary = [
    `${formatState(explanation)}\n`,
    formatHold(explanation),
    formatReceivers(explanation),
    formatInhibition(explanation),
    person === undefined ? '' : formatUnpaged(explanation, person),
    formatAcknowledgement(explanation),
    formatCandidates(explanation),
  ];
  return [
    summary.join(''),
    ...(timeline === undefined ? [] : [formatTimeline(timeline)]),
    `Labels: ${formatLabels(labels)}\nRouting:\n${formatSteps(explanation.steps)}`,
    ...routes.map(formatRoute),
  ].join('\n');
}

/** Empty if the person has a verdict of their own. */
function formatUnpaged({ timeline }: ExplainResponse, person: string): string {
  if (timeline === undefined || timeline.receivers.length > 0) return '';
  const { onCall = [], gaps, unavailablePeers = [], departedPeers = [] } = timeline;
  const verdict = [gaps, unavailablePeers, departedPeers].some(({ length }) => length > 0)
    ? `No notification to ${person} is recorded, but the history is incomplete.`
    : `${person} was not notified.`;
  const members = onCallNames(onCall);
  const instead = members.length === 0 ? '' : ` On call at the time: ${members.join(', ')}.`;
  return `${printable(verdict + instead)}\n`;
}

function formatState({ fires, fingerprint, timeline, ...response }: ExplainResponse): string {
  if (response.recovered !== undefined)
    return `The alert has recovered, and resolves at ${localRfc3339(response.recovered.resolvesAt)} unless it fires again (fingerprint ${fingerprint}).`;
  if (fires) return `The alert is firing (fingerprint ${fingerprint}).`;
  const last = timeline?.endsAt === undefined ? response.last : timeline;
  if (last?.endsAt === undefined) return 'No firing alert has exactly these labels.';
  const period = `from ${localRfc3339(last.startsAt)} to ${localRfc3339(last.endsAt)}`;
  if (timeline?.expiry !== undefined)
    return `The alert is no longer reported: it fired ${period}, and no recovery was received (fingerprint ${fingerprint}).`;
  return `The alert is resolved: it fired ${period} (fingerprint ${fingerprint}).`;
}

function formatAcknowledgement({ acknowledged }: ExplainResponse): string {
  if (acknowledged === undefined) return '';
  const { by, until, included } = acknowledged;
  const end = until === undefined ? 'resolved' : localRfc3339(until);
  const what = included === true ? 'Included in the acknowledgement' : 'Acknowledged';
  return `${what} by ${printable(by)} until ${end}; repeat notifications are paused.\n`;
}

function parseLabels(args: readonly string[]): Record<string, string> {
  // These values are literal, so the expansion must not quote them.
  const pairs = expandMatcherArgs(args, ({ name, operator, value }) => {
    if (operator === '=') return `${name}=${value}`;
    throw new UsageError(`invalid label "${name}${operator}${value}": expected LABEL=VALUE`);
  });
  try {
    return parseLabelArguments(pairs);
  } catch (error) {
    throw new UsageError(`invalid label: ${messageOf(error)}`);
  }
}
