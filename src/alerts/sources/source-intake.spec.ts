import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { stub } from '../../base/testing/stub.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import type { ChangeQueue } from '../../state/change-queue.ts';
import { isResolvedAt } from '../alert.ts';
import { AlertStore } from '../alert-store.ts';
import { AlertsMetrics } from '../alerts.metrics.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { LabelInterner } from '../../labels/interner.ts';
import type { AlertSharing } from '../sharing/alert-sharing.ts';
import type { StringMap } from './source-alert.ts';
import { SourceAlertIndex } from '../source-alert-index.ts';
import { SourceReserve } from '../source-reserve.ts';
import { noHeapLimit } from '../testing/heap-limit.ts';
import { SourceIntake } from './source-intake.ts';
import {
  alibaba,
  cloudWatch,
  graylog,
  kuma,
  legacyGrafana,
  webhook,
  zabbix,
} from './testing/messages.ts';
import { decode, sourceNamed } from './testing/sources.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

let clock: ManualClock;
let interner: LabelInterner;
let store: AlertStore;
let intake: SourceIntake;

/** Starts with nothing but the alerts of the previous store, as after a restart or on another replica. */
function start(perNameLimit = 0, previous?: AlertStore): void {
  const metrics = new AlertsMetrics(new Registry(), testFlags());
  store = new AlertStore(
    metrics,
    testFlags({ alertsPerAlertnameLimit: perNameLimit }),
    new MemoryLogger(),
  );
  store.restore(previous?.values() ?? [], clock.now());
  const slices = new TimeSlices(clock);
  const heapLimit = noHeapLimit();
  const index = new SourceAlertIndex(store);
  intake = new SourceIntake(
    store,
    heapLimit,
    new SourceReserve(heapLimit, index),
    index,
    stub<AlertSharing>({ replicate: () => Promise.resolve() }),
    interner,
    metrics,
    stub<ChangeQueue>({ flush: () => Promise.resolve(true) }),
    clock,
    slices,
  );
}

beforeEach(() => {
  clock = new ManualClock(Date.parse('2026-03-01T10:00:00Z'));
  interner = new LabelInterner();
  start();
});

async function send(name: string, body: unknown, extensions?: string): Promise<void> {
  const source = sourceNamed(name, extensions);
  await Promise.all([
    intake.accept(source.config, decode(source, body).alerts),
    clock.advance(1000),
  ]);
}

function firing(): readonly StringMap[] {
  return store
    .snapshot()
    .filter((alert) => !isResolvedAt(alert, clock.now()))
    .map(({ labels }) => labels.toRecord());
}

const ago = (ms: number): string => new Date(clock.now() - ms).toISOString();

describe('an alert that is edited while it fires', () => {
  const edited = { event_value: '0', event_nseverity: '5', host_name: 'db-one', event_tags: '[]' };

  it.each([
    [
      'Zabbix',
      'zabbix',
      zabbix({ event_id: '9' }),
      zabbix({ event_id: '9', event_name: 'Disk', ...edited }),
    ],
    ['Zabbix without event_id', 'zabbix', zabbix(), zabbix({ event_name: 'Disk', ...edited })],
    ['Zabbix with event_id added', 'zabbix', zabbix(), zabbix({ event_id: '9', ...edited })],
    ['Uptime Kuma', 'kuma', kuma(0), kuma(1, { name: '商店', tags: [] })],
    [
      'CloudWatch',
      'aws',
      cloudWatch('ALARM'),
      cloudWatch('OK', { Trigger: { MetricName: 'Load' } }),
    ],
    [
      'Alibaba Cloud',
      'alibaba',
      alibaba('ALERT'),
      alibaba('OK', { alertName: 'CPU', instanceName: 'web' }),
    ],
    [
      'legacy Grafana',
      'grafana',
      legacyGrafana('alerting'),
      legacyGrafana('ok', { ruleName: 'Storage' }),
    ],
  ])('resolves, given only the stored alerts: %s', async (_, name, problem, recovery) => {
    await send(name, problem);
    expect(firing()).toHaveLength(1);
    start(0, store);
    await send(name, recovery);
    expect([firing(), store.size]).toEqual([[], 1]);
  });

  it('resolves by the id of a mapping', async () => {
    const yaml = `sources: [{ name: x, kind: json, mapping: { id: '{{ .id }}', status: '{{ .status }}', labels: { alertname: '{{ .name }}' } } }]`;
    await send(
      'x',
      [
        { id: 1, name: 'A', status: 'firing' },
        { id: 2, name: 'B', status: 'firing' },
      ],
      yaml,
    );
    await send('x', { id: 1, name: 'B', status: 'resolved' }, yaml);
    expect(firing()).toEqual([{ alertname: 'B', source: 'x' }]);
  });

  it("resolves after the source's labels were edited", async () => {
    await send('grafana', webhook('firing', { alertname: 'A' }));
    const yaml = 'sources: [{ name: grafana, kind: grafana, labels: { team: db } }]';
    await send('grafana', webhook('resolved', { alertname: 'A' }), yaml);
    expect(firing()).toEqual([]);
  });

  it.each([{ event_id: '9' }, {}])(
    'is routed again when Zabbix raises its severity: %j',
    async (id) => {
      await send('zabbix', zabbix(id));
      await send('zabbix', zabbix({ ...id, event_update_status: '1', event_nseverity: '5' }));
      expect(firing()).toMatchObject([{ severity: 'critical' }]);
      await send('zabbix', zabbix({ ...id, event_value: '0', event_nseverity: '5' }));
      await send('zabbix', zabbix({ ...id, event_update_status: '1', event_nseverity: '5' }));
      expect(firing()).toEqual([]);
    },
  );

  it.each([
    ['with', { event_id: '1' }, { event_id: '2' }],
    ['without', {}, {}],
  ])('is unchanged by a comment on a closed Zabbix problem %s event_id', async (_, old, next) => {
    const closed = { ...old, event_value: '0', event_nseverity: '5' };
    await send('zabbix', zabbix(next));
    const before = store.snapshot();
    await send('zabbix', zabbix({ ...closed, event_update_status: '1' }));
    expect(store.snapshot()).toEqual(before);
  });

  it('does not fire twice when Graylog renames it', async () => {
    await send('graylog', graylog());
    await send('graylog', graylog({ event_definition_title: 'Brute force' }));
    expect(firing()).toMatchObject([{ alertname: 'Brute force' }]);
  });
});

describe('alerts that are distinct at the sender stay distinct', () => {
  const org = (orgId: number, status: string): unknown => ({
    orgId,
    ...webhook(status, { alertname: 'A' }),
  });
  const queue = (status: string, source: string): unknown =>
    webhook(status, { alertname: 'A', source });
  const job = (status: string, digit: number): string =>
    `{"job":123456789012345678${digit},"status":"${status}"}`;

  it.each([
    [
      'Zabbix events with equal labels',
      'zabbix',
      zabbix({ event_id: '1' }),
      zabbix({ event_id: '2' }),
      zabbix({ event_id: '1', event_value: '0' }),
    ],
    [
      'problems of one trigger',
      'zabbix',
      zabbix(),
      zabbix({ event_name: 'B' }),
      zabbix({ event_value: '0', event_nseverity: '4' }),
    ],
    [
      'resources of one rule',
      'alibaba',
      alibaba('ALERT'),
      alibaba('ALERT', { dimensions: '{userId=12, instanceId=i-2}' }),
      alibaba('OK'),
    ],
    [
      'dimensions that differ after a brace',
      'alibaba',
      alibaba('ALERT', { dimensions: '{userId=12, path=/users/{id}/orders}' }),
      alibaba('ALERT', { dimensions: '{userId=12, path=/users/{id}/cart}' }),
      alibaba('OK', { dimensions: '{userId=12, path=/users/{id}/orders}' }),
    ],
    ['Grafana organizations', 'grafana', org(1, 'firing'), org(2, 'firing'), org(1, 'resolved')],
    [
      'a source label',
      'site-b',
      queue('firing', 'orders'),
      queue('firing', 'users'),
      queue('resolved', 'orders'),
    ],
    ['64-bit IDs', 'jobs', job('firing', 1), job('firing', 2), job('resolved', 1)],
  ])('%s', async (_, name, first, second, firstResolved) => {
    await send(name, first);
    await send(name, second);
    const both = firing();
    expect(both).toHaveLength(2);
    await send(name, firstResolved);
    expect(firing()).toEqual([both[1]]);
    await send(name, second);
    expect(firing()).toEqual([both[1]]);
  });

  it('certificates of monitors with equal names', async () => {
    const warning = (host: string, days: number): unknown => ({
      msg: `[shop][https://${host}.example] server certificate *.example will expire in ${days} days`,
    });
    for (const body of [warning('a', 21), warning('b', 21), warning('b', 14)])
      await send('kuma', body);
    expect(firing()).toHaveLength(2);
  });
});

it('resolves an Alibaba Cloud alert that 0.7 stored with truncated dimensions', async () => {
  await send('alibaba', alibaba('ALERT', { dimensions: '{userId=12, path=/users/}' }));
  await send('alibaba', alibaba('OK', { dimensions: '{userId=12, path=/users/{id}/cart}' }));
  expect(firing()).toEqual([]);
});

describe('CloudWatch contributors', () => {
  /** Without a table, the message has the identity that releases up to 0.7 gave every contributor. */
  const change = (state: string, table?: string, ageMs = 0): unknown =>
    cloudWatch(state, {
      StateChangeTime: ago(ageMs),
      ...(table && { AlarmContributorId: `id-${table}`, AlarmContributorAttributes: { table } }),
    });
  const tables = (): readonly string[] => firing().map(({ table = 'alarm' }) => table);

  it('fire and resolve separately, in any order', async () => {
    await send('aws', change('ALARM', 'orders'));
    await send('aws', change('ALARM', 'payments', MINUTE));
    expect(tables()).toEqual(['orders', 'payments']);
    await send('aws', change('OK', 'orders'));
    expect(tables()).toEqual(['payments']);
  });

  it('resolve the alert that 0.7 stored, and ignore a retry of its ALARM', async () => {
    await send('aws', change('ALARM'));
    start(0, store);
    await send('aws', change('OK', 'orders'));
    await send('aws', change('ALARM', 'orders', MINUTE));
    expect(tables()).toEqual([]);
  });

  it("leave the alarm's alert firing if they have their own, even after a retried OK", async () => {
    await send('aws', change('ALARM'));
    await send('aws', change('ALARM', 'orders'));
    expect(tables()).toEqual(['alarm', 'orders']);
    const recovery = change('OK', 'orders');
    await send('aws', recovery);
    await send('aws', recovery);
    expect(tables()).toEqual(['alarm']);
  });

  it("leave the alarm's alert firing if it began after their recovery", async () => {
    await send('aws', change('ALARM'));
    await send('aws', change('OK', 'orders', MINUTE));
    expect(tables()).toEqual(['alarm']);
  });
});

describe('Grafana rules with equal titles and labels', () => {
  const labels = { alertname: 'A' };
  const message = (status: string, rule: object = {}, orgId = 1): unknown => ({
    orgId,
    alerts: [{ status, labels, ...rule }],
  });
  const link = (path: string): object => ({ generatorURL: `https://g.example/alerting/${path}` });

  it.each([
    ['ruleUID', { ruleUID: 'a' }, { ruleUID: 'b' }],
    ['the link', link('grafana/a/view?orgId=1'), link('grafana/b/view?orgId=1')],
    ["Grafana 8's link", link('a/edit'), link('b/edit')],
  ])('are told apart by %s, and only the second gets a label', async (_, first, second) => {
    await send('grafana', message('firing', first));
    await send('grafana', message('firing', second));
    const own = { ...labels, env: 'prod', source: 'grafana' };
    expect(firing()).toEqual([own, { ...own, source_alert_id: expect.any(String) }]);
    await send('grafana', message('resolved', second));
    await send('grafana', message('resolved', second));
    expect(firing()).toEqual([own]);
  });

  it('keep their identity when a Grafana upgrade adds ruleUID', async () => {
    await send('grafana', message('firing', link('grafana/a/view')));
    await send('grafana', message('resolved', { ruleUID: 'a', fingerprint: 'changed' }));
    expect(firing()).toEqual([]);
  });

  // Without a rule, a message gets the identity that releases up to 0.5 gave every Grafana alert.
  it.each([true, false])(
    'resolve if they were stored by labels (resent since: %s)',
    async (isResent) => {
      for (const org of [1, 2]) await send('grafana', message('firing', {}, org));
      const stored = firing();
      if (isResent) await send('grafana', message('firing', { ruleUID: 'a' }, 2));
      expect(firing()).toEqual(stored);
      await send('grafana', message('resolved', { ruleUID: 'a' }, 2));
      await send('grafana', message('resolved', { ruleUID: 'a' }, 2));
      expect(firing()).toEqual([stored[0]]);
      await send('grafana', message('resolved', { ruleUID: 'a' }, 1));
      expect(firing()).toEqual([]);
    },
  );
});

describe('CloudWatch messages out of order', () => {
  const alarm = (state: string, ageMs: number): unknown =>
    cloudWatch(state, { StateChangeTime: ago(ageMs) });

  it('ignores a retried ALARM, even after the resolved alert was collected', async () => {
    const retried = alarm('ALARM', MINUTE);
    await send('aws', retried);
    await send('aws', alarm('OK', 5000));
    await send('aws', retried);
    expect(firing()).toEqual([]);
    store.collect(clock.now());
    await send('aws', retried);
    expect(firing()).toEqual([]);
    await send('aws', alarm('ALARM', 0));
    expect(firing()).toHaveLength(1);
  });

  it('ignores a retried OK', async () => {
    await send('aws', alarm('ALARM', 0));
    await send('aws', alarm('OK', MINUTE));
    expect(firing()).toHaveLength(1);
  });

  it('is not blocked by a timestamp in the future', async () => {
    await send('aws', alarm('OK', -24 * HOUR));
    await send('aws', alarm('ALARM', 0));
    expect(firing()).toHaveLength(1);
  });
});

describe('an alert that is never resolved', () => {
  const warning = {
    msg: '[shop][https://shop.example] server certificate shop.example will expire in 7 days',
  };

  it.each([
    [
      'Grafana test',
      'grafana',
      webhook('firing', { alertname: 'TestAlert', instance: 'Grafana' }),
      5 * MINUTE,
    ],
    [
      'legacy Grafana test',
      'grafana',
      legacyGrafana('alerting', { ruleName: 'Test notification' }),
      5 * MINUTE,
    ],
    [
      'Graylog test',
      'graylog',
      graylog({ event_definition_id: 'this-is-a-test-notification' }),
      5 * MINUTE,
    ],
    ['Zabbix test', 'zabbix', { event_value: '{EVENT.VALUE}' }, 5 * MINUTE],
    ['certificate warning', 'kuma', warning, 24 * HOUR],
    ['monitor that resends', 'kuma', kuma(0, { interval: 60, resendInterval: 30 }), 2 * HOUR],
    [
      'monitor that does not resend',
      'kuma',
      kuma(0, { interval: 60, resendInterval: 0 }),
      168 * HOUR,
    ],
    ['Grafana alert', 'grafana', webhook('firing', { alertname: 'A' }), 168 * HOUR],
  ])('expires: %s', async (_, name, body, ttlMs) => {
    await send(name, body);
    await clock.advance(ttlMs - 2000);
    expect(firing()).toHaveLength(1);
    await clock.advance(1000);
    expect(firing()).toEqual([]);
  });

  it('keeps firing, with its first start, while it is repeated', async () => {
    const startsAtMs = clock.now();
    for (let day = 0; day < 10; day++) {
      await send('kuma', kuma(0));
      await clock.advance(24 * HOUR);
    }
    expect([firing().length, store.snapshot()[0]?.startsAtMs]).toEqual([1, startsAtMs]);
  });
});

it("resolves an alert when the sender's clock is ahead", async () => {
  await send('jobs', { job: 'a', status: 'firing', time: ago(-HOUR) });
  await send('jobs', { job: 'a', status: 'resolved', time: ago(-HOUR) });
  expect(firing()).toEqual([]);
  expect(store.snapshot().map((alert) => alert.startsAtMs <= alert.endsAtMs)).toEqual([true]);
});

describe('a request fails', () => {
  const a = { alertname: 'A', instance: 'a' };
  const b = { ...a, instance: 'b' };
  const c = { ...a, instance: 'c' };

  it('over max_alerts, for new alerts only', async () => {
    const yaml = 'sources: [{ name: x, kind: grafana, max_alerts: 2 }]';
    await expect(send('x', webhook('firing', a, b, c), yaml)).rejects.toThrow(
      '1 of 3 alerts rejected',
    );
    await send('x', webhook('firing', a, b), yaml);
    await send('x', webhook('resolved', a), yaml);
    await send('x', webhook('firing', c), yaml);
    expect(firing()).toMatchObject([b, c]);
  });

  it('over the per-alertname limit', async () => {
    start(1);
    await expect(send('grafana', webhook('firing', a, b))).rejects.toMatchObject({
      code: 'source.limit',
    });
  });
});
