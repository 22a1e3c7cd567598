// How reassignments and returns are forecast, announced and recorded, also in a cluster and at a shift change.
import { describe, expect, it } from '@jest/globals';
import { TwoTeams } from '../../app/testing/two-teams.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import type { TimelineEvent } from '../../contract/timeline.ts';
import { HistoryService } from '../../explain/history/history.service.ts';
import { TimelineService } from '../../explain/timeline/timeline.service.ts';

const headings = ({ announcements }: TwoTeams): readonly string[] =>
  announcements.map((each) => each.split('\n')[0] ?? '').sort();

const BOTH_CHATS_TOLD = [
  'db-chat: [REASSIGNED] Mix to db',
  'db-chat: [RETURNED] Mix to platform',
  'db: [REASSIGNED] Mix to db',
  'db: [RETURNED] Mix to platform',
  'platform-chat: [REASSIGNED] Mix to db',
  'platform-chat: [RETURNED] Mix to platform',
];

async function eventsOf(teams: TwoTeams): Promise<readonly TimelineEvent[]> {
  const [alert] = teams.replica(0).firing;
  if (alert === undefined) throw new Error('no alert is firing');
  return (await teams.settle(teams.app.get(TimelineService).timeline(alert.labels)))?.events ?? [];
}

describe('a return', () => {
  it('is forecast after the last step, and drops the note', async () => {
    const teams = await TwoTeams.start();
    await teams.reassign('alice', 'db');
    expect(await teams.pagedWithin(6)).toEqual(['dan', 'dora']);
    const [next] = (await teams.list()).page[0]?.followUps ?? [];
    expect(next).toMatchObject({ returnsTo: 'platform', unless: 'acknowledged', alerts: 1 });
    const minutes = (Date.parse(next?.dueAt ?? '') - teams.cluster.nowMs) / MINUTE_MS;
    expect(await teams.pagedWithin(minutes - 0.05)).toEqual([]);
    expect(await teams.pagedWithin(0.1)).toEqual(['alice']);
    const reassigned = (await teams.list()).page[0]?.reassigned;
    expect(reassigned).toMatchObject({ kind: 'returned', holder: 'platform' });
    expect(reassigned).not.toHaveProperty('note');
  });

  it('is recorded as one in the timeline and the notification history', async () => {
    const teams = await TwoTeams.start();
    await teams.reassign('alice', 'db');
    await teams.pagedWithin(16);
    const [returned, sent] = (await eventsOf(teams)).slice(-2);
    expect(returned).toMatchObject({ reassignedTo: { name: 'platform' }, returnedFrom: 'db' });
    expect(sent).toMatchObject({ kind: 'sent', person: 'alice' });
    expect(sent).not.toHaveProperty('reason');
    const { flushes } = await teams.settle(teams.app.get(HistoryService).latest({}, 100));
    const outcomes = flushes.flatMap(({ integrations }) => integrations);
    expect(outcomes.flatMap(({ restartedBy }) => restartedBy ?? [])).toEqual(['return']);
    expect(flushes.flatMap(({ escalation }) => escalation?.reassignedTo ?? [])).toContain('db');
  });

  it('by a user is announced and recorded with their name', async () => {
    const teams = await TwoTeams.start();
    await teams.reassign('alice', 'db');
    await teams.reassign('dan', 'platform');
    await teams.pagedWithin(2);
    expect(headings(teams)).toEqual(BOTH_CHATS_TOLD);
    expect(teams.announcements.at(-1)).toMatch(
      /dan returned Mix from db to platform\.\nh1\nComment: dan says so/,
    );
    expect((await eventsOf(teams)).at(-2)).toMatchObject({ by: 'dan', reassignment: 'givenBack' });
  });
});

it('announces a reassignment instead of the end of the acknowledgement that it causes', async () => {
  const teams = await TwoTeams.start();
  await teams.acknowledge('alice');
  await teams.pagedWithin(2);
  await teams.reassign('alice', 'db');
  await teams.pagedWithin(2);
  expect(headings(teams)).toEqual([
    'db-chat: [REASSIGNED] Mix to db',
    'db: [REASSIGNED] Mix to db',
    'platform-chat: [ACKNOWLEDGED] Mix by alice',
    'platform-chat: [REASSIGNED] Mix to db',
  ]);
});

describe.each(TRANSPORTS)('a reassignment on three replicas with %s', (transport) => {
  const start = (): Promise<TwoTeams> => TwoTeams.start({ replicas: ['a', 'b', 'c'], transport });

  it('pages, announces and records each change once', async () => {
    const teams = await start();
    teams.cluster.network.fault = () => 100;
    await teams.reassign('alice', 'db');
    expect(await teams.pagedWithin(18)).toEqual(['dan', 'dora', 'alice']);
    expect(headings(teams)).toEqual(BOTH_CHATS_TOLD);
    const moves = (await eventsOf(teams)).flatMap(({ reassignedTo }) => reassignedTo?.name ?? []);
    expect(moves).toEqual(['db', 'platform']);
  });

  it('keeps its holder and returns after the replica that took the request is killed', async () => {
    const teams = await start();
    await teams.reassign('alice', 'db');
    expect(await teams.pagedWithin(1)).toEqual(['dan']);
    await Promise.all([teams.replicas.pop()?.kill(), teams.cluster.advance(0)]);
    expect(await teams.pressKey('alice')).toContain('now with db');
    expect(await teams.pagedWithin(18)).toEqual(['dora', 'alice']);
    expect(headings(teams)).toEqual(BOTH_CHATS_TOLD);
  });
});

describe('a reassigned alert at a shift change', () => {
  async function handedOver(): Promise<TwoTeams> {
    const teams = await TwoTeams.start({ handoverInMs: 5 * MINUTE_MS });
    await teams.reassign('alice', 'db');
    expect(await teams.pagedWithin(4)).toEqual(['dan', 'dora']);
    return teams;
  }

  it("pages only the target's new person, and returns to the own team's", async () => {
    const teams = await handedOver();
    expect(await teams.pagedWithin(20)).toEqual(['dan', 'bob']);
  });

  it.each(['dan', 'dora'])('can be acknowledged by %s', async (person) => {
    const teams = await handedOver();
    expect(await teams.pressKey(person)).toBe('Acknowledged 1 alert.');
    expect(await teams.pagedWithin(40)).toEqual([]);
  });

  it('can be taken back by the person who has come on call', async () => {
    const teams = await handedOver();
    await teams.reassign('bob', 'platform');
    expect(await teams.pagedWithin(20)).toEqual(['bob']);
  });
});
