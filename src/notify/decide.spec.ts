import { describe, expect, it } from '@jest/globals';
import { AlertBuilder } from '../alerts/testing/builders.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import type { LabelSet } from '../labels/label-set.ts';
import { decide, type Rules } from './decide.ts';
import type { DedupReason } from './flush.ts';
import { requestStart } from './log/delivery-state.ts';
import type { LogEntry } from './log/log-entry.ts';
import type { FlushedAlert } from './notifier.ts';
import { memoryLog } from './testing/memory-log.ts';

const FLUSH_MS = 1_800_000_000_000;
const REPEAT_S = 3600;

/**
 * Alerts are letters: `A` fires, `a` is resolved. Times are seconds after the flush. Unless a case says otherwise, the
 * firings began long ago and ended just before the flush, or just after it if the flush saw them firing.
 */
interface Case extends Partial<Pick<Rules, 'sendResolved' | 'isCall' | 'hasPeers' | 'isInformed'>> {
  /** Earlier requests of all replicas, in order. A `failed` one lists the alerts that it left undelivered. */
  readonly log?: readonly (readonly [
    outcome: 'sent' | 'unknown' | 'failed',
    alerts: string,
    second: number,
  ])[];
  readonly flush: string;
  /** The group at the time of the attempt, if it has changed. */
  readonly now?: string;
  readonly isRetry?: true;
  /** The undelivered alerts of the previous flush, a minute ago. */
  readonly undelivered?: string;
  readonly acknowledged?: string;
  readonly isEscalation?: true;
  readonly isFallback?: true;
  readonly afterMs?: number;
  readonly staleResolution?: number;
  /** When the on-call shift began. */
  readonly shift?: number;
  readonly isOffDuty?: true;
  /** The requests to another member. */
  readonly other?: NonNullable<Case['log']>;
  readonly since?: number;
  /** Replaces `since` in `now`. */
  readonly firedAgain?: number;
  readonly ended?: number;
  /** How far the sender's clock is behind. */
  readonly behind?: number;
}

/** The content is given if it is not the current group. */
type Row = readonly [title: string, given: Case, reason: DedupReason, content?: string];

const sent = (alerts: string, second = -100): NonNullable<Case['log']> => [
  ['sent', alerts, second],
];
const call = { isCall: true, sendResolved: false } as const;
const cluster = { hasPeers: true } as const;

// prettier-ignore
const TABLES: Record<string, readonly Row[]> = {
  "Alertmanager's rules": [
    ['a first firing', { flush: 'A' }, 'first notification'],
    ['a resolution without an entry', { flush: 'a' }, 'none'],
    ['a firing after a resolved group', { log: sent('a'), flush: 'B' }, 'first notification'],
    ['another firing', { log: sent('A'), flush: 'AB' }, 'new alerts added'],
    ['a firing and a resolution', { log: sent('A'), flush: 'aB' }, 'new alerts added'],
    ['the last resolution', { log: sent('A'), flush: 'a' }, 'all alerts resolved'],
    ['the last resolution closes the entry without send_resolved', { log: sent('A'), flush: 'a', sendResolved: false }, 'all alerts resolved'],
    ['only a reported resolution is left', { log: sent('Ab'), flush: 'b' }, 'all alerts resolved'],
    ['an unseen firing in a resolved group', { log: sent('a'), flush: 'b' }, 'none'],
    ['an unseen firing in a firing group', { log: sent('A'), flush: 'Ab' }, 'some alerts resolved'],
    ['one of two resolves', { log: sent('AB'), flush: 'Ab' }, 'some alerts resolved'],
    ['one of two resolves without send_resolved', { log: sent('AB'), flush: 'Ab', sendResolved: false }, 'none'],
    ['a reported resolution', { log: sent('Ab'), flush: 'Ab' }, 'none'],
    ['a resolution that is resent after a later notification', { log: [...sent('Ab'), ...sent('AC', -50)], flush: 'AbC' }, 'some alerts resolved'],
    ['no change', { log: sent('A'), flush: 'A' }, 'none'],
    ['fewer alerts, all notified', { log: sent('AB'), flush: 'A' }, 'none'],
    ['no change for exactly the repeat interval', { log: sent('A', -REPEAT_S), flush: 'A' }, 'none'],
    ['no change for longer', { log: sent('A', -REPEAT_S - 0.001), flush: 'A' }, 'repeat interval elapsed'],
    ['a resolved group is not repeated', { log: sent('a', -2 * REPEAT_S), flush: 'a' }, 'none'],
  ],
  'after an unknown outcome': [
    ['a firing that may have been resolved', { log: [...sent('AB'), ['unknown', 'aB', -50]], flush: 'AB' }, 'new alerts added'],
    ['a firing that may have been shown is resolved', { log: [['unknown', 'A', -50]], flush: 'a' }, 'all alerts resolved'],
    ['also after a later notification', { log: [['unknown', 'AB', -60], ...sent('a', -50)], flush: 'b' }, 'all alerts resolved'],
    ['a repeat leaves no doubt', { log: [...sent('A'), ['unknown', 'A', -50]], flush: 'A' }, 'none'],
    ['a confirmed request ends the doubt', { log: [['unknown', 'a', -60], ...sent('A', -50)], flush: 'A' }, 'none'],
  ],
  'an alert that resolves before it is delivered': [
    ['is sent as resolved by a retry', { flush: 'A', now: 'a', isRetry: true }, 'all alerts resolved'],
    ['is still sent as firing without send_resolved', { flush: 'A', now: 'a', isRetry: true, sendResolved: false }, 'first notification', 'A'],
    ['is sent by the next flush', { flush: 'a', undelivered: 'A' }, 'all alerts resolved'],
    ['is sent if the sender is behind', { log: sent('b', -70), flush: 'a', undelivered: 'A', since: -65, behind: 120 }, 'all alerts resolved'],
    ['is sent if the entry lists its previous resolution', { log: sent('a', -70), flush: 'a', undelivered: 'A', since: -65, behind: 120 }, 'all alerts resolved'],
    ['is sent by a peer of the replica that failed', { ...cluster, log: [['failed', 'A', -60]], flush: 'a' }, 'all alerts resolved'],
    ['is not sent again after a peer', { ...cluster, log: sent('a', -30), flush: 'a', undelivered: 'A' }, 'none'],
    ['is not sent again after a peer that got the resolution first', { ...cluster, log: sent('a', -0.01), flush: 'A', now: 'a', ended: 0.01 }, 'none'],
    ['is given up after a day', { flush: 'a', undelivered: 'A', ended: -86_400 }, 'none'],
  ],
  'a change during the peer wait': [
    ['starts no notification', { ...cluster, log: sent('A'), flush: 'A', now: 'AB' }, 'none'],
    ['starts none if it is a resolution', { ...cluster, log: sent('A', 0), flush: 'A', now: 'a' }, 'none'],
    ['starts none if it is a new firing', { ...cluster, log: [...sent('A'), ...sent('a', 5)], flush: 'A', now: 'A', firedAgain: 10 }, 'none'],
    ['does not delay a firing that no peer has notified', { ...cluster, log: sent('B', 5), flush: 'AB', now: 'AB', firedAgain: 10 }, 'new alerts added'],
    ['is included in one that is due', { ...cluster, flush: 'A', now: 'AB' }, 'first notification'],
    ['is included in a repeat', { ...cluster, log: sent('A', -2 * REPEAT_S), flush: 'A', now: 'AB' }, 'new alerts added'],
    ['starts one in a retry', { ...cluster, log: sent('A'), flush: 'A', now: 'AB', isRetry: true }, 'new alerts added'],
    ['does not hide an unsent firing', { ...cluster, flush: 'AB', now: 'aB' }, 'first notification', 'AB'],
    ['hides it if a peer may have sent its resolution', { ...cluster, log: [['unknown', 'aB', 5]], flush: 'AB', now: 'aB' }, 'first notification'],
    ['is reported as resolved if a peer has notified since its end', { ...cluster, log: sent('B', 5), flush: 'AB', now: 'aB' }, 'some alerts resolved'],
    ['hides it if a peer has failed to send it', { ...cluster, log: [['failed', 'A', -5]], flush: 'A', now: 'a' }, 'all alerts resolved'],
    ['hides it if a peer has sent both', { ...cluster, log: [...sent('A', -20), ...sent('a', -0.5)], flush: 'A', now: 'a' }, 'none'],
    ["does not take the previous firing's notifications for it", { ...cluster, log: [...sent('A', -90), ...sent('a', -30)], flush: 'A', now: 'a', since: -20 }, 'first notification', 'A'],
  ],
  'with peers': [
    ['a resolution that a peer reported earlier', { ...cluster, log: [...sent('Ab'), ...sent('AC', -50)], flush: 'AbC' }, 'none'],
    ['a later firing of that alert', { ...cluster, log: [...sent('Ab'), ...sent('AC', -50)], flush: 'AbC', since: -20, behind: 120 }, 'some alerts resolved'],
    ['a peer closes the entry if it has the firing alerts', { ...cluster, log: sent('Ab'), flush: 'b' }, 'none'],
    ['an alert that a later entry omitted is resolved', { ...cluster, log: [...sent('AB'), ...sent('b', -50)], flush: 'a' }, 'all alerts resolved'],
    ['a firing that a peer has just reported as resolved', { ...cluster, log: sent('a', 5), flush: 'AB' }, 'first notification', 'B'],
    ['a firing that began after that', { ...cluster, log: sent('a', 5), flush: 'B', now: 'AB', since: 10 }, 'first notification'],
    ['a later firing than the notified one', { ...cluster, log: sent('A'), flush: 'A', since: -20 }, 'none'],
    ['the same if an unreachable peer may have sent the resolution', { staleResolution: -30, log: sent('A'), flush: 'A', since: -20 }, 'new alerts added'],
    ['the same without send_resolved', { staleResolution: -30, log: sent('A'), flush: 'A', since: -20, sendResolved: false }, 'none'],
    ['the same once the later firing is notified', { staleResolution: -30, log: sent('A', -10), flush: 'A', since: -20 }, 'none'],
    ['a new replica lacks a notified alert', { ...cluster, log: sent('AB'), flush: 'a', isInformed: false }, 'held'],
    ['a new replica has all notified alerts', { ...cluster, log: sent('AB'), flush: 'ab', isInformed: false }, 'all alerts resolved'],
  ],
  'an escalation whose alert resolves during the peer wait': [
    ['is dropped if the alert ended as the step was reached', { ...cluster, flush: 'A', now: 'a', ended: 0.2, isEscalation: true }, 'none'],
    ['is sent if it accompanies the previous step', { ...cluster, flush: 'A', now: 'a', ended: 0.2, isEscalation: true, afterMs: 0 }, 'first notification', 'A'],
    ['is sent if it ended later', { ...cluster, flush: 'A', now: 'a', ended: 5, isEscalation: true }, 'first notification', 'A'],
    ['is sent if it replaces an undelivered page', { ...cluster, flush: 'A', now: 'a', ended: 0.2, isEscalation: true, isFallback: true }, 'first notification', 'A'],
  ],
  'an escalation without send_resolved': [
    ['notifies a later firing', { log: sent('A'), flush: 'A', since: -20, isEscalation: true, sendResolved: false }, 'new alerts added'],
    ['is dropped if the alert resolves in the queue', { flush: 'A', now: 'a', isRetry: true, isEscalation: true, sendResolved: false }, 'none'],
    ['is dropped if the alert resolves during the peer wait', { ...cluster, flush: 'A', now: 'a', isEscalation: true, sendResolved: false }, 'none'],
    ['is still sent if it replaces an undelivered page', { flush: 'A', now: 'a', isRetry: true, isEscalation: true, isFallback: true, sendResolved: false }, 'first notification', 'A'],
    ['notifies a firing once', { log: sent('A'), flush: 'A', isEscalation: true, sendResolved: false }, 'none'],
    ['skips an acknowledged later firing', { log: sent('A'), flush: 'A', since: -20, isEscalation: true, sendResolved: false, acknowledged: 'A' }, 'none'],
  ],
  'a call': [
    ['is not placed for an acknowledged alert, even by the first step', { ...call, flush: 'A', acknowledged: 'A' }, 'acknowledged', ''],
    ['omits it if another alert is unacknowledged', { ...call, flush: 'AB', acknowledged: 'A' }, 'first notification', 'B'],
    ['is dropped if the alert resolves during the peer wait', { ...call, ...cluster, flush: 'A', now: 'a' }, 'none'],
    ['is dropped even if it replaces an undelivered page', { ...call, flush: 'A', now: 'a', isRetry: true, isEscalation: true, isFallback: true }, 'none'],
    ['reports no resolution of an alert that it never reported', { isCall: true, flush: 'a', undelivered: 'A' }, 'none'],
    ['reports no resolution in a step while the firing alerts are acknowledged', { isCall: true, log: sent('AB'), flush: 'Ab', acknowledged: 'A', isEscalation: true }, 'acknowledged'],
    ['reports the last resolution with send_resolved', { isCall: true, log: sent('A'), flush: 'a', isEscalation: true }, 'all alerts resolved'],
  ],
  'an on-call member': [
    ['who was notified in an earlier shift gets a repeat', { log: sent('A'), flush: 'A', shift: -50 }, 'repeat interval elapsed'],
    ['gets none if the alert is acknowledged', { log: sent('A'), flush: 'A', shift: -50, acknowledged: 'A' }, 'acknowledged'],
    ["is paged for another member's alert", { other: sent('A'), flush: 'A' }, 'first notification'],
    ['is not paged if it is acknowledged', { other: sent('A'), flush: 'A', acknowledged: 'A' }, 'acknowledged', ''],
    ['is not paged if it is acknowledged after an unknown outcome', { other: [['unknown', 'A', -50]], flush: 'A', acknowledged: 'A' }, 'acknowledged', ''],
    ['is paged for all alerts if one is unacknowledged', { other: sent('AB'), flush: 'AB', acknowledged: 'A' }, 'first notification'],
    ['is paged for an acknowledged alert that no member received', { other: sent('A'), flush: 'AB', acknowledged: 'AB' }, 'first notification'],
    ['gets a resolution without the withheld alerts', { other: sent('A'), log: sent('B'), flush: 'Ab', acknowledged: 'A' }, 'all alerts resolved', 'b'],
    ["is not paged if another member's alert resolves during the peer wait", { ...cluster, other: [...sent('A'), ...sent('a', 5)], flush: 'A', now: 'a' }, 'none'],
    ['is paged if that member only received an earlier firing', { ...cluster, other: sent('A'), flush: 'A', now: 'a', since: -20 }, 'first notification', 'A'],
    ['who is off duty gets the last resolution', { log: sent('AB'), flush: 'ab', shift: -200, isOffDuty: true }, 'all alerts resolved'],
    ['who is off duty gets nothing if an alert fires again', { log: sent('AB'), flush: 'ab', now: 'aB', shift: -200, isOffDuty: true }, 'none'],
    ['gets none within one shift', { log: sent('A'), flush: 'A', shift: -200 }, 'none'],
  ],
  'an acknowledgement': [
    ['suppresses a repeat', { log: sent('A', -2 * REPEAT_S), flush: 'A', acknowledged: 'A' }, 'acknowledged'],
    ['applies if a peer could repeat before the next flush', { log: sent('A', 30 - REPEAT_S), flush: 'A', acknowledged: 'A' }, 'acknowledged'],
    ['must cover all firing alerts', { log: sent('AB', -2 * REPEAT_S), flush: 'AB', acknowledged: 'A' }, 'repeat interval elapsed'],
    ['does not suppress a new alert', { flush: 'A', acknowledged: 'A' }, 'first notification'],
    ['cancels an escalation', { flush: 'A', acknowledged: 'A', isEscalation: true }, 'acknowledged', ''],
    ['removes the alert from an escalation', { flush: 'AB', acknowledged: 'A', isEscalation: true }, 'first notification', 'B'],
    ['does not cancel the resolution of an escalation', { log: sent('B'), flush: 'Ab', acknowledged: 'A', isEscalation: true }, 'all alerts resolved', 'b'],
  ],
};

describe.each(Object.entries(TABLES))('%s', (_table, rows) => {
  it.each(rows.map((row) => [row[0], row] as const))('%s', (_title, [, given, reason, content]) => {
    expect(decisionFor(given)).toEqual({ reason, content: content ?? given.now ?? given.flush });
  });
});

const at = (second: number): number => FLUSH_MS + Math.round(second * 1000);
const lettersOf = (text = ''): string[] => text.match(/./g) ?? [];
const isFiring = (letter: string): boolean => letter === letter.toUpperCase();
/** Uses all 64 bits. */
const hashOf = (letter: string): bigint => 2n ** 64n - BigInt(letter.toUpperCase().charCodeAt(0));
const nameOf = (labels: LabelSet): string => labels.get('alertname');

function entryOf({ log: requests = [], hasPeers = false }: Case): LogEntry | undefined {
  const log = memoryLog(new ManualClock()).of({ groupName: 'r', integration: 'webhook', index: 0 });
  for (const [outcome, alerts, second] of requests) {
    const firing = lettersOf(alerts).filter(isFiring).map(hashOf);
    const resolved = lettersOf(alerts)
      .filter((letter) => !isFiring(letter))
      .map(hashOf);
    const request = { firing, resolved, expiryMs: 86_400_000 };
    if (outcome === 'sent') {
      const start = requestStart(log.query('g')?.delivery, at(second));
      const retention = hasPeers ? 'everything' : 'nothing';
      void log.record('g', { ...request, receiverData: new Map(), start, retention }, at(second));
    } else if (outcome === 'unknown') {
      const attempt = { key: 'ab', content: '', mayResolveGroup: firing.length === 0 };
      void log.markUnconfirmed('g', { ...request, ...attempt }, at(second));
    } else {
      void log.markUndelivered(
        'g',
        { ...request, hashes: firing, flushedAtMs: at(second), isRejected: false },
        at(second),
      );
    }
  }
  return log.query('g');
}

function decisionFor(given: Case): { reason: DedupReason; content: string } {
  const { behind = 0 } = given;
  const builder = new AlertBuilder(FLUSH_MS);
  const alertOf = (letter: string, since = given.since ?? -3 * REPEAT_S): FlushedAlert => {
    const ended = given.ended ?? (given.flush.includes(letter) ? -1 : 1);
    const alert = {
      ...builder.alert({ labels: { alertname: letter.toUpperCase() } }),
      startsAtMs: at(since - behind),
      firing: { sinceMs: at(since), afterMs: at(since) - 1, hasEnded: false },
      ...(!isFiring(letter) && { endsAtMs: at(ended - behind), updatedAtMs: at(ended) }),
    };
    return { alert, status: isFiring(letter) ? 'firing' : 'resolved' };
  };
  const due = lettersOf(given.flush).map((letter) => alertOf(letter));
  const now = lettersOf(given.now).map((letter) => alertOf(letter, given.firedAgain));
  const alerts = given.now === undefined ? due : now;
  const undelivered = lettersOf(given.undelivered).map((letter) => alertOf(letter).alert.labels);
  const escalation = {
    from: 'chat',
    unless: given.isFallback ? 'delivered' : 'acknowledged',
    afterMs: given.afterMs ?? 60_000,
  } as const;
  const claim = given.isEscalation && { escalation, pagesEachFiring: true as const };
  const shift = given.shift !== undefined && {
    onCall: {
      member: 'm',
      sinceMs: at(given.shift),
      ...(given.isOffDuty && { hasEnded: true as const }),
    },
  };
  const decision = decide(
    {
      flush: { nowMs: FLUSH_MS, timeoutMs: 60_000, alerts: due, ...claim, ...shift },
      due,
      undelivered: { alerts: new Set(undelivered), atMs: at(-60) },
      alerts,
      all: alerts,
      entry: entryOf(given),
      otherMembers: [entryOf({ ...given, log: given.other ?? [] }) ?? []].flat(),
      hasPeerNotified: given.log?.some(([, , second]) => second > 0) === true,
      isRetry: given.isRetry === true,
      nowMs: FLUSH_MS,
    },
    {
      sendResolved: given.sendResolved ?? true,
      isCall: given.isCall ?? false,
      muteAction: 'ignore',
      repeatIntervalMs: REPEAT_S * 1000,
      hasPeers: given.hasPeers ?? false,
      staleResolutionMs: () => at(given.staleResolution ?? -Infinity),
      isInformed: given.isInformed ?? true,
      hash: (labels) => hashOf(nameOf(labels)),
      isAcknowledged: ({ labels }) => given.acknowledged?.includes(nameOf(labels)) === true,
      hasSeenResolved: () => false,
    },
  );
  const letters = decision.alerts.map(({ alert, status }) =>
    status === 'firing' ? nameOf(alert.labels) : nameOf(alert.labels).toLowerCase(),
  );
  return { reason: decision.reason, content: letters.join('') };
}
