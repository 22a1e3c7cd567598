import { describe, expect, it } from '@jest/globals';
import type { Alert } from '../../alerts/alert.ts';
import type { Caller } from '../../api/access/caller.ts';
import { alertListQuery } from '../../api/ext/alerts/alert-list-query.ts';
import { AlertsService } from '../../api/ext/alerts/alerts.service.ts';
import { EscalationsService } from '../responding/incidents/escalations.service.ts';
import { ALICE, BOB, ExampleTeam } from '../../app/testing/example-team.ts';
import type { Behavior } from '../../app/testing/mock-twilio.ts';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import { finish } from '../../base/time-slices.ts';
import { formatDelivery, formatTimeline } from '../../cli/commands/timeline-text.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { deliveryName, recipientName } from '../../contract/recipient-names.ts';
import { ClusterReceiverHealth } from '../../generation/cluster-receiver-health.ts';
import { ReceiverTester } from '../../receivers/receiver-test.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';

const STEPS = /steps: &steps\n(?: {8}- .*\n)+/;
const CALL_STEPS = 'steps: &steps [{ by: call }, { after: 10m, by: call, to: backup }]\n';
const withCallSteps = (text: string): string => text.replace(STEPS, CALL_STEPS);

/** Resolves when the first call about `Outage` is due. */
async function paging(behavior: Behavior, edit = withCallSteps): Promise<ExampleTeam> {
  const team = await ExampleTeam.start({ edit });
  team.twilio.behaviors.set(ALICE, behavior);
  team.fire('Outage');
  await team.cluster.advance(31_000);
  return team;
}

function unacknowledged(team: ExampleTeam): readonly string[] {
  const { firing, parts } = team.replica(-1);
  const open = firing.filter(
    (each) => !parts.app.get(Acknowledgements).of(each, team.cluster.nowMs),
  );
  return open.map(({ labels }) => labels.get('alertname'));
}

async function callEvents(team: ExampleTeam, alertname = 'Outage'): Promise<readonly string[]> {
  const { events = [] } = (await team.timeline(alertname)) ?? {};
  return events.flatMap(({ kind, person, call }) => (call ? `${person} ${kind} ${call}` : []));
}

async function failingContacts(team: ExampleTeam): Promise<readonly string[]> {
  const health = team.replica(-1).parts.app.get(ClusterReceiverHealth);
  const { integrations } = await team.settle(health.read());
  const failing = integrations.filter(({ failingSinceMs }) => failingSinceMs !== undefined);
  return [...new Set(failing.map(({ name }) => name))];
}

async function testCall(team: ExampleTeam): Promise<string> {
  const tester = team.replica(1).parts.app.get(ReceiverTester);
  return JSON.stringify(await team.settle(tester.test('alice', { method: 'call' })));
}

describe.each(TRANSPORTS)('the example with %s', (transport) => {
  it.each([
    [3000, 8000],
    [22_000, 12_000],
    [45_000, 15_000],
  ])(
    'needs at most three calls for 30 incidents, answered after %i ms',
    async (ringMs, listenMs) => {
      const team = await ExampleTeam.start({ transport });
      Object.assign(team.twilio, { ringMs, listenMs });
      for (let i = 0; i < 30; i++) {
        team.fire(`Incident${i}`);
        await team.cluster.advance(2000);
      }
      await team.cluster.advance(3 * MINUTE_MS);
      expect(unacknowledged(team)).toEqual([]);
      expect(team.calls.filter((call) => !call.endsWith('alice completed'))).toEqual([]);
      expect(team.calls.length).toBeLessThanOrEqual(3);
    },
  );
});

describe('a call that does not ring', () => {
  it('escalates after 45 seconds if it fails, and tells the backup', async () => {
    const team = await paging('failed');
    await team.cluster.advance(5 * MINUTE_MS);
    expect(team.calls).toEqual(['0s alice failed', '45s bob completed']);
    expect(team.twilio.calls[1]?.speech).toBe(
      'Critical alert: Outage. alice could not be reached. Press 1 to acknowledge.',
    );
    expect(await callEvents(team)).toEqual(['alice failed failed', 'bob sent acknowledged']);
  });

  it('tells the backup of a number that the provider rejects', async () => {
    const team = await paging('invalid number');
    await team.untilCall(1);
    expect(team.twilio.calls[0]?.speech).toContain('alice could not be reached.');
  });

  it('does not call a person unreachable whom another method has reached', async () => {
    const team = await paging('failed', (text) => text);
    await team.untilCall(2);
    expect(team.twilio.calls[1]?.speech).toBe(
      'Critical alert: Outage. alice was paged and has not acknowledged. Press 1 to acknowledge.',
    );
  });

  it('is repeated soon if the line is busy, without paging the backup', async () => {
    const team = await paging('busy');
    team.twilio.behaviors.clear();
    await team.cluster.advance(5 * MINUTE_MS);
    expect(team.calls).toEqual(['0s alice busy', '30s alice completed']);
    expect(await callEvents(team)).toEqual(['alice failed busy', 'alice sent acknowledged']);
    const timeline = await team.timeline('Outage');
    expect(timeline && formatTimeline(timeline)).toMatch(
      /alice \(call\) not connected: the line was busy\n.*alice \(call\) answered and acknowledged\n/,
    );
  });

  it('escalates if the line stays busy, and is then repeated only by regular flushes', async () => {
    const team = await paging('busy');
    team.twilio.behaviors.set(BOB, 'hang up');
    await team.cluster.advance(4 * MINUTE_MS);
    expect(team.calls).toEqual([
      '0s alice busy',
      '30s alice busy',
      '45s bob completed',
      '60s alice busy',
      '90s alice busy',
      '183s alice busy',
    ]);
  });
});

describe('a line that stays busy', () => {
  it('is redialed three times, and then called at most once a minute, for any number of incidents', async () => {
    const team = await ExampleTeam.start({ replicas: ['a'], edit: withCallSteps });
    team.twilio.behaviors.set(ALICE, 'busy').set(BOB, 'hang up');
    for (let i = 0; i < 6; i++) {
      team.fire(`Incident${i}`);
      await team.cluster.advance(10_000);
    }
    await team.cluster.advance(10 * MINUTE_MS);
    const timesMs = team.twilio.calls.filter(({ to }) => to === ALICE).map(({ atMs }) => atMs);
    const gapsMs = timesMs.slice(1).map((atMs, i) => atMs - (timesMs[i] ?? 0));
    expect(gapsMs.filter((ms) => ms < MINUTE_MS)).toEqual([30_000, 30_000, 30_000]);
    expect(gapsMs.length).toBeGreaterThan(6);
  });
});

describe('a call that rings', () => {
  it.each([
    ['no-answer', 'unanswered'],
    ['voicemail', 'unanswered'],
    ['hang up', 'answered'],
  ] as const)('is delivered, but acknowledges nothing: %s', async (behavior, outcome) => {
    const team = await paging(behavior);
    expect(await callEvents(team)).toEqual(['alice sent queued']);
    await team.cluster.advance(4 * MINUTE_MS);
    expect(await callEvents(team)).toEqual([`alice sent ${outcome}`]);
    expect([team.calls.length, unacknowledged(team)]).toEqual([1, ['Outage']]);
  });

  it('holds the line for the pages of all teams, which the next call announces together', async () => {
    const team = await paging('no-answer', (text) =>
      withCallSteps(text).replace('[erin,', '[alice,'),
    );
    team.twilio.behaviors.clear();
    team.fire('Latency');
    team.fire('Refunds', 'payments');
    await team.cluster.advance(3 * MINUTE_MS);
    expect(team.calls).toEqual(['0s alice no-answer', '62s alice completed']);
    expect(team.twilio.calls[1]?.reply).toBe('Acknowledged 2 alerts.');
  });

  it('holds the line after the replica that placed it has crashed', async () => {
    const team = await paging('no-answer');
    await team.kill('a');
    team.twilio.behaviors.clear();
    team.fire('Latency');
    await team.cluster.advance(3 * MINUTE_MS);
    expect(team.calls).toEqual(['0s alice no-answer', '62s alice completed']);
  });

  it('keeps a test call from taking the line', async () => {
    const team = await paging('no-answer');
    await team.cluster.advance(40_000);
    expect(await testCall(team)).toContain('test call not placed');
    expect(team.calls).toHaveLength(1);
  });
});

describe('a call whose outcome does not arrive', () => {
  async function isReported(team: ExampleTeam): Promise<boolean> {
    const health = team.replica(-1).parts.app.get(ClusterReceiverHealth);
    const { integrations } = await team.settle(health.read());
    return integrations.some(({ unreportedCallAtMs }) => unreportedCallAtMs !== undefined);
  }

  it('is reported after two minutes, until the outcome of a later call arrives', async () => {
    const team = await paging('hang up');
    team.twilio.losesCallbacks = true;
    await team.cluster.advance(MINUTE_MS);
    expect(await isReported(team)).toBe(false);
    await team.cluster.advance(MINUTE_MS);
    expect([await isReported(team), await failingContacts(team)]).toEqual([true, []]);

    await team.cluster.advance(MINUTE_MS);
    team.twilio.losesCallbacks = false;
    expect(await testCall(team)).toMatch(
      /an earlier call never arrived.*--web.external-url.*"callId"/,
    );
    expect(await isReported(team)).toBe(true);
    await team.cluster.advance(MINUTE_MS);
    expect(await isReported(team)).toBe(false);
  });
});

describe('a call that is canceled', () => {
  const alertOf = (team: ExampleTeam, name: string): readonly Alert[] =>
    team.replica(0).firing.filter(({ labels }) => labels.get('alertname') === name);

  async function acknowledge(team: ExampleTeam, name: string): Promise<void> {
    const request = { by: 'alice', via: 'api', comment: '', forMs: 0 } as const;
    const acknowledgements = team.replica(0).parts.app.get(Acknowledgements);
    const alerts = alertOf(team, name);
    await team.settle(acknowledgements.add({ ...request, alerts }, team.cluster.nowMs));
  }

  /** The state of alice's call in the alert list, and in `tocsin explain`. */
  async function statesOf(team: ExampleTeam, name: string): Promise<readonly unknown[]> {
    const service = team.replica(0).parts.app.get(AlertsService);
    const query = alertListQuery.parse({ filter: [`alertname="${name}"`] });
    const list = await team.settle(service.cachedList(query));
    const [row] = finish(service.groupsPage(list, { limit: 1, offset: 0 }, 1)).page;
    const { receivers = [] } = (await team.timeline(name)) ?? {};
    const delivery = receivers.find(
      (each) =>
        (each.method ?? each.integrations[0]?.method) === 'call' &&
        !deliveryName(each).startsWith('bob'),
    );
    const listed = row?.receivers.find((each) => recipientName(each) === 'alice (call)');
    expect(row?.receivers.map(recipientName)).toContain('alice (email)');
    return [listed?.state, delivery && formatDelivery(delivery)];
  }

  /** The call about `Latency` waits for the one about `Outage`. */
  async function waiting(edit = (text: string) => text): Promise<ExampleTeam> {
    const team = await paging('no-answer', edit);
    team.fire('Latency');
    await team.cluster.advance(33_000);
    expect(await statesOf(team, 'Latency')).toEqual(['waiting', 'being notified']);
    await acknowledge(team, 'Latency');
    return team;
  }

  it('is not shown as failed or pending after an acknowledgement', async () => {
    const team = await waiting();
    const canceled = [undefined, 'not notified: canceled by an acknowledgement'];
    expect(await statesOf(team, 'Latency')).toEqual(canceled);
    await team.cluster.advance(6 * MINUTE_MS);
    expect(await statesOf(team, 'Latency')).toEqual(canceled);
  });

  it('is canceled in the first step too', async () => {
    const team = await waiting((text) =>
      text.replace(STEPS, 'steps: &steps [{ by: call }, { after: 0s, by: email }]\n'),
    );
    await team.cluster.advance(3 * MINUTE_MS);
    expect(team.calls).toEqual(['0s alice no-answer']);
    const canceled = [undefined, 'not notified: canceled by an acknowledgement'];
    expect(await statesOf(team, 'Latency')).toEqual(canceled);
  });

  it('is not shown as pending after its recipient has escalated', async () => {
    const team = await waiting();
    team.twilio.behaviors.set(BOB, 'no-answer');
    const service = team.replica(0).parts.app.get(EscalationsService);
    const alerts = alertOf(team, 'Latency');
    const { id } = await team.settle(service.preview(alerts, 'alice'));
    const request = { preview: id, by: 'alice' };
    const caller = stub<Caller>({ identity: undefined, address: undefined });
    await team.settle(service.escalate(alerts, { ...request, authorize: () => undefined }, caller));
    await team.cluster.advance(2 * MINUTE_MS);
    const skipped = 'not notified: skipped, because the alert was escalated or reassigned';
    expect(await statesOf(team, 'Latency')).toEqual([undefined, skipped]);
  });

  it.each(['failed', 'invalid number'] as const)(
    'stays undelivered after an acknowledgement if it was attempted: %s',
    async (behavior) => {
      const team = await paging(behavior, (text) => text);
      await team.cluster.advance(5000);
      await acknowledge(team, 'Outage');
      const failed = expect.stringContaining('delivery failed');
      expect(await statesOf(team, 'Outage')).toEqual(['failed', failed]);
    },
  );
});

describe('a status callback', () => {
  it('delays the next call by at most two minutes if it is lost', async () => {
    const team = await paging('hang up');
    team.twilio.losesCallbacks = true;
    team.fire('Latency');
    await team.cluster.advance(4 * MINUTE_MS);
    expect(team.calls).toEqual(['0s alice completed', '120s alice completed']);
  });

  it('is not awaited after a key press', async () => {
    const team = await paging('acknowledge');
    team.twilio.losesCallbacks = true;
    team.fire('Latency');
    await team.cluster.advance(4 * MINUTE_MS);
    expect(team.calls).toEqual(['0s alice completed', '49s alice completed']);
  });

  it('escalates immediately if it reports a failure late', async () => {
    const team = await paging('failed');
    team.twilio.losesCallbacks = true;
    await team.cluster.advance(199_000);
    await team.post(team.twilio.calls[0]?.statusUrl ?? '', 'CallStatus=failed');
    await team.cluster.advance(2000);
    expect(team.calls.slice(1)).toEqual([expect.stringMatching(/^20[01]s bob/)]);
  });

  it('has no effect if it is repeated, or reports an earlier state', async () => {
    const team = await paging('hang up');
    await team.cluster.advance(MINUTE_MS);
    for (const status of ['completed', 'ringing', 'busy', 'failed'])
      await team.post(team.twilio.calls[0]?.statusUrl ?? '', `CallStatus=${status}&Digits=1`);
    await team.cluster.advance(3 * MINUTE_MS);
    expect(await callEvents(team)).toEqual(['alice sent answered']);
    expect([team.calls.length, unacknowledged(team)]).toEqual([1, ['Outage']]);
  });

  it('is rejected with an unknown status, or an altered or expired URL', async () => {
    const team = await paging('acknowledge');
    const url = team.twilio.calls[0]?.statusUrl ?? '';
    const statusOf = async (target: string, status = 'failed'): Promise<number> =>
      (await team.post(target, `CallStatus=${status}`)).status;
    expect(await statusOf(url, 'engaged')).toBe(400);
    expect(await statusOf(`${url}0`)).toBe(404);
    expect(await statusOf(url.replace('/ack/0', '/ack/1'))).toBe(404);
    team.cluster.skip(3 * HOUR_MS);
    expect(await statusOf(url)).toBe(410);
  });

  it('is not required: without it, an accepted call is delivered and holds no line', async () => {
    const team = await paging('no-answer', (text) =>
      withCallSteps(text).replace(/ *StatusCallback:.*\n/, ''),
    );
    team.fire('Latency');
    await team.cluster.advance(4 * MINUTE_MS);
    expect(team.calls).toEqual(['0s alice no-answer', '31s alice busy']);
    expect(await callEvents(team, 'Latency')).toEqual([]);
  });
});

describe('a shift check', () => {
  /** bob's shift begins 62 minutes after the replicas start, so his check is due a minute later. */
  const beforeHandover = (text: string): string =>
    withCallSteps(text).replace('2026-01-05T09:00', '2035-12-18T14:02');

  it('waits for a page that is ringing the same phone', async () => {
    const team = await ExampleTeam.start({
      edit: (text) => beforeHandover(text).replace('[{ by: call }', '[{ by: call, to: backup }'),
    });
    team.twilio.behaviors.set(BOB, 'no-answer');
    team.fire('Outage');
    await team.cluster.advance(3 * MINUTE_MS);
    expect(team.calls).toEqual(['0s bob no-answer', expect.stringMatching(/^6\ds bob no-answer/)]);
    expect(team.twilio.calls[1]?.speech).toMatch(
      /^On-call check: .* 14:02 Central European Time until/,
    );
  });

  it('is reported as not sent if the call fails', async () => {
    const team = await ExampleTeam.start({
      replicas: ['a'],
      edit: (text) => beforeHandover(text).replace('within: 30m', 'within: 2m'),
    });
    team.twilio.behaviors.set(BOB, 'failed');
    await team.cluster.advance(5 * MINUTE_MS);
    expect(team.cluster.descriptions.at(-1)).toContain('could not be sent');
    expect(await failingContacts(team)).toEqual(['bob/http']);
  });
});

describe('a failing contact method', () => {
  it('includes a line that is still busy after the redials, until a call reaches the phone', async () => {
    const team = await paging('busy');
    team.twilio.behaviors.set(BOB, 'hang up');
    await team.cluster.advance(70_000);
    expect(await failingContacts(team)).toEqual([]);
    await team.cluster.advance(30_000);
    expect(await failingContacts(team)).toEqual(['alice/http']);
    team.twilio.behaviors.set(ALICE, 'no-answer');
    await team.untilCall(6);
    expect(await failingContacts(team)).toEqual(['alice/http']);
    await team.cluster.advance(2 * MINUTE_MS);
    expect(await failingContacts(team)).toEqual([]);
  });

  it.each(['invalid number', 'failed'] as const)(
    'stays visible on all replicas until it next succeeds: %s',
    async (behavior) => {
      const team = await paging(behavior);
      await team.cluster.advance(5 * MINUTE_MS);
      await team.kill('a');
      await team.cluster.advance(MINUTE_MS);
      expect([unacknowledged(team), await failingContacts(team)]).toEqual([[], ['alice/http']]);
      team.twilio.behaviors.clear();
      await testCall(team);
      expect(await failingContacts(team)).toEqual(['alice/http']);
      await team.cluster.advance(MINUTE_MS);
      expect(await failingContacts(team)).toEqual([]);
    },
  );
});
