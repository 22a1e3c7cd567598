import { expect, it } from '@jest/globals';
import { stub } from '../../../base/testing/stub.ts';
import type { RecipientReader } from '../../../on-call/readers/recipient-reader.ts';
import { healthViews } from './health-views.ts';

it('pauses while it describes many integrations', () => {
  const healthy = { name: 'webhook', index: 0, undelivered: 0, undeliveredCritical: 0 };
  const all = Array.from({ length: 1000 }, (_, i) => ({ ...healthy, receiver: `team-${i}` }));
  const pauses = [...healthViews(all, stub<RecipientReader>({ stepOf: () => undefined }))];
  expect(pauses.length).toBeGreaterThan(10);
  expect(pauses.length).toBeLessThan(all.length);
});
