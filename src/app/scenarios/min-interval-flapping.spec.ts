// Without `send_resolved`, `min_interval` delays messages, but neither adds nor loses one.
import { describe, expect, it } from '@jest/globals';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import type { HttpSender } from '../../http-client/http-sender.ts';
import { NotificationLog } from '../../notify/log/notification-log.ts';
import { Silences } from '../../muting/silences/silences.ts';
import { type ClusterReplica, TestCluster } from '../testing/test-cluster.ts';

const SMS =
  "url: 'http://sms/', form: { Body: '{{ .Text }}' }, message: '{{ range .Alerts }}{{ .Labels.alertname }}{{ end }}'";
const CALL = "url: 'http://twilio/Calls.json', form: { Twiml: '{{ .Summary }}' }";

/** Alerts are letters. `Z` has its own group, and all others share one. Times are seconds since the start. */
class Lab {
  /** The accepted requests, such as `200s AB`. */
  readonly requests: string[] = [];
  isDown = false;
  readonly #cluster: TestCluster;
  readonly #replicas: ClusterReplica[] = [];
  readonly #startsAtMs = new Map<string, number>();
  #originMs = 0;
  readonly #httpSender: HttpSender = {
    redact: (text) => text,
    close: () => Promise.resolve(),
    send: ({ body }) => {
      const second = Math.round((this.#cluster.nowMs - this.#originMs) / 1000);
      if (!this.isDown) this.requests.push(`${second}s ${String(body).replace('Body=', '')}`);
      return Promise.resolve({ status: this.isDown ? 503 : 200, headers: {}, body: '' });
    },
  };

  constructor(interval: string, { request = SMS, groupWait = '0s' } = {}) {
    this.#cluster = new TestCluster('gossip', {
      main: `
route: { receiver: team, group_by: [site], group_wait: ${groupWait}, group_interval: 1m }
receivers: [{ name: team }]`,
      extensions: `
receivers: [{ name: team, http_configs: [{ ${request}, send_resolved: false, min_interval: ${interval} }] }]`,
    });
  }

  async start(names: readonly string[] = ['a']): Promise<this> {
    for (const name of names)
      this.#replicas.push(await this.#cluster.start(name, { httpSender: this.#httpSender }));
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

  /** Makes the replicas write their entries like release 0.8.0: without the note, and without closing a carry-over. */
  writeLegacyEntries(): () => void {
    const logs = this.#replicas.map(({ parts }) =>
      parts.app.get(NotificationLog).of({ groupName: 'team', integration: 'http', index: 0 }),
    );
    for (const log of logs) {
      const record = log.record.bind(log);
      log.record = (groupKey, sent, nowMs) =>
        sent.start === undefined
          ? Promise.resolve()
          : record(groupKey, { ...sent, receiverData: new Map() }, nowMs);
    }
    return () => logs.forEach((log) => Reflect.deleteProperty(log, 'record'));
  }

  /** Mutes an alert until the returned function is called. */
  mute(alertname: string): () => void {
    const muters = this.#replicas.map(({ parts }) => parts.app.get(Silences));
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
    for (const replica of this.#replicas)
      replica.post({ labels, startsAtMs, endsAtMs: nowMs + (isFiring ? HOUR_MS : 0) });
  }
}

describe.each([
  ['one replica', ['a']],
  ['two replicas', ['a', 'b']],
])('with %s', (_deployment, names) => {
  it.each([
    [
      'adds no message for an alert that flaps beside a firing one',
      { 0: 'AB', 90: 'b', 210: 'B', 330: 'b', 450: 'B' },
      ['0s AB'],
    ],
    [
      'adds none if that alert was carried over',
      { 0: 'Z', 1: 'AB', 20: 'b', 330: 'B' },
      ['0s Z', '200s AB'],
    ],
    [
      'adds none if the flapping alert outlasts the other',
      { 0: 'AB', 90: 'b', 210: 'B', 270: 'a' },
      ['0s AB'],
    ],
    [
      'sends the next firing of a carried-over alert',
      { 0: 'Z', 1: 'A', 20: 'a', 210: 'A' },
      ['0s Z', '200s A', '400s A'],
    ],
    [
      'sends it if that firing also resolves while it waits',
      { 0: 'Z', 1: 'A', 20: 'a', 210: 'A', 230: 'a' },
      ['0s Z', '200s A', '400s A'],
    ],
    [
      'sends it if another alert had replaced it',
      { 0: 'Z', 1: 'A', 20: 'a', 100: 'B', 330: 'A' },
      ['0s Z', '200s AB', '400s AB'],
    ],
  ])('min_interval %s', async (_title, events, expected) => {
    const lab = await new Lab('200s').start(names);
    expect((await lab.play(events, 700)).requests).toEqual(expected);
  });

  it.each([
    ['its alert fires again', '200s', { 225: 'A' }, ['30s Z', '230s A']],
    ['another alert joins', '200s', { 225: 'B' }, ['30s Z', '230s A', '430s B']],
    ['its alert fires again as its flush begins', '182s', { 211.5: 'A' }, ['30s Z', '212s A']],
    ['its alert fires again as its flush ends', '185s', { 205: 'A' }, ['30s Z', '215s A']],
  ])('a resolved group keeps its turn if %s', async (_title, interval, events, expected) => {
    const lab = await new Lab(interval, { groupWait: '30s' }).start(names);
    await lab.play({ 0: 'Z', 1: 'A', 50: 'a', ...events }, 700);
    expect(lab.requests).toEqual(expected);
  });

  it('sends the next firing of an alert that release 0.8.0 has carried over', async () => {
    const lab = await new Lab('200s').start(names);
    const upgrade = lab.writeLegacyEntries();
    await lab.play({ 0: 'Z', 1: 'A', 20: 'a' }, 500);
    upgrade();
    await lab.play({ 500: 'A' }, 800);
    expect(lab.requests).toEqual(['0s Z', '200s A', '500s A']);
  });

  it('drops an alert that resolves in an outage that outlasts its flush', async () => {
    const lab = await new Lab('5s').start(names);
    lab.isDown = true;
    await lab.play({ 0: 'A', 20: 'a' }, 150);
    lab.isDown = false;
    expect((await lab.play({}, 400)).requests).toEqual([]);
  });
});

describe('an alert that resolves while min_interval delays its retry beyond the flush', () => {
  it.each([
    ['is sent after one failed request', 50, ['100s A']],
    ['is dropped after two', 150, []],
  ])('%s', async (_title, outageSeconds, expected) => {
    const lab = await new Lab('100s').start();
    lab.isDown = true;
    await lab.play({ 0: 'A', 20: 'a' }, outageSeconds);
    lab.isDown = false;
    expect((await lab.play({}, 400)).requests).toEqual(expected);
  });
});

it('closes the entry if a carried-over alert is muted while it waits', async () => {
  const lab = await new Lab('200s').start();
  await lab.play({ 0: 'A', 10: 'B', 70: 'ab' }, 190);
  const unmute = lab.mute('B');
  await lab.play({}, 300);
  unmute();
  await lab.play({ 300: 'A' }, 400);
  expect(lab.requests).toEqual(['0s A', '300s A']);
});

it('drops a Twilio call with its own TwiML if the alert resolves during an outage', async () => {
  const lab = await new Lab('30s', { request: CALL }).start();
  lab.isDown = true;
  await lab.play({ 0: 'A', 10: 'a' }, 20);
  lab.isDown = false;
  expect((await lab.play({}, 400)).requests).toEqual([]);
});
