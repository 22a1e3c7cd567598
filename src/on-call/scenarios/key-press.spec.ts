import { describe, expect, it } from '@jest/globals';
import type { Caller } from '../../api/access/caller.ts';
import { EscalationsService } from '../responding/incidents/escalations.service.ts';
import { PagesService } from '../responding/incidents/pages.service.ts';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { stub } from '../../base/testing/stub.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { Acknowledgements } from '../acknowledgements/acknowledgements.ts';
import { AckLinks } from '../acknowledgements/links.ts';
import { CallLab } from '../../app/testing/call-lab.ts';
import { EscalationRequests } from '../escalation/escalation-requests.ts';

const DISK = 'DiskFull/db-1';
const ONE = 'Acknowledged 1 alert.';
const FAILURE = 'Not acknowledged. Escalation continues.';
const BY_ALICE = { 'db-1': 'alice (call)' };
const [DEFAULT_TRANSPORT] = TRANSPORTS;

async function ringing(...alerts: readonly string[]): Promise<CallLab> {
  const lab = await CallLab.start(DEFAULT_TRANSPORT);
  await lab.post(alerts);
  return lab;
}

const recipientsOf = ({ calls }: CallLab): readonly string[] => calls.map(({ to }) => to);

describe.each(TRANSPORTS)('a key press with %s', (transport) => {
  it('stops the escalation, and is idempotent on another replica', async () => {
    const lab = await CallLab.start(transport);
    await lab.post([DISK]);
    expect(lab.answer().heard).toBe('Critical alert: Disk Full on db-1. Press 1 to acknowledge.');
    expect(await lab.pressOne()).toBe(ONE);
    expect(await lab.pressOne(0, 'a')).toBe('Already acknowledged by alice.');
    await lab.cluster.advance(5 * MINUTE_MS);
    expect([recipientsOf(lab), lab.owners]).toEqual([['alice/call'], BY_ALICE]);
  });

  it('covers all groups of a digest, and no others, after its sender has crashed', async () => {
    const lab = await CallLab.start(transport);
    await lab.post([DISK]);
    await lab.post(['A/a', 'B/b', 'C/c']);
    await lab.cluster.advance(40_000);
    await Promise.all([lab.replica('a').kill(), lab.cluster.advance(0)]);
    expect(lab.answer(1).heard).toContain('2 more alerts are firing.');
    expect(await lab.pressOne(1)).toBe('Acknowledged 3 alerts.');
    expect(lab.owners).toEqual({ a: 'alice (call)', b: 'alice (call)', c: 'alice (call)' });
  });
});

it('a key press skips an alert that has been reassigned', async () => {
  const lab = await ringing(DISK, 'DiskFull/db-2');
  const { firing, parts } = lab.replica('a');
  const alerts = firing
    .filter(({ labels }) => labels.get('instance') === 'db-2')
    .map((alert) => ({ alert, isHome: false }));
  const details = { digest: 'd', by: 'alice', target: 'person:bob', note: '' };
  await Promise.all([
    parts.app.get(EscalationRequests).reassign(alerts, details),
    lab.cluster.advance(1000),
  ]);
  lab.answer();
  expect(await lab.pressOne()).toBe(ONE);
  expect(lab.owners).toEqual(BY_ALICE);
});

describe('key 2', () => {
  const OFFER =
    'Press 1 to acknowledge, or 2 to also include new alerts with the same name and severity.';
  const INCLUDED = `${ONE} New alerts with the same name and severity are included until the incident or the acknowledgement ends.`;

  async function replace(lab: CallLab, from: number): Promise<void> {
    await lab.post([`DiskFull/db-${from + 1}`]);
    await lab.post([`DiskFull/db-${from}`], 0);
    await lab.cluster.advance(MINUTE_MS);
  }

  /** The last call is about db-2, which has replaced the acknowledged db-1. */
  async function pagedAgain(language: 'en' | 'zh' = 'en'): Promise<CallLab> {
    const lab = await CallLab.start(DEFAULT_TRANSPORT, { language });
    await lab.post([DISK]);
    await lab.pressOne();
    await replace(lab, 1);
    return lab;
  }

  it('includes later replacements, and one that fired during the call', async () => {
    const lab = await pagedAgain();
    const call = lab.answer(-1);
    expect(call.heard).toBe(`Critical alert: Disk Full on db-2. ${OFFER}`);
    await lab.post(['DiskFull/db-9']);
    expect(await call.press('3', lab.via())).toBe(`Wrong key. ${OFFER}`);
    expect(await call.press('2', lab.via())).toBe(INCLUDED);
    await replace(lab, 2);
    await lab.cluster.advance(4 * MINUTE_MS);
    expect(lab.owners).toEqual({ 'db-3': 'alice (call)', 'db-9': 'alice (call)' });
    expect(recipientsOf(lab)).toEqual(['alice/call', 'alice/call']);
  });

  it('acknowledges without including new alerts after a route edit has replaced the incident', async () => {
    const lab = await pagedAgain();
    const call = lab.answer(-1);
    await lab.reload((main) => main.replace('[alertname]', '[severity]'));
    expect(await call.press('2', lab.via())).toBe(ONE);
    expect(lab.owners).toEqual({ 'db-2': 'alice (call)' });
  });

  it('is not implied by key 1, and is still offered once the acknowledged alert is gone', async () => {
    const lab = await pagedAgain();
    expect(await lab.pressOne(-1)).toBe(ONE);
    await replace(lab, 2);
    await lab.cluster.advance(3 * MINUTE_MS);
    expect([lab.owners, lab.calls.at(-1)?.to]).toEqual([{}, 'bob/call']);
    expect(lab.answer(-1).heard).toContain(OFFER);
  });

  it('is not offered in a call that also counts another incident', async () => {
    const lab = await CallLab.start(DEFAULT_TRANSPORT);
    await lab.post([DISK]);
    await lab.pressOne();
    await lab.cluster.advance(40_000);
    await lab.post(['Latency/api']);
    await lab.post(['DiskFull/db-2', 'Down/db-9', 'Slow/db-8']);
    await lab.cluster.advance(45_000);
    expect(lab.answer(-1).heard).toMatch(/2 more alerts are firing\. Press 1 to acknowledge\.$/);
    expect(await lab.pressOne(-1)).toBe('Acknowledged 3 alerts.');
    const sizes = [...lab.replica('b').parts.app.get(Acknowledgements).all].map(
      ({ alerts }) => alerts.length,
    );
    expect(sizes).toEqual([1, 1, 1, 1]);
  });

  it('is not offered in the next incident', async () => {
    const lab = await pagedAgain();
    await lab.post(['DiskFull/db-2'], 0);
    await lab.cluster.advance(2 * MINUTE_MS);
    await lab.post(['DiskFull/db-3']);
    expect(lab.answer(-1).heard).toBe('Critical alert: Disk Full on db-3. Press 1 to acknowledge.');
  });

  it('is spoken in Chinese', async () => {
    const lab = await pagedAgain('zh');
    const call = lab.answer(-1);
    expect(call.heard).toContain('请按 2。');
    expect(await call.press('2', lab.via())).toContain('新告警也包含在内');
  });
});

describe('the scope of a key press', () => {
  it('counts the other alerts of a group that a route edit has replaced', async () => {
    const lab = await ringing(DISK);
    await lab.post(['DiskFull/db-2']);
    await lab.cluster.advance(MINUTE_MS);
    await lab.reload((main) => main.replace('[alertname]', '[instance]'));
    expect(await lab.pressOne()).toBe(`${ONE} 1 other alert is not acknowledged.`);
    expect(lab.owners).toEqual(BY_ALICE);
  });

  it('excludes an alert that fired during the call, even after the next call', async () => {
    const lab = await ringing(DISK);
    await lab.post(['DiskFull/db-2']);
    expect(await lab.pressOne()).toBe(`${ONE} 1 other alert is not acknowledged.`);
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.answer(1).heard).toMatch(/^Critical alert: Disk Full on db-2\. Press 1/);
    expect(await lab.pressOne()).toBe(
      'Already acknowledged by alice. 1 other alert is not acknowledged.',
    );
    expect(lab.owners).toEqual(BY_ALICE);
  });

  it('includes an unanswered alert, in a call that describes the newer one', async () => {
    const lab = await ringing(DISK);
    await lab.post(['DiskFull/db-2']);
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.answer(1).heard).toContain('db-2. 1 more alert is firing.');
    expect(await lab.pressOne(1)).toBe('Acknowledged 2 alerts.');
  });

  it('excludes an alert that was muted during the call', async () => {
    const lab = await ringing('Down/switch', 'Down/behind-switch', 'Down/db-1');
    await lab.post(['Down/switch'], 0);
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.answer(1).heard).toContain('behind-switch');
    expect(await lab.pressOne()).toBe(`${ONE} 1 other alert is not acknowledged.`);
    expect(lab.owners).toEqual(BY_ALICE);
  });

  it('includes an alert that resolves only until the next flush', async () => {
    const lab = await ringing(DISK);
    await lab.post([DISK], 0);
    expect(await lab.pressOne()).toBe(
      `${ONE} 1 alert is resolved for now, and will stay acknowledged if this is only a short flap.`,
    );
    await lab.post([DISK]);
    await lab.cluster.advance(5 * MINUTE_MS);
    expect([recipientsOf(lab), lab.owners]).toEqual([['alice/call'], BY_ALICE]);
  });

  it('excludes a resolved alert if the next flush can be an hour away', async () => {
    const lab = await CallLab.start(DEFAULT_TRANSPORT, { groupInterval: '1h' });
    await lab.post([DISK]);
    await lab.post([DISK], 0);
    expect(await lab.pressOne()).toBe('The alerts have resolved.');
    await lab.post([DISK]);
    await lab.cluster.advance(5 * MINUTE_MS);
    expect(recipientsOf(lab)).toEqual(['alice/call', 'bob/call']);
  });

  it('gives no all-clear for an expired alert', async () => {
    const lab = await CallLab.start(DEFAULT_TRANSPORT);
    const startsAtMs = lab.cluster.nowMs;
    const labels = { alertname: 'DiskFull', instance: 'db-1', severity: 'critical' };
    for (let messages = 0; messages < 2; messages++) {
      lab.replica('a').post({ labels, startsAtMs, endsAtMs: lab.cluster.nowMs + 10_000 });
      await lab.cluster.advance(5000);
    }
    await lab.cluster.advance(6000);
    const expiry = '1 alert is no longer reported, without a recovery. The sender may be down.';
    expect(await lab.pressOne(0, 'a')).toBe(`${ONE} ${expiry}`);
    await lab.cluster.advance(2 * MINUTE_MS);
    expect(await lab.pressOne()).toBe(expiry);
  });

  it('excludes a later firing of the same alert', async () => {
    const lab = await ringing(DISK);
    await lab.post([DISK], 0);
    await lab.cluster.advance(2 * MINUTE_MS);
    expect(await lab.pressOne()).toBe('The alerts have resolved.');
    await lab.post([DISK]);
    expect([await lab.pressOne(), lab.owners]).toEqual([FAILURE, {}]);
    expect(await lab.pressOne(1)).toBe(ONE);
  });

  it('excludes an alert whose acknowledgement was withdrawn, until the next call', async () => {
    const lab = await ringing(DISK);
    await lab.cluster.advance(4 * MINUTE_MS);
    await lab.pressOne(1);
    const store = lab.replica('a').parts.app.get(Acknowledgements);
    const withdrawals = [...store.all].map(({ id }) => store.withdraw(id, lab.cluster.nowMs));
    await Promise.all([...withdrawals, lab.cluster.advance(MINUTE_MS)]);
    expect([await lab.pressOne(1), lab.owners]).toEqual([FAILURE, {}]);
    // The backup did answer.
    expect(lab.answer(2).heard).not.toContain('bob');
    expect([await lab.pressOne(2), lab.owners]).toEqual([ONE, BY_ALICE]);
  });

  it('names the person who was called, although the shift has passed on', async () => {
    const lab = await ringing();
    await lab.cluster.advance(8 * MINUTE_MS);
    await lab.post([DISK]);
    await lab.cluster.advance(MINUTE_MS);
    expect(recipientsOf(lab)).toEqual(['alice/call', 'bob/call']);
    expect([await lab.pressOne(), lab.owners]).toEqual([ONE, BY_ALICE]);
    expect(await lab.pressOne(1)).toBe('Already acknowledged by alice.');
  });
});

describe('a key press under faults', () => {
  it("works although the provider's response was lost", async () => {
    const lab = await ringing();
    lab.losesResponses = true;
    await lab.post([DISK]);
    expect([await lab.pressOne(), lab.owners]).toEqual([ONE, BY_ALICE]);
  });

  it.each(['full', 'hung'] as const)('stops the escalation on a %s disk', async (kind) => {
    const lab = await ringing(DISK);
    lab.replica('c').parts.disk.faults.set({ kind });
    expect([await lab.pressOne(), lab.owners]).toEqual([ONE, BY_ALICE]);
    await lab.cluster.advance(4 * MINUTE_MS);
    expect(recipientsOf(lab)).not.toContain('bob');
  });

  it('tells the backup who has not acknowledged', async () => {
    const lab = await ringing(DISK);
    await lab.cluster.advance(4 * MINUTE_MS);
    expect(lab.answer(1).heard).toBe(
      'Critical alert: Disk Full on db-1. alice was paged and has not acknowledged. Press 1 to acknowledge.',
    );
    expect([await lab.pressOne(1, 'a'), lab.owners]).toEqual([ONE, { 'db-1': 'bob (call)' }]);
  });

  it('does not report a resolution on a replica that lacks the alert', async () => {
    const lab = await ringing();
    const alert = { labels: { alertname: 'DiskFull' }, startsAtMs: lab.cluster.nowMs };
    lab.cluster.network.isolated.add('c');
    lab.replica('a').post(alert);
    await lab.cluster.advance(5000);
    expect(await lab.pressOne()).toBe(FAILURE);
  });

  it('does not report the resolution of an earlier firing on a replica that is behind', async () => {
    const lab = await ringing(DISK);
    await lab.post([DISK], 0);
    await lab.cluster.advance(2 * MINUTE_MS);
    lab.cluster.network.isolated.add('c');
    const labels = { alertname: 'DiskFull', instance: 'db-1', severity: 'critical' };
    lab.replica('a').post({ labels, startsAtMs: lab.cluster.nowMs });
    await lab.cluster.advance(5000);
    expect(await lab.pressOne(1)).toBe(FAILURE);
  });

  it('accepts the previous signing key until it is removed', async () => {
    const lab = await ringing(DISK);
    lab.useKeys('second');
    expect([await lab.pressOne(), lab.owners]).toEqual([FAILURE, {}]);
    lab.useKeys('second', 'first');
    expect(await lab.pressOne()).toBe(ONE);
  });

  it('rejects an altered token, a link signature and an expired URL', async () => {
    const lab = await ringing(DISK);
    const links = lab.replica('a').parts.app.get(AckLinks);
    const [token = ''] = /[0-9a-f]{32,}/.exec(lab.answer().action ?? '') ?? [];
    const statusOf = async (url = ''): Promise<number> => (await lab.via()(url, 'Digits=1')).status;
    // The time, the group, the alert, the recipient and the signature.
    for (const i of [11, 35, 59, 61, token.length - 1]) {
      const altered = token.slice(0, i) + (token[i] === '0' ? '1' : '0') + token.slice(i + 1);
      expect(await statusOf(links.baseUrl + altered)).toBe(404);
    }
    expect(await statusOf(links.sign('ack', token.slice(0, -32)))).toBe(404);
    lab.cluster.skip(2 * HOUR_MS);
    expect([await statusOf(links.baseUrl + token), lab.owners]).toEqual([410, {}]);
  });

  it('asks again twice after another key', async () => {
    const lab = await ringing(DISK);
    const call = lab.answer();
    expect(await call.press('2', lab.via('a'))).toBe('Wrong key. Press 1 to acknowledge.');
    expect(await call.press('', lab.via('b'))).toBe('Wrong key. Press 1 to acknowledge.');
    expect([await call.press('11', lab.via('c')), call.action, lab.owners]).toEqual([
      FAILURE,
      undefined,
      {},
    ]);
  });
});

describe('other calls', () => {
  it('speaks Chinese', async () => {
    const lab = await CallLab.start(DEFAULT_TRANSPORT, { language: 'zh' });
    await lab.cluster.advance(10 * MINUTE_MS);
    await lab.post(['磁盘已满/db-1']);
    await lab.cluster.advance(4 * MINUTE_MS);
    const call = lab.answer(1);
    expect(call.heard).toBe(
      '严重告警：磁盘已满，涉及 db-1。 已通知 bob，但尚未确认。 确认请按 1。',
    );
    expect(await call.press('9', lab.via())).toBe('按键有误。 确认请按 1。');
    expect([await call.press('1', lab.via()), lab.owners]).toEqual([
      '已确认 1 条告警。',
      { 'db-1': '小明 (call)' },
    ]);
  });

  it('says who paged the team, and who escalated', async () => {
    const lab = await ringing();
    const { app } = lab.replica('a').parts;
    const authorize = (): void => undefined;
    const caller = stub<Caller>({
      identity: undefined,
      address: undefined,
      checkAlerts: authorize,
    });
    const page = { schedule: 'ops', id: '1', message: 'Checkout is down', by: 'ada' };
    await Promise.all([
      app.get(PagesService).page(page, undefined, caller),
      lab.cluster.advance(5000),
    ]);
    expect(await lab.pressOne()).toBe(ONE);
    const { firing } = lab.replica('a');
    const escalations = app.get(EscalationsService);
    const [{ id }] = await Promise.all([escalations.preview(firing), lab.cluster.advance(0)]);
    const confirmation = { preview: id, by: 'alice', authorize };
    await Promise.all([
      escalations.escalate(firing, confirmation, caller),
      lab.cluster.advance(5000),
    ]);
    expect(lab.answer(1).heard).toBe(
      'Critical alert: Manual Page. Paged by ada. Checkout is down. Escalated to you by alice. Press 1 to acknowledge.',
    );
  });

  it('asks for no key in a handover message', async () => {
    const lab = await ringing(DISK);
    await lab.pressOne();
    await lab.cluster.advance(11 * MINUTE_MS);
    expect(lab.answer(1)).toMatchObject({
      heard:
        'You are now on call for ops. Disk Full on db-1 is still firing, acknowledged by alice.',
      action: undefined,
    });
  });

  it('confirms a shift check after the write, and acknowledges no alert', async () => {
    const notices = `[
      { name: check, before: 8m, by: call, confirm: { within: 3m, otherwise: ops } },
      { name: reminder, before: 2m, by: call } ]`;
    const lab = await CallLab.start(DEFAULT_TRANSPORT, { notices });
    await lab.cluster.advance(2 * MINUTE_MS);
    await lab.post([DISK]);
    expect(lab.answer().heard).toMatch(
      /bob is on call for ops from Tuesday .*\. Press 1 to confirm\.$/,
    );
    lab.replica('c').parts.storage.refuses = () => true;
    expect([await lab.pressOne(), lab.owners]).toEqual(['Your shift is confirmed.', {}]);
    await lab.cluster.advance(6 * MINUTE_MS);
    expect(recipientsOf(lab)).not.toContain('ops');
    expect(lab.answer(-1)).toMatchObject({
      heard: expect.stringMatching(/^bob is on call .* UTC\.$/),
      action: undefined,
    });
  });
});
