import { describe, expect, it } from '@jest/globals';
import type { AttemptedFact } from '../../history/timeline/alert-fact.ts';
import { deliveriesOf, type Evidence } from './deliveries.ts';

const WEBHOOK = { receiver: 'team', integration: 'webhook', index: 0 };
const RESOLUTION: AttemptedFact = {
  kind: 'attempted',
  ...WEBHOOK,
  atMs: 2000,
  lastAtMs: 2000,
  status: 'resolved',
  outcome: 'sent',
  count: 1,
};

describe('the state of a firing, silenced alert', () => {
  it.each<[string, string, Partial<Evidence>]>([
    ['muted', 'the log would list a notification', { attempts: [] }],
    ['muted', 'the history is complete', { gaps: [] }],
    ['unknown', 'a resolution has replaced the log entry and the history has a gap', {}],
  ])('is %s if %s', (state, _case, changes) => {
    const muted = { by: 'silence', ids: ['maintenance'] } as const;
    const deliveries = deliveriesOf({
      startsMs: 1000,
      isFiring: true,
      routed: [
        {
          receiver: 'team',
          integrations: [WEBHOOK],
          muted,
          nextFlushAtMs: 9000,
          willNotify: () => false,
        },
      ],
      flushes: [],
      attempts: [RESOLUTION],
      inherited: [],
      gaps: [{ reason: 'new', toMs: 3000 }],
      ...changes,
    });
    expect(deliveries).toMatchObject([{ state, muted }]);
  });
});

it('omits an escalation whose flush was in progress when the alert fired again', () => {
  const flush = {
    kind: 'flushed',
    lastAtMs: 9000,
    status: 'firing',
    progress: 'succeeded',
    escalation: { from: 'team', unless: 'acknowledged', afterMs: 1000 },
  } as const;
  const deliveries = deliveriesOf({
    startsMs: 1000,
    isFiring: true,
    routed: [],
    flushes: [
      { ...flush, receiver: 'backup', atMs: 1000 },
      {
        ...flush,
        receiver: 'lead',
        atMs: 1000,
        escalation: { ...flush.escalation, requestedBy: 'ann' },
      },
      { ...flush, receiver: 'lead', atMs: 2000 },
    ],
    attempts: [],
    inherited: [],
    gaps: [],
  });
  expect(deliveries.map(({ receiver, escalation }) => [receiver, escalation])).toEqual([
    ['lead', flush.escalation],
  ]);
});
