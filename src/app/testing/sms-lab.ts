import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { ConfigReloader } from '../../config/reloader.ts';
import { Router } from '../../generation/router.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import { NotificationLog } from '../../notify/log/notification-log.ts';
import { Silences } from '../../muting/silences/silences.ts';
import { type ClusterReplica, TestCluster } from './test-cluster.ts';

const SMS =
  "url: 'http://sms/', form: { Body: '{{ .Text }}' }, message: '{{ range .Alerts }}{{ .Labels.alertname }}{{ end }}'";

const CHAT =
  "url: 'http://chat/', form: { Body: '{{ .Text }}' }, message: 'chat{{ range .Alerts.Firing }}{{ .Labels.alertname }}{{ end }}'";

/**
 * A receiver with `min_interval`, on virtual time. Alerts are letters. `Z` has its own group, and all others share one.
 * Times are seconds since the start.
 */
export class SmsLab {
  /** The accepted requests, such as `200s AB`. */
  readonly requests: string[] = [];
  /** The same for the firing alerts that the chat gets. It is the receiver's second integration, and has no limit. */
  readonly chat: string[] = [];
  /** The HTTP status with which the SMS gateway responds. */
  status = 200;
  chatStatus = 200;
  readonly #cluster: TestCluster;
  readonly #replicas = new Map<string, ClusterReplica>();
  readonly #startsAtMs = new Map<string, number>();
  #originMs = 0;
  readonly #httpSender: HttpSender = {
    redact: (text) => text,
    close: () => Promise.resolve(),
    send: ({ url, body }) => {
      const second = Math.round((this.#cluster.nowMs - this.#originMs) / 1000);
      const alerts = String(body).replace(/^Body=(chat)?/, '');
      const [status, accepted] = url.includes('chat')
        ? [this.chatStatus, this.chat]
        : [this.status, this.requests];
      if (status === 200) accepted.push(`${second}s ${alerts || 'resolved'}`);
      return Promise.resolve({ status, headers: {}, body: '' });
    },
  };

  constructor(
    interval: string,
    { request = SMS, groupWait = '0s', sendResolved = false, hasChat = false } = {},
  ) {
    const sms = `{ ${request}, send_resolved: ${sendResolved}, min_interval: ${interval} }`;
    this.#cluster = new TestCluster('gossip', {
      main: `
route: { receiver: team, group_by: [site], group_wait: ${groupWait}, group_interval: 1m }
receivers: [{ name: team }]`,
      extensions: `
receivers: [{ name: team, http_configs: [${hasChat ? `${sms}, { ${CHAT} }` : sms}] }]`,
    });
  }

  async start(names: readonly string[] = ['a']): Promise<this> {
    for (const name of names)
      this.#replicas.set(name, await this.#cluster.start(name, { httpSender: this.#httpSender }));
    await this.#cluster.advance(MINUTE_MS);
    this.#originMs = this.#cluster.nowMs;
    return this;
  }

  /** At each time, `A` fires and `a` resolves. */
  async play(events: Readonly<Record<number, string>>, untilSecond: number): Promise<this> {
    for (const [second, letters] of Object.entries(events)) {
      await this.#until(Number(second));
      for (const letter of letters)
        this.#post(letter.toUpperCase(), letter === letter.toUpperCase());
    }
    await this.#until(untilSecond);
    return this;
  }

  async reload(): Promise<void> {
    for (const { parts } of this.#replicas.values())
      await Promise.all([parts.app.get(ConfigReloader).reload(), this.#cluster.advance(0)]);
  }

  /** Flushes every group now, as an escalation or the end of an acknowledgement does. */
  flushEarly(): void {
    for (const { parts } of this.#replicas.values())
      parts.app.get(Router).generation.dispatcher.flushEarly(() => true);
  }

  /** Kills each replica in turn, and restarts it on its disk. */
  async crash(): Promise<void> {
    for (const [name, replica] of this.#replicas) {
      await Promise.all([replica.kill(), this.#cluster.advance(1000)]);
      const options = { httpSender: this.#httpSender, disk: replica.parts.disk };
      this.#replicas.set(name, await this.#cluster.start(name, options));
    }
  }

  /** Makes the replicas write their entries like release 0.8.0: without the note, and without closing a carry-over. */
  writeLegacyEntries(): () => void {
    const logs = Array.from(this.#replicas.values(), ({ parts }) =>
      parts.app.get(NotificationLog).of({ groupName: 'team', integration: 'http', index: 0 }),
    );
    for (const log of logs) {
      const record = log.record.bind(log);
      log.record = (groupKey, sent, nowMs) =>
        sent.start === undefined
          ? Promise.resolve()
          : record(groupKey, { ...sent, notes: {} }, nowMs);
    }
    return () => logs.forEach((log) => Reflect.deleteProperty(log, 'record'));
  }

  /** Mutes an alert until the returned function is called. */
  mute(alertname: string): () => void {
    const muters = Array.from(this.#replicas.values(), ({ parts }) => parts.app.get(Silences));
    for (const each of muters) {
      const decide = each.decide.bind(each);
      each.decide = (labels, nowMs) =>
        labels.get('alertname') === alertname
          ? { kind: 'muted', by: 'silence', ids: ['1'] }
          : decide(labels, nowMs);
    }
    return () => muters.forEach((each) => Reflect.deleteProperty(each, 'decide'));
  }

  #until(second: number): Promise<void> {
    return this.#cluster.advance(this.#originMs + second * 1000 - this.#cluster.nowMs);
  }

  #post(alertname: string, isFiring: boolean): void {
    const { nowMs } = this.#cluster;
    if (isFiring) this.#startsAtMs.set(alertname, nowMs);
    const labels = { alertname, site: alertname === 'Z' ? 'other' : 'main' };
    const startsAtMs = this.#startsAtMs.get(alertname) ?? nowMs;
    for (const replica of this.#replicas.values())
      replica.post({ labels, startsAtMs, endsAtMs: nowMs + (isFiring ? HOUR_MS : 0) });
  }
}
