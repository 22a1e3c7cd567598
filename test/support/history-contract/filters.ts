import { describe, expect, it } from '@jest/globals';
import {
  auditQuerySchema,
  firingQuerySchema,
  flushQuerySchema,
} from '../../../src/history/cluster/schemas.ts';
import type { AuditQuery, FiringQuery, FlushQuery } from '../../../src/history/history-store.ts';
import {
  did,
  ends,
  EVERY_AUDIT,
  EVERY_FIRING,
  EVERY_FLUSH,
  fingerprint,
  fires,
  flushed,
} from '../../../src/history/testing/events.ts';
import { type StoreUnderTest, t } from './store-under-test.ts';

/** For each filter of a query, a value that excludes `EVENTS`. A new filter does not compile without one. */
type Excluding<Query> = {
  readonly [
    Key in Exclude<keyof Query, 'before' | 'limit' | 'byFingerprint' | 'omitsAnnotations'>
  ]: NonNullable<Query[Key]>;
};

const EVENTS = [fires(1, t), flushed('a', t, [1]), ends(1, t + 1), did('a', t)];
const SPAN = { fromMs: t + 1000, toMs: t - 1000 };
const FIRINGS: Excluding<FiringQuery> = {
  ...SPAN,
  fingerprint: fingerprint(2),
  conditions: [{ operator: '=', name: 'alertname', value: 'other' }],
};
const FLUSHES: Excluding<FlushQuery> = {
  ...FIRINGS,
  group: 'other',
  receiver: 'other',
  recipients: [{ person: 'other' }],
  outcomes: ['failed'],
  texts: ['other'],
};
const AUDIT: Excluding<AuditQuery> = { ...SPAN, by: 'other', actions: ['other'], target: 'other' };

/** Each query passes through its schema, as a peer's does, which would drop an unknown filter. */
export function filtersContract(history: StoreUnderTest): void {
  const sent = (query: object, filter: object): unknown =>
    JSON.parse(JSON.stringify({ ...query, ...filter }));
  describe.each<[string, object, (filter: object) => Promise<readonly unknown[]>]>([
    ['flushes', FLUSHES, (each) => history.groups(flushQuerySchema.parse(sent(EVERY_FLUSH, each)))],
    [
      'firings',
      FIRINGS,
      (each) => history.firings(firingQuerySchema.parse(sent(EVERY_FIRING, each))),
    ],
    [
      'audit entries',
      AUDIT,
      (each) => history.actions(auditQuerySchema.parse(sent(EVERY_AUDIT, each))),
    ],
  ])('a query of %s', (_, filters, find) => {
    it('applies every filter', async () => {
      await history.append(...EVENTS);
      expect(await find({})).toHaveLength(1);
      for (const [name, value] of Object.entries<unknown>({ ...filters }))
        expect([name, await find({ [name]: value })]).toEqual([name, []]);
    });
  });
}
