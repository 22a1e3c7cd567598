import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { httpRequest, getJson } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { startServer, subjectProgram } from '../support/servers.ts';
import type { Server } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { Prometheus, prometheusProgram } from './prometheus.ts';
import type { ActiveAlert } from './prometheus.ts';
import { Target } from './target.ts';
import { reportMissingProgram } from '../support/prerequisites.ts';

jest.setTimeout(300_000);

const LIMIT_MS = 60_000;
/** A firing alert expires after four times this, which must outlast a stall of either process. */
const RESEND_DELAY = '3s';
const EVALUATION_S = 1;
const FOR_S = 2;
const FIRING = 'ALERTS{alertname="TargetDown",alertstate="firing"}';

const RULES = `
groups:
  - name: e2e
    rules:
      - alert: TargetDown
        expr: up{job="target"} == 0
        for: ${FOR_S}s
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} is down"}
`;

function prometheusConfig(target: Target, alertmanager: string): string {
  return `
global: {scrape_interval: 500ms, scrape_timeout: 400ms, evaluation_interval: ${EVALUATION_S}s, external_labels: {site: lab}}
rule_files: [rules.yml]
alerting:
  alertmanagers:
    - static_configs: [{targets: ["${new URL(alertmanager).host}"]}]
scrape_configs:
  - job_name: target
    static_configs: [{targets: ["127.0.0.1:${target.port}"]}]
`;
}

function serverConfig(sink: WebhookSink): string {
  return `
route:
  receiver: people
  group_by: [alertname]
  group_wait: 1s
  group_interval: 2s
  repeat_interval: 1h
receivers:
  - name: people
    webhook_configs:
      - url: ${sink.url('/people')}
`;
}

const command = prometheusProgram();
if (command === undefined) {
  reportMissingProgram('alerts from Prometheus', 'prometheus');
} else {
  describe('a target of a real Prometheus goes down and recovers', () => {
    let sink: WebhookSink;
    let server: Server;
    let prometheus: Prometheus;
    let target: Target;
    /** The alert as Prometheus reported it while firing. */
    let view: ActiveAlert | undefined;
    let served: unknown;

    const cleanup = new AsyncDisposableStack();

    beforeAll(async () => {
      sink = await WebhookSink.start();
      cleanup.defer(() => sink.close());
      target = new Target(await freePort());
      await target.start();
      cleanup.defer(() => target.stop());
      server = await startServer({ program: subjectProgram(), config: serverConfig(sink) });
      cleanup.defer(() => server.stop());
      const config = prometheusConfig(target, server.url);
      prometheus = await Prometheus.start(command, config, RULES, RESEND_DELAY);
      cleanup.defer(() => prometheus.stop());
      await prometheus.untilValue('up{job="target"}', '1', LIMIT_MS);
      await target.stop();
      await sink.waitUntil(({ length }) => length >= 1, LIMIT_MS);
      [view] = await prometheus.alerts();
      served = await getJson(`${server.url}/api/v2/alerts`);
      // Prometheus resends a firing alert, and a resolved one for 15 minutes. No resend may cause a notification.
      await untilResent(prometheus, 2);
      await target.start();
      await sink.waitUntil(({ length }) => length >= 2, LIMIT_MS);
      await untilResent(prometheus, 3);
    });

    afterAll(() => cleanup.disposeAsync());

    it('sends exactly one firing and one resolved notification', () => {
      expect(sink.deliveries.map(({ payload }) => payload.status)).toEqual(['firing', 'resolved']);
      for (const { payload } of sink.deliveries) {
        expect(payload).toMatchObject({
          version: '4',
          receiver: 'people',
          groupKey: '{}:{alertname="TargetDown"}',
          groupLabels: { alertname: 'TargetDown' },
          truncatedAlerts: 0,
        });
        expect(payload.alerts).toHaveLength(1);
      }
    });

    it('preserves the labels, annotations and generator URL', () => {
      const instance = `127.0.0.1:${target.port}`;
      const labels = { ...view?.labels, site: 'lab' };
      expect(labels).toEqual({
        alertname: 'TargetDown',
        instance,
        job: 'target',
        severity: 'page',
        site: 'lab',
      });
      for (const { payload } of sink.deliveries) {
        expect(payload.alerts[0]).toMatchObject({
          labels,
          annotations: { summary: `${instance} is down` },
        });
        expect(payload.alerts[0]?.generatorURL).toMatch(/\/graph\?g0\.expr=up/);
      }
      expect(served).toMatchObject([
        { labels, status: { state: 'active' }, receivers: [{ name: 'people' }] },
      ]);
    });

    it('reports the time when Prometheus began firing as the start, in both notifications', async () => {
      const [first] = await prometheus.samples(`${FIRING}[5m]`);
      const firedMs = Math.round((first?.[0] ?? NaN) * 1000);
      const starts = sink.deliveries.map(({ payload }) =>
        Date.parse(payload.alerts[0]?.startsAt ?? ''),
      );
      expect(starts).toEqual([firedMs, firedMs]);
      const pendingMs = Date.parse(view?.activeAt ?? '');
      expect(firedMs - pendingMs).toBeGreaterThanOrEqual(FOR_S * 1000);
    });

    it('reports the first evaluation that no longer fired as the end', async () => {
      const last = (await prometheus.samples(`${FIRING}[5m]`)).at(-1);
      const lastMs = Math.round((last?.[0] ?? NaN) * 1000);
      const ends = sink.deliveries.map(({ payload }) => payload.alerts[0]?.endsAt ?? '');
      expect(ends[0]).toBe('0001-01-01T00:00:00Z');
      // A busy machine may skip an evaluation, but evaluations stay aligned to the interval.
      const evaluations = (Date.parse(ends[1] ?? '') - lastMs) / (EVALUATION_S * 1000);
      expect([1, 2, 3]).toContain(evaluations);
    });

    it('causes no failed or dropped sends in Prometheus', async () => {
      for (const metric of [
        'prometheus_notifications_errors_total',
        'prometheus_notifications_dropped_total',
      ]) {
        expect(await sentTotal(prometheus, metric)).toBe(0);
      }
    });
  });
}

async function untilResent(prometheus: Prometheus, count: number): Promise<void> {
  const sent = 'prometheus_notifications_sent_total';
  const already = await sentTotal(prometheus, sent);
  while ((await sentTotal(prometheus, sent)) < already + count) await wait(250);
}

/** Reads a counter from Prometheus' own `/metrics`, summed over its labels. */
async function sentTotal(prometheus: Prometheus, metric: string): Promise<number> {
  const { text } = await httpRequest(`${prometheus.url}/metrics`);
  const values = text
    .split('\n')
    .filter((line) => line.startsWith(metric))
    .map((line) => Number(line.slice(line.lastIndexOf(' ') + 1)));
  return values.reduce((sum, value) => sum + value, 0);
}
