import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { AlertsMetrics } from '../../alerts/alerts.metrics.ts';
import { AlertStore } from '../../alerts/alert-store.ts';
import { noHeapLimit } from '../../alerts/testing/heap-limit.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { resultOf } from '../../base/testing/run-steps.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { createMatcherParser } from '../../labels/matchers/matcher-parser.ts';
import { AlertIntake } from './alert-intake.ts';
import type { ApiError } from '../http/api-error.ts';

const RESOLVE_TIMEOUT_MS = 300_000;
/** Enough for many pieces. */
const COUNT = 3000;

let store: AlertStore;
let registry: Registry;
let intake: AlertIntake;

beforeEach(() => {
  registry = new Registry();
  const metrics = new AlertsMetrics(registry, testFlags());
  const logger = new MemoryLogger();
  store = new AlertStore(metrics, testFlags(), logger);
  intake = new AlertIntake(
    store,
    noHeapLimit(),
    new LabelInterner(),
    createMatcherParser('classic'),
    metrics,
    new ManualClock(),
    logger,
  );
});

const alerts = (change: Readonly<Record<number, unknown>> = {}): unknown[] =>
  Array.from(
    { length: COUNT },
    (_, i) =>
      change[i] ?? { labels: { alertname: 'a', i: String(i) }, annotations: { of: `${i}` } },
  );

function rejection(body: string): Pick<ApiError, 'status' | 'body'> {
  try {
    resultOf(intake.acceptInSteps(body, RESOLVE_TIMEOUT_MS));
  } catch (error) {
    return error as ApiError;
  }
  throw new Error('was accepted');
}

describe('a long body', () => {
  it.each([undefined, 2])('is ingested in steps, with or without indentation', (space) => {
    const body = JSON.stringify(alerts(), undefined, space);
    const steps = [...intake.acceptInSteps(body, RESOLVE_TIMEOUT_MS)];
    expect(steps.length).toBeGreaterThan(6);
    expect(store.size).toBe(COUNT);
  });

  it('stores nothing if its last alert is malformed', () => {
    const { status, body } = rejection(JSON.stringify(alerts({ [COUNT - 1]: { labels: 1 } })));
    expect([status, body]).toEqual([400, expect.stringContaining('cannot unmarshal number')]);
    expect(store.size).toBe(0);
  });

  it('reports which alert has no labels', () => {
    const { status, body } = rejection(JSON.stringify(alerts({ [COUNT - 5]: {} })));
    expect([status, body]).toEqual([422, expect.stringContaining(`${COUNT - 5}.labels in body`)]);
    expect(store.size).toBe(0);
  });

  it('stores valid alerts and reports each invalid one', async () => {
    const bad = { labels: { 'no-name': 'x' } };
    const { status, body } = rejection(JSON.stringify(alerts({ 1: bad, [COUNT - 1]: bad })));
    expect(status).toBe(400);
    expect(body.match(/invalid name/g)).toHaveLength(2);
    expect(store.size).toBe(COUNT - 2);
    expect(await registry.getSingleMetricAsString('alertmanager_alerts_received_total')).toContain(
      `} ${COUNT}\n`,
    );
  });
});
