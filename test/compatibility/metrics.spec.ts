import { expect, it } from '@jest/globals';
import { brokenMetrics } from './metrics.ts';

const row = (name: string, type: string, labels = ''): string =>
  `| \`${name}\` | ${type} | ${labels} | Help. |\n`;

it('accepts new metrics and labels, and reports a removed metric, a removed label and a changed type', () => {
  const released = ['kept', 'removed', 'relabeled', 'retyped'].map((name) =>
    row(name, 'counter', '`kind`'),
  );
  const current = [
    row('added', 'gauge'),
    row('kept', 'counter', '`kind`, `reason`'),
    row('relabeled', 'counter', '`type`'),
    row('retyped', 'gauge', '`kind`'),
  ];
  expect(brokenMetrics(released.join(''), current.join(''))).toEqual([
    'removed',
    'relabeled',
    'retyped',
  ]);
});
