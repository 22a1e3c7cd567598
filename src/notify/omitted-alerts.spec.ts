import { expect, it } from '@jest/globals';
import type { LogEntry } from './log/log-entry.ts';
import { omittedPredicate, withOmitted } from './omitted-alerts.ts';

it('ignores a note that another program has copied to a notification with other alerts', () => {
  const receiverData = withOmitted(new Map(), undefined, [1n, 2n], [2n]);
  const omittedOf = (...firing: bigint[]): bigint[] =>
    firing.filter(
      omittedPredicate({ firing: BigUint64Array.from(firing), receiverData } as LogEntry),
    );
  expect(omittedOf(1n, 2n)).toEqual([2n]);
  expect(omittedOf(1n, 2n, 4n)).toEqual([]);
});
