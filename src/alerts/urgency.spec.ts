import { describe, expect, it } from '@jest/globals';
import { AlertBuilder } from './testing/builders.ts';
import {
  byUrgency,
  leadingAlerts,
  mostUrgent,
  type NotifiedAlert,
  type NotifiedAlerts,
} from './urgency.ts';

const NOW_MS = Date.parse('2026-01-01T00:00:00Z');
const builder = new AlertBuilder(NOW_MS);

/** From rows such as `acknowledged critical 5`, which ends with the age in minutes. */
function groupOf(...rows: readonly string[]): NotifiedAlerts {
  const alerts = rows.map((row): NotifiedAlert => {
    const [state, severity = '', age] = row.split(' ');
    const startsAtMs = NOW_MS - Number(age) * 60_000;
    const alert = builder.alert({ labels: { row, severity }, startsAtMs });
    return { alert, status: state === 'resolved' ? state : 'firing' };
  });
  const labels = alerts.map(({ alert }) => alert.labels);
  const acknowledged = new Set(labels.filter((each) => each.get('row').startsWith('acknowledged')));
  return { alerts, acknowledged };
}

const rowOf = ({ alert }: NotifiedAlert): string => alert.labels.get('row');

const ORDERED = [
  'firing critical 2',
  'firing critical 9',
  'firing warning 1',
  'firing unknown 0',
  'acknowledged critical 1',
  'acknowledged info 0',
  'resolved critical 0',
];

describe('the order of alerts', () => {
  it('is unacknowledged first, then most severe, then newest', () => {
    const group = groupOf(...ORDERED.toReversed());
    expect(byUrgency(group).map(rowOf)).toEqual(ORDERED);
    expect(rowOf(mostUrgent(group))).toBe(ORDERED[0]);
  });

  it('does not depend on when a replica received the alerts', () => {
    const { alerts } = groupOf('firing critical 1 a', 'firing critical 1 b');
    const orderWith = (delaysMs: readonly number[]): readonly string[] => {
      const received = alerts.map(({ alert, status }, i) => {
        const firing = { sinceMs: NOW_MS + (delaysMs[i] ?? 0), afterMs: 0, hasEnded: false };
        return { alert: { ...alert, firing }, status };
      });
      return byUrgency({ alerts: received }).map(rowOf);
    };
    expect([orderWith([0, 5]), orderWith([5, 0])]).toEqual([alerts.map(rowOf), alerts.map(rowOf)]);
  });
});

it.each([
  [0, 4],
  [4, 6],
  [6, 7],
])('the leading alerts are those with the most urgent state: rows %i to %i', (from, to) => {
  expect(leadingAlerts(groupOf(...ORDERED.slice(from))).map(rowOf)).toEqual(
    ORDERED.slice(from, to),
  );
});
