import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import type { MuteDecision } from '../../alerts/muting.ts';
import { type Clock, sleep } from '../../base/clock.ts';
import { stub } from '../../base/testing/stub.ts';
import type { Lease } from '../../cluster/leases/lease.ts';
import { FIRST_REPLICA } from '../../cluster/testing/first-replica.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { DestinationQueues, Peers } from '../dependencies.ts';
import type { Flush } from '../flush.ts';
import { FlushDeadline, FlushRun } from '../flush-run.ts';
import { nameOf } from '../notifier.ts';
import { failing, instances, integration, PipelineLab, SENT } from '../testing/pipeline-lab.ts';
import { WaitBudget } from '../attempts/wait-budget.ts';
import { waitForPeers } from './wait.ts';
import { alsoUndelivered, owedFor } from '../obligations.ts';

const SECOND = 1000;

let lab: PipelineLab;
beforeEach(() => {
  lab = new PipelineLab();
});

describe('in a cluster', () => {
  it('reads the notification log after the peer wait', async () => {
    const target = integration();
    const handled = lab.pipeline([target], {}, lab.position(15)).handle(lab.flush(lab.firing('1')));
    await lab.clock.advance(14 * SECOND);
    // Another replica sends it meanwhile.
    await lab.sentElsewhere('1');
    await lab.clock.advance(SECOND);
    expect(await handled).toMatchObject({ integrations: [{ kind: 'skipped', reason: 'none' }] });
    expect(target.received).toEqual([]);
  });

  it('does not count the alerts that a peer has notified as changed', async () => {
    const target = integration();
    const [known, added] = [lab.firing('1'), lab.firing('2')];
    const handled = lab.pipeline([target], {}, lab.position(15)).handle(lab.flush(known, added));
    await lab.sentElsewhere('1');
    await lab.clock.advance(15 * SECOND);
    await handled;
    expect(target.received.map(({ changed }) => changed)).toEqual([[added]]);
  });

  it('omits from a retry the alerts that a peer has sent as resolved', async () => {
    const target = integration([failing(true), SENT]);
    const handled = lab
      .pipeline([target], {}, lab.position(0))
      .handle(lab.flush(lab.firing('1'), lab.firing('2')));
    await lab.clock.advance(0);
    await lab.sentElsewhere('1', 'resolved', '1');
    await lab.clock.advance(10 * SECOND);
    expect(await handled).toMatchObject({ integrations: [{ kind: 'sent', attempts: 2 }] });
    expect(target.received.map(instances)).toEqual([['1:firing', '2:firing'], ['2:firing']]);
    const key = { groupName: 'r', integration: 'webhook', index: 0 };
    expect(lab.memory.of(key).query('{}:{}')?.firing).toHaveLength(1);
  });

  it('retries with the same alerts and idempotency key', async () => {
    const target = integration([failing(true), SENT]);
    await lab.handle(
      lab.pipeline([target], {}, lab.position(0)),
      lab.flush(lab.firing('1')),
      SECOND,
    );
    expect(target.received).toHaveLength(2);
    const [first, second] = target.received;
    expect(second).toEqual({ ...first, addWarning: expect.any(Function) });
  });

  it('stops retrying once a peer has sent the notification', async () => {
    const target = integration([failing(true), SENT]);
    const handled = lab.pipeline([target], {}, lab.position(0)).handle(lab.flush(lab.firing('1')));
    await lab.clock.advance(0);
    await lab.sentElsewhere('1');
    await lab.clock.advance(10 * SECOND);
    expect(await handled).toMatchObject({
      success: true,
      integrations: [{ kind: 'settled elsewhere', reason: 'first notification', attempts: 1 }],
    });
    expect(target.received).toHaveLength(1);
  });

  it('reports no failure if a peer has sent the notification during the last backoff', async () => {
    const target = integration([failing(true)]);
    const flush = { ...lab.flush(lab.firing('1')), timeoutMs: SECOND };
    const handled = lab.pipeline([target], {}, lab.position(0)).handle(flush);
    await lab.clock.advance(SECOND / 2);
    await lab.sentElsewhere('1');
    await lab.clock.advance(SECOND);
    expect(await handled).toMatchObject({
      success: true,
      integrations: [{ kind: 'settled elsewhere' }],
    });
  });

  it('does not retry for longer if the wait was shorter than its limit', async () => {
    const flush = {
      ...lab.flush(lab.firing('1')),
      timeoutMs: 20 * SECOND,
      peerWaitMs: 30 * SECOND,
    };
    let endedMs = 0;
    void lab
      .pipeline([integration([failing(true)])], {}, lab.position(5))
      .handle(flush)
      .then(() => (endedMs = lab.clock.now()));
    await lab.clock.advance(60 * SECOND);
    expect(endedMs - flush.nowMs).toBe(25 * SECOND);
  });

  it('notifies after the wait if no peer has', async () => {
    const target = integration();
    const handled = lab.pipeline([target], {}, lab.position(15)).handle(lab.flush(lab.firing('1')));
    await lab.clock.advance(15 * SECOND - 1);
    expect(target.received).toEqual([]);
    await lab.clock.advance(1);
    expect(await handled).toMatchObject({ integrations: [{ kind: 'sent' }] });
  });

  it('does not send an alert as firing after a peer has sent it as resolved', async () => {
    await lab.sentElsewhere('1', 'firing');
    const target = integration();
    const subject = lab.pipeline([target], {}, lab.position(15));
    const alone = subject.handle(lab.flush(lab.firing('1')));
    const withAnother = subject.handle(lab.flush(lab.firing('1'), lab.firing('2')));
    await lab.clock.advance(5 * SECOND);
    await lab.sentElsewhere('1', 'resolved');
    await lab.clock.advance(10 * SECOND);
    expect(await alone).toMatchObject({ success: true, integrations: [{ kind: 'skipped' }] });
    await withAnother;
    expect(target.received.map(instances)).toEqual([['2:firing']]);
    const [entry] = lab.memory.entries();
    expect(entry?.firing).toHaveLength(1);
  });

  describe('an alert that resolves during the wait', () => {
    async function flushWith(peer: () => Promise<void>): Promise<string[][]> {
      const target = integration();
      const due = lab.flush(lab.firing('1'), lab.firing('2'));
      const { alert } = lab.firing('1');
      const ended = {
        alert: { ...alert, endsAtMs: due.nowMs + SECOND },
        status: 'resolved',
      } as const;
      const flush = { ...due, alertsNow: () => [ended, lab.firing('2')] };
      const handled = lab.pipeline([target], {}, lab.position(15)).handle(flush);
      await peer();
      await lab.clock.advance(15 * SECOND);
      await handled;
      return target.received.map(instances);
    }

    it('is sent as firing if no peer has notified it', async () => {
      expect(await flushWith(() => Promise.resolve())).toEqual([['1:firing', '2:firing']]);
    });

    it('is sent as resolved if a peer has notified it as firing', async () => {
      expect(await flushWith(() => lab.sentElsewhere('1'))).toEqual([['1:resolved', '2:firing']]);
    });

    it('is not sent as firing if a peer has notified the group since its end', async () => {
      const sent = await flushWith(async () => {
        await lab.clock.advance(2 * SECOND);
        await lab.sentElsewhere('2');
      });
      expect(sent).toEqual([['1:resolved', '2:firing']]);
    });
  });

  describe('an alert whose earlier resolution is read while catching up after a pause', () => {
    async function flushWith(overrides: Partial<Flush>): Promise<string[][]> {
      const target = integration([SENT], { sendResolved: false });
      const due = lab.flush(lab.firing('1'));
      const endsAtMs = due.nowMs - SECOND;
      const alert = { ...lab.firing('1').alert, endsAtMs, updatedAtMs: endsAtMs };
      let isUpToDate = false;
      const peers: Peers = {
        ...lab.position(0),
        isUpToDate: () => isUpToDate,
        catchUp: async (signal) => {
          await sleep(lab.clock, SECOND, signal);
          isUpToDate = true;
        },
      };
      const alertsNow = () => (isUpToDate ? [{ alert, status: 'resolved' as const }] : due.alerts);
      const flush = { ...due, ...overrides, alertsNow };
      await lab.handle(lab.pipeline([target], {}, peers), flush, SECOND);
      return target.received.map(instances);
    }

    it('is not paged', async () => {
      expect(await flushWith({})).toEqual([]);
    });

    it('is paged if the alert itself was read late, so that no peer has paged it', async () => {
      expect(await flushWith({ hasStaleAlerts: true })).toEqual([['1:firing']]);
    });
  });

  it.each([
    ['sends', 280, [['1:firing']]],
    ['drops', 290, []],
  ])(
    'a follower %s a carried-over alert that ended %d seconds before its wait of 15',
    async (_, seconds, expected) => {
      // The carry-over lasts for 300 seconds.
      const minInterval = { everyMs: 60 * SECOND, destinationKey: 'sms' };
      const target = integration([SENT], { sendResolved: false, minInterval });
      const endsAtMs = lab.clock.now() - seconds * SECOND;
      const times = { startsAtMs: endsAtMs - 60 * SECOND, endsAtMs, updatedAtMs: endsAtMs };
      const alert = { ...lab.resolved('1').alert, ...times };
      const flush = {
        ...alsoUndelivered(lab.flush({ alert, status: 'resolved' }), nameOf(target), [
          alert.labels,
        ]),
        peerWaitMs: 15 * SECOND,
      };
      await lab.handle(lab.pipeline([target], {}, lab.position(15)), flush, 20 * SECOND);
      expect(target.received.map(instances)).toEqual(expected);
    },
  );

  it('ends the wait at a failover, but not the flush', async () => {
    const { clock } = lab;
    const minInterval = { everyMs: 60 * SECOND, destinationKey: 'sms' };
    const destinations = stub<DestinationQueues>({
      onFailover: (_integrations, listener) => {
        const timer = clock.after(5 * SECOND, listener);
        return () => timer.cancel();
      },
    });
    const flush = { ...lab.flush(lab.firing('1')), peerWaitMs: 15 * SECOND };
    const run = new FlushRun(flush.nowMs, false);
    const startMs = clock.monotonic();
    const deps = { clock, destinations, peers: lab.position(15) };
    const waited = waitForPeers(deps, flush, run, [integration([SENT], { minInterval })]).then(
      () => clock.monotonic() - startMs,
    );
    await clock.advance(15 * SECOND);
    expect(await waited).toBe(5 * SECOND);
    expect(run.deadlineMs - startMs).toBe(flush.peerWaitMs + flush.timeoutMs);
  });

  describe('after the wait', () => {
    /** Alert 2 joins the group during the wait. */
    async function flush(): Promise<string[][]> {
      const target = integration();
      const alertsNow = () => [lab.firing('1'), lab.firing('2')];
      const pipeline = lab.pipeline([target], {}, lab.position(15));
      await lab.handle(pipeline, { ...lab.flush(lab.firing('1')), alertsNow }, 15 * SECOND);
      return target.received.map(instances);
    }

    it('leaves a change during the wait to the next flush', async () => {
      await lab.sentElsewhere('1');
      expect(await flush()).toEqual([]);
    });

    it('includes the change if no peer has sent the snapshot', async () => {
      expect(await flush()).toEqual([['1:firing', '2:firing']]);
    });
  });

  it('does not resolve the group if a peer has notified an alert that joined during the wait', async () => {
    await lab.sentElsewhere('1', 'resolved');
    const target = integration();
    const now = [lab.resolved('1'), lab.firing('2')];
    const flushed = { ...lab.flush(lab.resolved('1')), alertsNow: () => now };
    const handled = lab.pipeline([target], {}, lab.position(15)).handle(flushed);
    await lab.clock.advance(14 * SECOND);
    await lab.sentElsewhere('2', 'firing', '1');
    await lab.clock.advance(SECOND);
    expect(await handled).toMatchObject({ integrations: [{ kind: 'skipped', reason: 'none' }] });
    expect(target.received).toEqual([]);
  });

  it('does not resolve the group if it missed both a resolution and a new alert', async () => {
    const target = integration();
    const handled = lab.pipeline([target], {}, lab.position(15)).handle(lab.flush(lab.firing('1')));
    await lab.clock.advance(14 * SECOND);
    await lab.sentElsewhere('2', 'firing', '1');
    await lab.clock.advance(SECOND);
    expect(await handled).toMatchObject({ integrations: [{ kind: 'skipped', reason: 'none' }] });
    expect(target.received).toEqual([]);
  });

  it('does not resolve the group from partial state on a replica that joined recently', async () => {
    await lab.sentElsewhere('2');
    const target = integration();
    const subject = lab.pipeline([target], {}, lab.position(0, 0, false));
    const seen = subject.preview(lab.flush(lab.resolved('1')), lab.clock.now());
    expect(seen.integrations).toMatchObject([{ reason: 'held' }]);
    const report = await lab.handle(subject, lab.flush(lab.resolved('1')));
    expect(report).toMatchObject({
      success: false,
      integrations: [{ kind: 'skipped', reason: 'held' }],
    });
    await lab.sentElsewhere('1');
    lab.registry = new Registry();
    const knowing = lab.pipeline([target], {}, lab.position(0, 0, false));
    await lab.handle(knowing, lab.flush(lab.resolved('1')));
    await lab.sentElsewhere('2');
    lab.registry = new Registry();
    await lab.handle(lab.pipeline([target], {}, lab.position(0)), lab.flush(lab.resolved('1')));
    expect(target.received.map(instances)).toEqual([['1:resolved'], ['1:resolved']]);
  });

  describe('on a new replica that saw an alert resolve while it was silenced', () => {
    let target: ReturnType<typeof integration>;
    let builder: ReturnType<typeof lab.builder>;
    let subject: ReturnType<typeof lab.pipeline>;

    beforeEach(async () => {
      const silences = {
        decide: (labels: LabelSet): MuteDecision =>
          labels.get('instance') === '2' && target.received.length > 0
            ? { kind: 'muted', by: 'silence', ids: ['s'] }
            : { kind: 'active' },
      };
      target = integration();
      builder = lab.builder(lab.position(0, 0, false));
      subject = lab.build(builder, [target], { silences });
      await lab.handle(subject, lab.flush(lab.firing('1'), lab.firing('2')));
      await lab.clock.advance(SECOND);
      await lab.handle(subject, lab.flush(lab.firing('1'), lab.resolved('2')));
      await lab.clock.advance(SECOND);
    });

    it('resolves the group', async () => {
      await lab.handle(subject, lab.flush(lab.resolved('1')));
      expect(target.received.map(instances)).toEqual([['1:firing', '2:firing'], ['1:resolved']]);
    });

    it('resolves the group after a reload', async () => {
      await lab.handle(lab.build(builder, [target], {}), lab.flush(lab.resolved('1')));
      expect(instances(target.received.at(-1))).toEqual(['1:resolved']);
    });

    it('holds the resolution if a peer has notified that alert again', async () => {
      await lab.sentElsewhere('2');
      const report = await lab.handle(subject, lab.flush(lab.resolved('1')));
      expect(report.integrations).toMatchObject([{ reason: 'held' }]);
    });
  });

  it('keeps a resolved alert for the next flush if a peer notifies more firing alerts', async () => {
    await lab.sentElsewhere('1');
    const target = integration([failing(true), SENT]);
    const subject = lab.pipeline([target], {}, lab.position(0, 0, false));
    const handled = subject.handle(lab.flush(lab.resolved('1')));
    await lab.clock.advance(100);
    await lab.sentElsewhere('2');
    await lab.clock.advance(1000);
    expect(await handled).toMatchObject({
      success: false,
      integrations: [{ kind: 'skipped', reason: 'held' }],
    });
    expect(target.received).toHaveLength(1);
  });

  it('omits alerts silenced during the wait', async () => {
    const target = integration();
    const alerts = [lab.firing('1')];
    const begin = lab.clock.now();
    const silences = {
      decide: (_labels: LabelSet, nowMs: number): MuteDecision =>
        nowMs > begin ? { kind: 'muted', by: 'silence', ids: ['s'] } : { kind: 'active' },
    };
    const flushed = { ...lab.flush(...alerts), alertsNow: () => alerts };
    const handled = lab.pipeline([target], { silences }, lab.position(15)).handle(flushed);
    await lab.clock.advance(15 * SECOND);
    expect(await handled).toMatchObject({ success: true, muted: [{ by: 'silence', ids: ['s'] }] });
    expect(target.received).toEqual([]);
  });

  it('sends the original snapshot if there was no wait', async () => {
    const target = integration();
    const flushed = { ...lab.flush(lab.firing('1')), alertsNow: () => [lab.resolved('1')] };
    await lab.handle(lab.pipeline([target], {}, lab.position(0)), flushed);
    expect(target.received.map(instances)).toEqual([['1:firing']]);
  });

  it('notifies an alert that fires again after it resolved', async () => {
    await lab.sentElsewhere('1', 'resolved');
    const target = integration();
    const handled = lab.pipeline([target], {}, lab.position(15)).handle(lab.flush(lab.firing('1')));
    await lab.clock.advance(15 * SECOND);
    expect(await handled).toMatchObject({ integrations: [{ kind: 'sent' }] });
  });

  it.each(['before', 'during'])(
    'postpones a flush that is superseded %s its wait, without a failure',
    async (when) => {
      const superseded = new AbortController();
      if (when === 'before') superseded.abort();
      const handled = lab
        .pipeline([integration()], {}, lab.position(15))
        .handle({ ...lab.flush(lab.firing('1')), superseded: superseded.signal });
      await lab.clock.advance(SECOND);
      superseded.abort();
      const { success, integrations, obligations } = await handled;
      expect([success, owedFor('undelivered', obligations).length]).toEqual([false, 1]);
      expect(integrations).toMatchObject([{ kind: 'skipped', reason: 'first notification' }]);
    },
  );

  it('ends the peer wait at a handover, even if an incident is open', async () => {
    const handedOver = new AbortController();
    const subject = lab.pipeline([integration([SENT, SENT])], {}, lab.position(15));
    await lab.handle(subject, lab.flush(lab.firing('1')), 20 * SECOND);
    const flush = lab.flush(lab.firing('1'), lab.firing('2'));
    const handled = lab.handle(subject, { ...flush, handedOver: handedOver.signal }, 20 * SECOND);
    handedOver.abort();
    expect((await handled).integrations).toMatchObject([
      { kind: 'skipped', reason: 'new alerts added' },
    ]);
  });

  it('ends the peer wait at shutdown, but finishes attempts in flight', async () => {
    const sending = integration([failing(true), SENT]);
    const subject = lab.pipeline([sending], {}, lab.position(0));
    const sent = subject.handle(lab.flush(lab.firing('1')));
    lab.registry = new Registry();
    const waiting = lab.pipeline([integration()], {}, lab.position(15));
    const given = waiting.handle(lab.flush(lab.firing('1')));
    await lab.clock.advance(0);
    subject.beginShutdown();
    waiting.beginShutdown();
    expect(await given).toMatchObject({
      success: false,
      integrations: [{ kind: 'skipped', reason: 'first notification' }],
    });
    expect(await lab.counter('notifications_failed_total')).toBe(0);
    await lab.clock.advance(SECOND);
    expect(await sent).toMatchObject({ integrations: [{ kind: 'sent', attempts: 2 }] });
    expect(lab.logger.lines.filter(({ level }) => level === 'error')).toEqual([]);
  });
});

/** A replica that is not first, so that it acquires the lease for each attempt. */
function contested(lease: Partial<Lease>, rest: Partial<Peers> = {}): Peers {
  return {
    ...FIRST_REPLICA,
    lease: () => ({ ...FIRST_REPLICA.lease('', ''), isUncontested: () => false, ...lease }),
    ...rest,
  };
}

describe('the lease', () => {
  const recording = (log: string[], onAcquire = (): unknown => undefined): Peers =>
    contested({
      acquire: async () => {
        log.push('acquire');
        await onAcquire();
        return true;
      },
      begin: () => log.push('begin'),
      // Ending an idle lease has no effect.
      end: () => log.at(-1) === 'end' || log.push('end'),
    });

  it('is released before the log entry is on disk, which the flush waits for', async () => {
    const log: string[] = [];
    let saved: () => void = () => undefined;
    lab.saved = new Promise((resolve) => (saved = resolve));
    const subject = lab.pipeline([integration()], {}, recording(log));
    const handled = subject.handle(lab.flush(lab.firing('1'))).then(() => log.push('flushed'));
    await lab.clock.advance(0);
    expect(log).toEqual(['acquire', 'begin', 'end']);
    saved();
    await handled;
    expect(log).toEqual(['acquire', 'begin', 'end', 'flushed']);
  });

  it('is released between attempts', async () => {
    const log: string[] = [];
    const subject = lab.pipeline([integration([failing(true), SENT])], {}, recording(log));
    await lab.handle(subject, lab.flush(lab.firing('1')), 10 * SECOND);
    expect(log).toEqual(['acquire', 'begin', 'end', 'acquire', 'begin', 'end']);
  });

  it("is released unused if a peer's response shows the notification", async () => {
    const log: string[] = [];
    const peers = recording(log, () => lab.sentElsewhere('1'));
    await lab.handle(lab.pipeline([integration()], {}, peers), lab.flush(lab.firing('1')));
    expect(log).toEqual(['acquire', 'end']);
  });

  it('is not acquired if nothing is due', async () => {
    const log: string[] = [];
    await lab.sentElsewhere('1');
    await lab.handle(lab.pipeline([integration()], {}, recording(log)), lab.flush(lab.firing('1')));
    expect(log).toEqual([]);
  });

  it('is taken by the first replica without a second deduplication', async () => {
    let looks = 0;
    const flush = lab.flush(lab.firing('1'));
    const alertsNow = (): typeof flush.alerts => {
      looks++;
      return flush.alerts;
    };
    const target = integration();
    await lab.handle(lab.pipeline([target], {}, lab.position(0)), { ...flush, alertsNow });
    expect([target.received.length, looks]).toEqual([1, 0]);
  });
});

describe('the waits that prevent duplicates', () => {
  const after = (seconds: number) => (signal: AbortSignal) =>
    sleep(lab.clock, seconds * SECOND, signal);
  const denied = (seconds: number) => (signal: AbortSignal) =>
    after(seconds)(signal).then(() => false);
  const lagging = (seconds: number) => ({ isUpToDate: () => false, catchUp: after(seconds) });

  /** When the first attempt is made, in seconds. The alert resolves after one second. */
  async function firstAttempt(peers: Peers, timeoutSeconds: number): Promise<unknown> {
    const target = integration();
    const flush = { ...lab.flush(lab.firing('1')), timeoutMs: timeoutSeconds * SECOND };
    const alertsNow = () =>
      lab.clock.now() - flush.nowMs < SECOND ? flush.alerts : [lab.resolved('1')];
    const handled = lab.pipeline([target], {}, peers).handle({ ...flush, alertsNow });
    const endedMs = handled.then(() => lab.clock.now());
    await lab.clock.advance(600 * SECOND);
    expect(await handled).toMatchObject({ integrations: [{ kind: 'sent', attempts: 1 }] });
    expect(target.received.map(instances)).toEqual([['1:firing']]);
    return ((await endedMs) - flush.nowMs) / SECOND;
  }

  it.each([
    ['unread messages', () => contested({}, lagging(600))],
    ["the peers' responses", () => contested({ acquire: denied(600) })],
    ["a peer's lease", () => contested({ acquire: denied(0), waitForTurn: after(600) })],
    [
      'all of them in turn',
      () => contested({ acquire: denied(1), waitForTurn: after(1) }, lagging(2)),
    ],
  ])('end in an attempt five seconds before the flush times out: %s', async (_wait, peers) => {
    expect(await firstAttempt(peers(), 10)).toBe(5);
  });

  it('last at most a minute', async () => {
    const peers = contested({ acquire: denied(1), waitForTurn: after(7) });
    expect(await firstAttempt(peers, 300)).toBe(60);
  });

  it('do not include settling and the peer wait, which cannot time out a flush', async () => {
    expect(await firstAttempt(lab.position(15, 30), 10)).toBe(45);
  });

  it.each([4, 8])(
    'leave five seconds for the response if their timer is %i s late',
    async (lag) => {
      const run = new FlushRun(0, false);
      run.allow(10 * SECOND, lab.clock);
      const lagsMs = [lag * SECOND];
      const late: Clock = {
        now: () => lab.clock.now(),
        monotonic: () => lab.clock.monotonic(),
        after: (delayMs, callback) => lab.clock.after(delayMs + (lagsMs.pop() ?? 0), callback),
      };
      void new WaitBudget(run, late).spend(run.wait, after(600));
      await lab.clock.advance((Math.min(5 + lag, 10) + 5) * SECOND - 1);
      expect(run.reason).toBeUndefined();
      await lab.clock.advance(1);
      expect(run.reason).toBeInstanceOf(FlushDeadline);
    },
  );
});
