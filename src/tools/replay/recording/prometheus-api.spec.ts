import { describe, expect, it } from '@jest/globals';
import { PrometheusApi } from './prometheus-api.ts';

const PERIOD = { fromMs: 0, toMs: 60_000 };

function respondingWith(body: object): PrometheusApi {
  return new PrometheusApi({ request: async () => body });
}

describe('PrometheusApi', () => {
  it('reads a null result as no series', async () => {
    const api = respondingWith({ data: { result: null }, warnings: null, isPartial: null });
    expect(await api.rawSamples('ALERTS', PERIOD)).toEqual([]);
    expect(api.warnings.size).toBe(0);
  });

  it('keeps the intervals of other rule groups if one has null fields', async () => {
    const groups = [
      { interval: null, rules: null },
      { interval: 30, rules: [{ name: 'Down' }] },
    ];
    const intervalsMs = await respondingWith({ data: { groups } }).ruleIntervalsMs();
    expect([...intervalsMs]).toEqual([['Down', [30_000]]]);
  });

  it('rejects a response without data', async () => {
    await expect(respondingWith({ data: null }).rawSamples('ALERTS', PERIOD)).rejects.toThrow(
      'invalid query response',
    );
  });
});
