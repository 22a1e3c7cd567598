import { expect, it } from '@jest/globals';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { stub } from '../../base/testing/stub.ts';
import type { Arrival } from './incident.ts';
import { IncidentEnds } from './incident-ends.ts';
import type { IncidentRecord } from './incident-kind.ts';

it('counts an incident as ended once none of its alerts is stored', () => {
  const builder = new AlertBuilder(0);
  const alerts = ['a', 'b'].map((instance) => builder.alert({ labels: { instance } }));
  const arrival: Arrival = { kind: 'running', atMs: 0, sinceMs: 0, revision: 0 };
  const arrivals = new Map(alerts.map(({ labels }) => [labels.fingerprint, arrival]));
  const record = stub<IncidentRecord>({
    incident: new Map([['ops', { arrivals, timers: new Map() }]]),
  });
  let nowMs = 0;
  const completeness = { defersToOwner: false };
  const ends = new IncidentEnds({ values: () => alerts.values() }, completeness, {
    monotonic: () => nowMs,
  });
  alerts.shift();
  expect(ends.isEnded(record)).toBe(false);
  alerts.shift();
  nowMs += 1000;
  expect(ends.isEnded(record)).toBe(true);
  completeness.defersToOwner = true;
  expect(ends.isEnded(record)).toBe(false);
});
