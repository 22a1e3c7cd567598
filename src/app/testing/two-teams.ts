// Two teams that reassign alerts to each other, on replicas with virtual time.
import type { Caller } from '../../api/access/caller.ts';
import { AnswersService } from '../../api/ack/answers.service.ts';
import { PressHandler } from '../../on-call/responding/buttons/press-handler.ts';
import { AcknowledgementsController } from '../../api/ext/acknowledgements/acknowledgements.controller.ts';
import { alertListQuery } from '../../api/ext/alerts/alert-list-query.ts';
import { AlertsService } from '../../api/ext/alerts/alerts.service.ts';
import { EscalationsController } from '../../api/ext/incident-actions/escalations.controller.ts';
import { parseQueryString } from '../../api/http/query-string.ts';
import { DAY_MS, MINUTE_MS } from '../../base/duration.ts';
import { Secret } from '../../base/secret.ts';
import { stub } from '../../base/testing/stub.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import type { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import type { AcknowledgementView, AcknowledgeRequest } from '../../contract/acknowledgements.ts';
import type { AlertsResponse } from '../../contract/alerts.ts';
import type { EscalationPreview } from '../../contract/incident-actions.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import type { Notification, Notifier } from '../../notify/notifier.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { AnswerLinks } from '../../on-call/acknowledgements/answer-links.ts';
import { AckLinks } from '../../on-call/acknowledgements/links.ts';
import { isAnnouncement } from '../../receivers/announcement.ts';
import type { OutgoingCall } from '../../receivers/calls/call-links.ts';
import { announcementTexts } from '../../receivers/texts/announcement-texts.ts';
import type { Application } from '../lifecycle.ts';
import { LinkBrowser } from './link-browser.ts';
import { type ClusterReplica, TestCluster } from './test-cluster.ts';

const chat = (name: string): string =>
  `{ name: ${name}, slack_configs: [{ api_url: 'http://slack.test/${name}' }] }`;

const MAIN = `
route:
  receiver: other-chat
  group_by: [alertname]
  group_wait: 1s
  group_interval: 1m
  routes:
    - { receiver: platform-chat, matchers: [team=platform], continue: true }
    - { receiver: platform, matchers: [team=platform] }
    - { receiver: db-chat, matchers: [team=db], routes: [{ receiver: db, matchers: [severity=critical] }] }
receivers: [${['platform', 'db', 'platform-chat', 'db-chat', 'other-chat'].map(chat).join(', ')}]`;

/** platform pages alice, and bob after 30 minutes. db pages dan, and dora after 5. Shifts last a week from `start`. */
const extensionsOf = (start: string, db: readonly string[]): string => `
acknowledge: { link_key_file: link.key, announce_to: [db, platform-chat, db-chat, other-chat] }
people: [{ name: alice }, { name: bob }, { name: dan }, { name: dora }]
contact_methods: [{ name: push, webhook_configs: [{ url: 'http://push.test/' }] }]
schedules:
  - { name: platform, location: UTC, rotations: [{ start: '${start}', every: 1w, members: [alice, bob] }] }
  - { name: db, location: UTC, rotations: [{ start: '${start}', every: 1w, members: [${db.join(', ')}] }] }
receivers:
  - { name: platform, escalation: { schedule: platform, steps: [{ by: push }, { after: 30m, by: push, to: backup }] } }
  - { name: db, escalation: { schedule: db, steps: [{ by: push }, { after: 5m, by: push, to: backup }] } }`;

export const ANONYMOUS = stub<Caller>({
  identity: undefined,
  permissions: undefined,
  address: undefined,
  author: (name) => name,
  requiredAuthor: (name = '') => name,
  checkAlerts: () => undefined,
});

interface Options {
  readonly replicas?: readonly string[];
  readonly transport?: (typeof TRANSPORTS)[number];
  /** When bob and dora come on call, rounded down to a minute. */
  readonly handoverInMs?: number;
  /** The rotation of db. Defaults to dan and dora. */
  readonly db?: readonly string[];
}

export class TwoTeams {
  readonly cluster: TestCluster;
  readonly replicas: ClusterReplica[] = [];
  /** Such as `db-chat: [REASSIGNED] Mix to db`, followed by the lines of the message. */
  readonly announcements: string[] = [];
  readonly #pages: Notification[] = [];
  #seen = 0;

  private constructor(cluster: TestCluster) {
    this.cluster = cluster;
  }

  /** Fires `Mix` on h1, and returns once it has paged alice. */
  static async start(options: Options = {}): Promise<TwoTeams> {
    const { replicas = ['a'], transport = 'gossip', handoverInMs = DAY_MS } = options;
    const teams = new TwoTeams(new TestCluster(transport));
    const { cluster } = teams;
    const start = new Date(cluster.nowMs + handoverInMs - 7 * DAY_MS).toISOString().slice(0, 16);
    const files = { main: MAIN, extensions: extensionsOf(start, options.db ?? ['dan', 'dora']) };
    for (const name of replicas) {
      const history = memoryHistory(cluster.network.clock);
      const notifierOf = (receiver: string): Notifier => teams.#notifier(receiver);
      const replica = await cluster.start(name, { files, history, notifierOf });
      replica.parts.app.get(AckLinks).replace([new Secret('key')]);
      teams.replicas.push(replica);
    }
    await cluster.advance(MINUTE_MS);
    await teams.fire('h1');
    return teams;
  }

  /** The last replica, which takes the requests. */
  get app(): Application {
    return this.replica(this.replicas.length - 1).parts.app;
  }

  /** Such as `h1 by alice`, on the first replica. */
  get acknowledged(): readonly string[] {
    const { firing, parts } = this.replica(0);
    return firing.flatMap((alert) => {
      const by = parts.app.get(Acknowledgements).of(alert, this.cluster.nowMs)?.by;
      return by === undefined ? [] : `${alert.labels.get('instance')} by ${by}`;
    });
  }

  replica(index: number): ClusterReplica {
    return this.replicas[index % this.replicas.length] as ClusterReplica;
  }

  /** Also lets the change reach the other replicas. */
  async settle<T>(work: Promise<T>): Promise<T> {
    const settled = Promise.allSettled([work]);
    await this.cluster.advance(3000);
    await settled;
    return work;
  }

  /** Returns after the group's next flush, and forgets the pages until then. */
  async fire(instance: string): Promise<void> {
    const { nowMs } = this.cluster;
    const labels = { alertname: 'Mix', team: 'platform', instance };
    for (const replica of this.replicas)
      replica.post({ labels, annotations: {}, startsAtMs: nowMs, endsAtMs: nowMs + DAY_MS });
    await this.pagedWithin(1.1);
  }

  /** Advances the time, and returns who was paged since the previous call. */
  async pagedWithin(minutes: number): Promise<readonly string[]> {
    await this.cluster.advance(minutes * MINUTE_MS);
    const latest = this.#pages.slice(this.#seen);
    this.#seen = this.#pages.length;
    return latest.flatMap(({ person }) => person ?? []);
  }

  /** Without `instances`, returns the fingerprints of all alerts. */
  fingerprints(...instances: readonly string[]): string[] {
    return this.replica(0)
      .firing.filter(
        ({ labels }) => instances.length === 0 || instances.includes(labels.get('instance')),
      )
      .map(({ labels }) => labels.fingerprint);
  }

  /** Confirms the preview as the web UI does. Without `to`, escalates. */
  async reassign(
    by: string,
    to?: string,
    alerts = this.fingerprints(),
  ): Promise<EscalationPreview> {
    const controller = this.app.get(EscalationsController);
    const preview = await this.settle(controller.preview({ alerts, by, to }, ANONYMOUS));
    const note = to === undefined ? undefined : `${by} says so`;
    const body = { alerts: [...preview.alerts], preview: preview.id, by, to, note };
    await this.settle(controller.escalate(body, ANONYMOUS));
    return preview;
  }

  acknowledge(by: string, fields: AcknowledgeRequest = {}): Promise<AcknowledgementView> {
    const body = { alerts: this.fingerprints(), by, ...fields };
    return this.settle(this.app.get(AcknowledgementsController).create(body, ANONYMOUS));
  }

  /** One row, whatever the filter selects. */
  async list(query = ''): Promise<AlertsResponse> {
    const service = this.app.get(AlertsService);
    const params = alertListQuery.parse(parseQueryString(`group_by=&${query}`));
    const list = await this.settle(service.cachedList(params));
    const page = service.groupsPage(list, { limit: 1, offset: 0 }, 10);
    return this.settle(this.app.get(TimeSlices).run(page));
  }

  /** Opens the link of the person's last page. */
  async openLink(person: string, name = person): Promise<LinkBrowser> {
    const browser = new LinkBrowser(this, this.lastPage(person).groupKeys[0] ?? '', name);
    await browser.load();
    return browser;
  }

  /** Presses 1 in a call about a page, by default the person's last, and returns the reply. */
  async pressKey(person: string, page = this.lastPage(person)): Promise<string> {
    const token = this.app.get(AnswerLinks).urlOf(page)?.split('/').at(-1) ?? '';
    const press = { token, query: {}, body: 'Digits=1' };
    return (await this.settle(this.app.get(AnswersService).reply(press, ANONYMOUS))).body;
  }

  /** Presses the button of a page, by default the person's last, and returns the reply. */
  async pressButton(person: string, page = this.lastPage(person)): Promise<string> {
    const token = this.app.get(AnswerLinks).buttonTokenOf('telegram', page) ?? '';
    let text = '';
    const reply = async (sent: { readonly text: string }): Promise<undefined> =>
      void (text = sent.text);
    const { signal } = new AbortController();
    await this.settle(
      this.app
        .get(PressHandler)
        .handle('telegram', { token, user: { name: person, id: '1' }, reply }, signal),
    );
    return text;
  }

  lastPage(recipient: string): OutgoingCall {
    const page = this.#pages.findLast(({ person }) => person === recipient);
    if (page === undefined) throw new Error(`${recipient} has not been paged`);
    const alerts = page.alerts.map(({ alert }) => alert);
    return { recipient, alerts, groupKeys: [page.groupKey], nowMs: page.nowMs };
  }

  #notifier(receiver: string): Notifier {
    return {
      notify: async (notification) => {
        if (isAnnouncement(notification)) {
          const texts = announcementTexts(notification, { required: (each) => each }, '');
          this.announcements.push(`${receiver}: ${texts.message('')}`);
        } else this.#pages.push(notification);
        return { kind: 'sent' };
      },
    };
  }
}
