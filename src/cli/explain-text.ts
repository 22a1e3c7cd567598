import type { AlertView } from '../api/contract/alert-view.ts';
import type { MuteView } from '../api/contract/common.ts';
import type { ExplainAnswer, ExplainedRoute, RouteStep, Verdict } from '../api/contract/explain.ts';
import type { FollowUpView, IntegrationStatus } from '../api/contract/groups.ts';
import type {
  FlushMute,
  FlushView,
  IntegrationOutcome,
  NotifyReason,
} from '../api/contract/history.ts';
import { formatGoDuration } from '../base/duration.ts';
import { printable } from './ask-server.ts';

const VERDICTS: Readonly<Record<Verdict, string>> = {
  inhibited: 'not notified: inhibited by another alert',
  muted: 'not notified: muted by the time intervals of the route',
  silenced: 'not notified: silenced',
  'no receiver': 'nobody is notified: the receiver has no integrations',
  'not firing': 'nothing to notify about: no such alert fires',
  waiting: 'notified with the next flush of its group',
  told: 'notified; the next flush has nothing new to send',
};

const OUTCOMES: Readonly<Record<IntegrationOutcome['kind'], string>> = {
  sent: 'sent',
  failed: 'failed',
  skipped: 'skipped',
  'settled elsewhere': 'sent by peer',
  unwanted: 'not sent, as send_resolved is off',
};

const HELD = 'waiting, as a peer notified about more firing alerts';
const NEXT: Readonly<Partial<Record<NotifyReason, string>>> = {
  none: 'nothing to send',
  held: HELD,
};

/** Where no alert has exactly the labels asked for: those that have them among others, one in a line. */
export function othersText({ candidates, past = [] }: ExplainAnswer): string {
  const { alerts = 0, page = [] } = candidates ?? {};
  const lines = [
    ...page.map((alert) => otherLine(alert, 'fires')),
    ...past.map((alert) => otherLine(alert, `${alert.startsAt} to ${alert.endsAt ?? ''}`)),
  ];
  if (lines.length === 0) return '';
  const more = alerts > page.length ? `  and ${alerts - page.length} more\n` : '';
  return `With these labels among others; ask for one of them:\n${lines.join('')}${more}`;
}

function otherLine({ fingerprint, labels }: AlertView, when: string): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return `  --fingerprint=${fingerprint}  ${when}  ${printable(pairs.join(' '))}\n`;
}

/** The path through the routes, one in a line, indented by depth. */
export function routeSteps(steps: readonly RouteStep[]): string {
  return steps.map(stepLine).join('');
}

function stepLine({ depth, receiver, matchers, result, because }: RouteStep): string {
  const refused = matchers.find(({ matched }) => !matched);
  const asked = matchers.length === 0 ? 'everything' : matchers.map(({ text }) => text).join(', ');
  const why = {
    refused: `no: ${refused?.name ?? ''} is ${JSON.stringify(refused?.labelValue ?? '')}`,
    'passed on': 'yes, and so does a route below',
    taken: 'yes, taken',
  }[result];
  const on = because === 'continue' ? ' (continue: the next is asked too)' : '';
  return `${'  '.repeat(depth)}- ${printable(receiver)}: ${printable(asked)}: ${printable(why)}${on}\n`;
}

/** A route that takes the alert, its group and what happens next. */
export function explainedRoute(route: ExplainedRoute): string {
  const { receiver, verdict, groupKey, muted, group, flushes } = route;
  return [
    `Receiver ${printable(receiver)}: ${VERDICTS[verdict]}`,
    `  group: ${printable(groupKey)}`,
    `  group_wait ${time(route.groupWaitMs)}, group_interval ${time(route.groupIntervalMs)}, repeat_interval ${time(route.repeatIntervalMs)}`,
    ...(muted === undefined ? [] : [`  muted now by ${mute(muted)}`]),
    ...(group === undefined
      ? ['  no such group yet']
      : [
          `  next flush: ${group.nextFlushAt}`,
          ...group.integrations.map((each) => `  ${integration(each)}`),
          ...(group.followUpOf === undefined
            ? []
            : [`  notified after ${printable(group.followUpOf)}`]),
          ...(group.followUps ?? []).map((each) => `  ${followUp(each)}`),
        ]),
    ...(flushes.length === 0 ? [] : ['  last flushes:', ...flushes.map(flush)]),
    '',
  ].join('\n');
}

function mute({ by, ids, count }: MuteView): string {
  const more = count > ids.length ? ` and ${count - ids.length} more` : '';
  return `${by.replaceAll('_', ' ')} ${printable(ids.join(', '))}${more}`;
}

function integration({
  integration: kind,
  index,
  lastTold,
  failing,
  next,
  nextRepeatAt,
  acknowledged,
}: IntegrationStatus): string {
  const last = lastTold === undefined ? 'never notified' : `last notification ${lastTold.at}`;
  const fails =
    failing === undefined
      ? ''
      : `; failing since ${failing.since}, ${failing.attempts} attempts: ${printable(failing.message)}`;
  const why = acknowledged === true ? ', as all that fires is acknowledged' : '';
  const then = next === undefined ? '' : `; next flush: ${NEXT[next] ?? next}${why}`;
  const repeat = nextRepeatAt === undefined ? '' : `; repeated at ${nextRepeatAt}`;
  return `${kind}[${index}]: ${last}${fails}${then}${repeat}`;
}

function followUp({ receiver, unless, dueAt, alerts }: FollowUpView): string {
  const what = alerts === 1 ? '1 alert' : `${alerts} alerts`;
  return `${printable(receiver)} is notified of ${what} at ${dueAt} unless ${unless}`;
}

function flush({ at, repeats, repeatedAt, muted, integrations }: FlushView): string {
  const again =
    repeats === undefined ? '' : ` (and ${repeats} times alike, until ${repeatedAt ?? ''})`;
  const what = [...muted.map(muteText), ...integrations.map(outcomeText)];
  return `    ${at}${again}: ${printable(what.length === 0 ? 'nothing to send' : what.join('; '))}`;
}

/** How many alerts were muted, and by what. */
export function muteText({ by, ids, alerts, names = [] }: FlushMute): string {
  const what = ids.map((id, i) => (names[i] ? `${id} (${names[i]})` : id));
  return `${alerts} muted by ${by.replaceAll('_', ' ')} ${what.join(', ')}`;
}

/** What became of a flush at an integration. */
export function outcomeText({
  integration: kind,
  index,
  kind: what,
  reason,
  message,
  acknowledged,
}: IntegrationOutcome): string {
  const known = acknowledged === true ? 'acknowledged' : reason;
  const why = known === 'none' ? '' : ` (${known === 'held' ? HELD : known})`;
  return `${kind}[${index}] ${OUTCOMES[what]}${why}${message === undefined ? '' : `: ${message}`}`;
}

function time(ms: number): string {
  return formatGoDuration(ms);
}
