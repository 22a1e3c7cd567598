// A week of alerts on three replicas, and the review that the receivers' own records imply.
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import type { ReviewResponse, ReviewRow } from '../../contract/review.ts';
import { acknowledgementState } from '../../on-call/responding/acknowledger.ts';
import { parseWorkingHours } from '../../contract/review-options.ts';
import type { ReviewQuery } from '../../explain/review/review.service.ts';
import type { HistoryEvent } from '../../history/history-event.ts';
import type { HistoryStore } from '../../history/history-store.ts';
import { History } from '../../history/history.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import type { Notification, Notifier, SendResult } from '../../notify/notifier.ts';
import { type ClusterReplica, TestCluster } from './test-cluster.ts';

/** Three incidents a day. The clocks skip the quiet hours, in which the replicas would only gossip. */
const INCIDENTS = 21;
const INCIDENT_MS = 5 * MINUTE_MS;
/** Causes digests. No request coincides with the timeout of a flush, which would make its outcome unknown. */
const CHAT_INTERVAL_MS = 37_000;
const TIME_ZONE = 'Asia/Kolkata';
const WEB_ALERTS = ['Errors', 'Latency', 'Restarts', 'Saturation', 'Timeouts', 'Throttling'];

export const FILES = {
  main: `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 5s
  group_interval: 1m
  repeat_interval: 2m
  routes: [{ matchers: [team=db], receiver: pager, group_by: [team] }]
receivers:
  - { name: chat, webhook_configs: [{ url: 'http://chat/' }] }
  - { name: pager, webhook_configs: [{ url: 'http://pager/' }, { url: 'http://sms/' }] }
  - { name: lead, webhook_configs: [{ url: 'http://lead/' }] }`,
  extensions: `
receivers:
  - { name: pager, follow_ups: [{ unless: acknowledged, after: 90s, receiver: lead }] }`,
};

type AlertLabels = Readonly<Record<'alertname' | 'team' | 'instance', string>>;

interface Message {
  readonly replica: string;
  readonly receiver: string;
  readonly atMs: number;
  readonly outcome: 'sent' | 'failed' | 'unknown';
  readonly isDigest: boolean;
  readonly firing: readonly Readonly<Record<string, string>>[];
}

interface Firing {
  readonly labels: AlertLabels;
  readonly startsMs: number;
  readonly acknowledgedAfterMs: number | undefined;
}

export class SimulatedWeek {
  readonly cluster = new TestCluster('gossip', FILES);
  readonly replicas: ClusterReplica[] = [];
  readonly messages: Message[] = [];
  /** Every write to a history, in order. */
  readonly writes: { readonly replica: string; readonly events: readonly HistoryEvent[] }[] = [];
  readonly #firings: Firing[] = [];
  #pagerOutcome: Message['outcome'] = 'sent';
  #fromMs = 0;

  static async run(): Promise<SimulatedWeek> {
    const week = new SimulatedWeek();
    for (const name of ['a', 'b', 'c']) await week.#start(name);
    await week.cluster.advance(MINUTE_MS);
    week.#fromMs = week.cluster.nowMs;
    for (let i = 0; i < INCIDENTS; i++) {
      await week.#incident(i);
      week.cluster.skip(8 * HOUR_MS - INCIDENT_MS);
    }
    return week;
  }

  query(over: Partial<ReviewQuery> = {}): ReviewQuery {
    const workingHours = parseWorkingHours('mon-fri 09:00-18:00');
    if (workingHours === undefined) throw new Error('invalid working hours');
    const span = { fromMs: this.#fromMs, toMs: this.cluster.nowMs };
    const filter = { conditions: [], receiver: null, countBy: ['alertname'] };
    return {
      ...span,
      ...filter,
      timeZone: TIME_ZONE,
      workingHours,
      sort: 'firings',
      limit: 99,
      ...over,
    };
  }

  /** The whole week, a team, a receiver and two days. */
  get queries(): readonly ReviewQuery[] {
    return [
      this.query(),
      this.query({
        conditions: [{ name: 'team', operator: '=', value: 'db' }],
        countBy: ['alertname', 'instance'],
      }),
      this.query({ receiver: 'chat', countBy: ['team'] }),
      this.query({
        fromMs: this.#fromMs + 48 * HOUR_MS + MINUTE_MS,
        toMs: this.#fromMs + 96 * HOUR_MS + MINUTE_MS / 2,
      }),
    ];
  }

  /** The counts for the labels of each row of `review`, and for the total, without using the history. */
  expected(query: ReviewQuery, { days }: ReviewResponse): Record<string, unknown> {
    const wanted = Object.fromEntries(query.conditions.map(({ name, value }) => [name, value]));
    const rows = this.#firings
      .filter(({ labels }) => hasLabels(labels, wanted))
      .map(({ labels }) => query.countBy.map((name) => [name, labels[name as 'team']] as const));
    const entries = [[], ...rows].map(Object.fromEntries).map((labels: Record<string, string>) => {
      const counts = this.#counts({ ...wanted, ...labels }, query, days);
      return [JSON.stringify(labels), { labels, ...counts }] as const;
    });
    return Object.fromEntries(entries.filter(([, row]) => row.firings + row.notifications > 0));
  }

  #counts(
    wanted: Record<string, string>,
    query: ReviewQuery,
    days: readonly string[],
  ): Omit<ReviewRow, 'labels'> {
    const isInSpan = (atMs: number): boolean => atMs >= query.fromMs && atMs <= query.toMs;
    const messages = this.messages
      .filter(({ receiver, atMs }) => isInSpan(atMs) && (query.receiver ?? receiver) === receiver)
      .filter(({ firing }) => firing.some((labels) => hasLabels(labels, wanted)));
    const notified = new Set(
      messages
        .filter(({ outcome }) => query.receiver !== null && outcome !== 'failed')
        .flatMap(({ firing, atMs }) =>
          firing.map((labels) =>
            this.#firings.findLast(
              (each) => each.startsMs <= atMs && hasLabels(labels, { ...each.labels }),
            ),
          ),
        ),
    );
    const firings = this.#firings
      .filter(({ labels, startsMs }) => hasLabels(labels, wanted) && isInSpan(startsMs))
      .filter((each) => query.receiver === null || notified.has(each));
    const sent = messages.filter(({ outcome }) => outcome === 'sent');
    const delays = firings.flatMap((each) => each.acknowledgedAfterMs ?? []).sort((a, b) => a - b);
    const middle = delays.slice((delays.length - 1) >> 1, (delays.length >> 1) + 1);
    const perDay = (times: readonly number[]): number[] =>
      days.map((day) => times.filter((ms) => localDate(ms).toISOString().startsWith(day)).length);
    return {
      firings: firings.length,
      notifications: sent.length,
      escalations: sent.filter(({ receiver }) => receiver === 'lead').length,
      offHours: sent.filter(({ atMs }) => isOffHours(localDate(atMs))).length,
      unconfirmed: messages.filter(({ outcome }) => outcome === 'unknown').length,
      acknowledged: delays.length,
      ...(delays.length > 0 && {
        medianTimeToAcknowledgeMs: middle.reduce((sum, ms) => sum + ms) / middle.length,
      }),
      dailyFirings: perDay(firings.map(({ startsMs }) => startsMs)),
      dailyNotifications: perDay(sent.map(({ atMs }) => atMs)),
    };
  }

  async #start(replica: string): Promise<void> {
    const { cluster } = this;
    const store = memoryHistory({ now: () => cluster.nowMs, monotonic: () => 0 });
    const append = store.append.bind(store);
    const history: HistoryStore = Object.assign(store, {
      append: (parts: Iterable<readonly HistoryEvent[]>) => {
        const events = [...parts].flat();
        this.writes.push({ replica, events });
        return append([events]);
      },
    });
    const notifier: Notifier = {
      notify: (notification) => Promise.resolve(this.#receive(replica, notification)),
      destinationOf: ({ receiver }) =>
        receiver === 'chat'
          ? { key: receiver, readBy: 'people', rateLimit: { burst: 1, everyMs: CHAT_INTERVAL_MS } }
          : { key: receiver, readBy: 'machines' },
    };
    this.replicas.push(await cluster.start(replica, { history, notifier }));
  }

  #receive(replica: string, { receiver, alerts, digest }: Notification): SendResult {
    const outcome = receiver === 'pager' ? this.#pagerOutcome : 'sent';
    const firing = alerts
      .filter(({ status }) => status === 'firing')
      .map(({ alert }) => alert.labels.toRecord());
    const atMs = this.cluster.nowMs;
    this.messages.push({
      replica,
      receiver,
      atMs,
      outcome,
      isDigest: digest !== undefined,
      firing,
    });
    if (outcome === 'sent') return { kind: 'sent' };
    const failure = { kind: 'failed', retry: true, reason: 'other', message: outcome } as const;
    return outcome === 'unknown' ? { ...failure, isOutcomeUnknown: true } : failure;
  }

  async #incident(i: number): Promise<void> {
    const { cluster } = this;
    const startsMs = cluster.nowMs;
    const database = [
      { alertname: 'DiskFull', team: 'db', instance: `db-${i % 2}` },
      ...(i % 3 === 0 ? [{ alertname: 'ReplicaLag', team: 'db', instance: 'db-2' }] : []),
    ];
    const web = WEB_ALERTS.slice(0, i % 7).map((alertname) => ({
      alertname,
      team: 'web',
      instance: 'web',
    }));
    const post = (endsAtMs: number): void => {
      for (const replica of this.replicas)
        for (const labels of [...database, ...web])
          replica.post({ labels, startsAtMs: startsMs, endsAtMs });
    };
    this.#pagerOutcome = (['sent', 'failed', 'sent', 'unknown', 'sent'] as const)[i % 5] ?? 'sent';
    post(startsMs + HOUR_MS);
    const delayMs = 20_000 + 6000 * i;
    await cluster.advance(delayMs);
    this.#pagerOutcome = 'sent';
    const isAcknowledged = i % 4 !== 0;
    if (isAcknowledged) await this.#acknowledge(i % this.replicas.length);
    for (const labels of [...database, ...web]) {
      const acknowledgedAfterMs = isAcknowledged && labels.team === 'db' ? delayMs : undefined;
      this.#firings.push({ labels, startsMs, acknowledgedAfterMs });
    }
    await cluster.advance(startsMs + 200_000 - cluster.nowMs);
    post(cluster.nowMs);
    await cluster.advance(startsMs + INCIDENT_MS - cluster.nowMs);
  }

  /** Acknowledges the database alerts, as the API does. */
  async #acknowledge(index: number): Promise<void> {
    const replica = this.replicas[index];
    if (replica === undefined) return;
    const { app } = replica.parts;
    const { clock } = this.cluster.network;
    const atMs = this.cluster.nowMs;
    const alerts = replica.firing.filter(({ labels }) => labels.get('team') === 'db');
    const request = { alerts, by: 'ann', via: 'api', comment: '', forMs: HOUR_MS } as const;
    const made = await clock.complete(app.get(Acknowledgements).add(request, atMs));
    if (made === undefined) throw new Error('no alert to acknowledge');
    const detail = JSON.stringify({ after: acknowledgementState(made) });
    const entry = { atMs, by: 'ann', action: 'alerts acknowledged', target: made.id, detail };
    await clock.complete(app.get(History).audited({ kind: 'audit', ...entry }));
  }
}

/** The total and the rows of a review, in the form of `SimulatedWeek.expected`. */
export function rowsByLabels({ total, rows }: ReviewResponse): Record<string, unknown> {
  return Object.fromEntries([total, ...rows].map((row) => [JSON.stringify(row.labels), row]));
}

function hasLabels(labels: Record<string, string>, wanted: Record<string, string>): boolean {
  return Object.entries(wanted).every(([name, value]) => labels[name] === value);
}

/** Its UTC fields are the time in `TIME_ZONE`. */
function localDate(atMs: number): Date {
  return new Date(atMs + 5.5 * HOUR_MS);
}

function isOffHours(date: Date): boolean {
  return date.getUTCDay() % 6 === 0 || date.getUTCHours() < 9 || date.getUTCHours() >= 18;
}
