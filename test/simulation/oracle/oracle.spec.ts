import { describe, expect, it } from '@jest/globals';
import type { Fault } from '../world/faults.ts';
import type { Delivery, Observations, Post } from '../observations.ts';
import type { Plan } from '../plan/plan.ts';
import { completePlan } from '../plan/saved-plan.ts';
import { judge } from './oracle.ts';

const SECOND = 1000;
const ID = 'Event/c0/i0';

function post(atSeconds: number, firing: boolean): Post {
  const sentMs = atSeconds * SECOND;
  return {
    id: ID,
    sender: 'source',
    senderName: 'src',
    firing,
    endsAtMs: Infinity,
    replica: 0,
    sentMs,
    acceptedMs: sentMs + 10,
  };
}

function delivery(integration: string, atSeconds: number, status: 'firing' | 'resolved'): Delivery {
  const atMs = atSeconds * SECOND;
  const alerts = { firing: [], resolved: [], [status]: [ID] };
  return {
    number: 0,
    integration,
    groupKey: 'g',
    replica: 1,
    atMs,
    respondedMs: atMs + 10,
    closedMs: atMs + 10,
    ...alerts,
  };
}

/** The alert fires from 100 s to 400 s, and is acknowledged at 190 s, between its two escalations. */
const FIRING = delivery('team/0', 110, 'firing');
const RESOLVED = delivery('team/0', 410, 'resolved');
const ESCALATED = delivery('phone/0', 170, 'firing');
const CORRECT = [
  FIRING,
  delivery('team/1', 110, 'firing'),
  ESCALATED,
  RESOLVED,
  delivery('team/1', 410, 'resolved'),
  delivery('phone/0', 410, 'resolved'),
];

/** Omits early notifications, because the cases do not keep to the flush times. Mutations test that check. */
function findings(
  deliveries: readonly Delivery[],
  changes: Partial<Plan> = {},
  rest: Partial<Observations> = {},
): string[] {
  const plan = completePlan({
    seed: 1,
    replicas: 3,
    database: false,
    sourceAlerts: [{ id: ID, severity: 'critical', firing: [] }],
    settings: {
      groupWaitMs: 10 * SECOND,
      groupIntervalMs: 20 * SECOND,
      repeatIntervalMs: 180 * SECOND,
      peerTimeoutMs: 5 * SECOND,
      escalation: { by: 'follow-ups', afterMs: 60 * SECOND },
    },
    endMs: 660 * SECOND,
    ...changes,
  });
  return judge({
    plan,
    posts: [post(100, true), post(400, false)],
    acknowledgements: [
      { ids: [ID], replica: 0, sentMs: 190 * SECOND, acceptedMs: 190 * SECOND, acknowledged: [ID] },
    ],
    deliveries: deliveries.toSorted((a, b) => a.atMs - b.atMs),
    silences: [],
    calls: [],
    rejections: [],
    finalStates: [],
    earlierStates: [],
    downtimes: [],
    ...rest,
  })
    .filter(({ kind }) => kind !== 'early notification')
    .map(({ kind, cause }) => (cause === undefined ? kind : `${kind} (${cause})`));
}

const omit = (...omitted: Delivery[]) => CORRECT.filter((each) => !omitted.includes(each));
const add = (...args: Parameters<typeof delivery>) => [...CORRECT, delivery(...args)];

describe('the oracle', () => {
  it('accepts correct notifications', () => {
    expect(findings(CORRECT)).toEqual([]);
  });

  it.each([
    ['lost', 'an alert that is never notified', omit(FIRING, RESOLVED)],
    ['lost', 'a missing resolved notification', omit(RESOLVED)],
    [
      'late',
      'a notification one peer timeout after the flush',
      [...omit(FIRING), delivery('team/0', 126, 'firing')],
    ],
    ['falsely resolved', 'a resolution while the alert fires', add('team/0', 200, 'resolved')],
    ['falsely firing', 'a page after the resolution', add('team/0', 500, 'firing')],
    ['early escalation', 'an escalation before its delay', add('phone/0', 150, 'firing')],
    [
      'acknowledged escalation',
      'an escalation of an acknowledged alert',
      add('lead/0', 230, 'firing'),
    ],
    ['acknowledged repeat', 'a repeat of an acknowledged alert', add('team/0', 300, 'firing')],
    ['duplicate', 'a second notification', add('team/0', 115, 'firing')],
  ])('reports "%s" for %s', (kind, _case, deliveries) => {
    expect(findings(deliveries)).toContain(kind);
  });

  it('reports a page during a planned silence', () => {
    const silence = { group: 'Event/c0', during: [0, 150 * SECOND] } as const;
    expect(findings(CORRECT, { plannedSilences: [{ ...silence, change: 'kept' }] })).toContain(
      'muted',
    );
  });

  it.each([
    [300, []],
    [130, ['lost', 'lost']],
  ])(
    'judges a short alert during an outage until %i s, before a silence',
    (untilSeconds, expected) => {
      const silence = { group: 'Event/c0', during: [290 * SECOND, Infinity] } as const;
      const changes: Partial<Plan> = {
        plannedSilences: [{ ...silence, change: 'kept' }],
        faults: [
          {
            kind: 'receiver fails',
            atMs: 90 * SECOND,
            forMs: (untilSeconds - 90) * SECOND,
          },
        ],
      };
      const rest = { posts: [post(100, true), post(128, false)], acknowledgements: [] };
      expect(findings([], changes, rest)).toEqual(expected);
    },
  );

  it('tolerates a duplicate after a lost response', () => {
    const unanswered = { ...FIRING, respondedMs: undefined };
    const deliveries = [...omit(FIRING), unanswered, delivery('team/0', 115, 'firing')];
    expect(findings(deliveries)).toEqual(['duplicate (unknown outcome)']);
  });

  it.each([
    [114, 130, 'duplicate'],
    [116, 112, 'duplicate'],
    [116, 130, 'duplicate (unknown outcome)'],
  ])(
    "judges a peer's duplicate at %i s of a request answered at %i s",
    (at, responded, expected) => {
      const slow = { ...FIRING, respondedMs: responded * SECOND, closedMs: responded * SECOND };
      const duplicate = { ...delivery('team/0', at, 'firing'), replica: 2 };
      expect(findings([...omit(FIRING), slow, duplicate])).toEqual([expected]);
    },
  );

  it('tolerates one failover from an aborted request, but no resend', () => {
    const aborted = { ...FIRING, replica: 0, respondedMs: undefined, closedMs: 120 * SECOND };
    const later = [116, 121].map((seconds) => delivery('team/0', seconds, 'firing'));
    expect(findings([...omit(FIRING), aborted, ...later])).toEqual([
      'duplicate (unknown outcome)',
      'duplicate',
    ]);
  });

  it('expects a digest from a rate-limited chat only while responses reach the replicas', () => {
    const period = { atMs: 90 * SECOND, forMs: 80 * SECOND };
    const limit: Fault = { kind: 'receiver is rate limited', everyMs: 5000, ...period };
    const lost: Fault = { kind: 'receiver responses are lost', ...period };
    const sentAt = (seconds: number): Delivery[] =>
      CORRECT.map((each) => (each === FIRING ? delivery('team/0', seconds, 'firing') : each));
    expect(findings(sentAt(180), { faults: [limit] })).toContain('late');
    expect(findings(sentAt(180), { faults: [lost] })).toContain('late');
    expect(findings(sentAt(180), { faults: [limit, lost] })).toEqual([]);
    expect(findings(sentAt(300), { faults: [limit, lost] })).toContain('late');
  });

  it.each([
    [[], 114, []],
    [[], 116, ['late']],
    [[0], 124, []],
    [[0], 126, ['late']],
    [[0, 2], 126, []],
  ])('judges a page, with replicas %j paused, at %i s', (paused, at, expected) => {
    const faults = paused.map((replica): Fault => ({
      kind: 'freeze',
      replica,
      atMs: 101_000,
      forMs: 50_000,
    }));
    const deliveries = [...omit(FIRING), delivery('team/0', at, 'firing')];
    expect(findings(deliveries, { faults }).filter((each) => each === 'late')).toEqual(expected);
  });

  it('reports a firing that a flush saw, and that is reported only as resolved', () => {
    const rest = { posts: [post(100, true), post(128, false)], acknowledgements: [] };
    const resolutions = ['team/0', 'team/1'].map((each) => delivery(each, 135, 'resolved'));
    expect(findings(resolutions, {}, rest)).toContain('lost');
  });

  it.each([
    ['all replicas', {}, []],
    ['one replica', { replica: 0 }, ['lost', 'lost']],
    ['one integration', { integration: 'team/1' }, ['lost']],
  ])(
    'judges an alert that is sent only as resolved after an outage of %s',
    (_case, scope, expected) => {
      const faults: Fault[] = [{ kind: 'receiver fails', atMs: 105_000, forMs: 20_000, ...scope }];
      const rest = { posts: [post(100, true), post(114, false)], acknowledgements: [] };
      const resolutions = ['team/0', 'team/1'].map((each) => delivery(each, 126, 'resolved'));
      expect(findings(resolutions, { faults }, rest)).toEqual(expected);
    },
  );

  it.each([
    [4, []],
    [100, ['lost']],
  ])('judges a missing resolution after a crash %i ms into the page', (afterMs, expected) => {
    const crash = {
      kind: 'crash',
      replica: 1,
      fromMs: FIRING.atMs + afterMs,
      toMs: 115_000,
    } as const;
    expect(findings(omit(RESOLVED), {}, { downtimes: [crash] })).toEqual(expected);
  });

  it.each([
    [[0], []],
    [[0, 1, 2], ['lost']],
  ])(
    'judges a missing resolution that replicas %j got during a partition',
    (replicas, expected) => {
      const faults: Fault[] = [{ kind: 'partition', side: [0], atMs: 300_000, forMs: Infinity }];
      const posts = [
        post(100, true),
        ...replicas.map((replica) => ({ ...post(400, false), replica })),
      ];
      expect(findings(omit(RESOLVED), { faults }, { posts })).toEqual(expected);
    },
  );

  it.each([
    [20, 'acknowledged repeat'],
    [200, 'acknowledged repeat (several faults)'],
  ])('judges an ignored acknowledgement after two faults at %i s', (at, expected) => {
    const faults = [0, 2].map((replica): Fault => ({
      kind: 'freeze',
      replica,
      atMs: at * SECOND,
      forMs: SECOND,
    }));
    expect(findings(add('team/0', 300, 'firing'), { faults })).toEqual([expected]);
  });

  it('reports a retry with a new idempotency key', () => {
    const retriedWith = (idempotencyKey: string): string[] =>
      findings([
        ...omit(FIRING),
        { ...FIRING, respondedMs: undefined, idempotencyKey: 'a' },
        { ...delivery('team/0', 115, 'firing'), idempotencyKey },
      ]);
    expect(retriedWith('a')).toEqual(['duplicate (unknown outcome)']);
    expect(retriedWith('b')).toContain('new idempotency key');
  });

  it('tolerates a resend after a failover from a rejected request only if the two differ', () => {
    const pending = { replica: 0, closedMs: 112 * SECOND };
    const judged = (status: 'firing' | 'resolved'): string[] => {
      const rejections = [{ ...delivery('team/0', 104, status), ...pending }];
      return findings(add('team/0', 115, 'firing'), {}, { rejections });
    };
    expect(judged('resolved')).toEqual(['duplicate (unknown outcome)']);
    expect(judged('firing')).toEqual(['duplicate']);
  });

  it('tolerates that resend only until the next flush is overdue', () => {
    const rejections = [{ ...delivery('team/0', 104, 'resolved'), replica: 0, closedMs: 112_000 }];
    expect(findings(add('team/0', 185, 'firing'), {}, { rejections })).toEqual(['duplicate']);
  });

  it("expects the correction of an isolated replica's false resolution once the partition heals", () => {
    const faults: Fault[] = [{ kind: 'partition', side: [1], atMs: 115_000, forMs: 100_000 }];
    const correctedAt = (seconds: number): string[] =>
      findings([...add('team/0', 140, 'resolved'), delivery('team/0', seconds, 'firing')], {
        faults,
      });
    expect(correctedAt(250)).toEqual(['falsely resolved (partition)']);
    expect(correctedAt(320)).toContain('late');
  });

  it.each([
    [80, 'duplicate'],
    [0, 'duplicate (partition)'],
  ])('judges a duplicate during a database outage from %i s', (from, expected) => {
    const faults: Fault[] = [
      { kind: 'database is down', atMs: from * SECOND, forMs: 140 * SECOND },
    ];
    const deliveries = [...CORRECT, { ...delivery('team/0', 115, 'firing'), replica: 0 }];
    expect(findings(deliveries, { faults })).toEqual([expected]);
  });

  it('tolerates a duplicate from the other side of a partition, but no lost page', () => {
    const faults: Fault[] = [{ kind: 'partition', side: [0], atMs: 0, forMs: 300 * SECOND }];
    const duplicateFrom = (replica: number): string[] =>
      findings([...CORRECT, { ...delivery('team/0', 115, 'firing'), replica }], { faults });
    expect(duplicateFrom(0)).toEqual(['duplicate (partition)']);
    expect(duplicateFrom(2)).toEqual(['duplicate']);
    expect(findings(omit(FIRING, RESOLVED), { faults })).toContain('lost');
  });

  it('expects the page from a peer when the replica that accepted the alert crashes', () => {
    const crash = { kind: 'crash', replica: 0, fromMs: 101 * SECOND, toMs: Infinity } as const;
    expect(findings(omit(FIRING, RESOLVED), {}, { downtimes: [crash] })).toContain('lost');
  });
});

describe('the oracle, with two senders', () => {
  const prometheus = (
    senderName: string,
    replica: number,
    atSeconds: number,
    firing: boolean,
  ): Post => ({
    ...post(atSeconds, firing),
    sender: 'prometheus',
    senderName,
    replica,
    startsAtMs: (firing ? 100 : 10) * SECOND,
    endsAtMs: (firing ? 300 : 50) * SECOND,
  });
  /** The alert fires at replica 0 from 100 s to 300 s. At 102 s, the second sender resends an old resolution. */
  const judged = (oldResolutionAt: number, deliveries: readonly Delivery[]) =>
    findings(
      deliveries,
      {},
      {
        posts: [prometheus('p0', 0, 100, true), prometheus('p2', oldResolutionAt, 102, false)],
        acknowledgements: [],
      },
    );

  it('accepts flapping while they disagree', () => {
    const flapping = ['team/0', 'team/1'].flatMap((integration) => [
      delivery(integration, 110, 'firing'),
      delivery(integration, 130, 'resolved'),
      delivery(integration, 150, 'firing'),
      delivery(integration, 310, 'resolved'),
    ]);
    expect(judged(2, flapping)).toEqual([]);
  });

  it('reports a lost page if an old resolution at another replica swallows a firing', () => {
    expect(judged(2, [])).toEqual(['lost', 'lost']);
  });

  it('expects no page if the old resolution reaches the same replica, as in Alertmanager', () => {
    expect(judged(0, [])).toEqual([]);
  });
});
