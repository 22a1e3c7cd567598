import { describe, expect, it } from '@jest/globals';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import type { EscalationRule } from '../../notify/escalation-rule.ts';
import { RouteTree } from '../../routing/tree/route.ts';
import { aRoute } from '../../routing/tree/testing/builders.ts';
import { advance, type RuleAlert } from './advance.ts';
import { Chains } from './chain.ts';
import { NO_INCIDENT } from './incident.ts';

const START_MS = Date.parse('2026-03-02T02:00:00Z');
const msOf = (minute: number): number => START_MS + minute * 60_000;

function rule(receiver: string, minutes: number, more: Partial<EscalationRule>): EscalationRule {
  const conditions = { matchers: [], muteTimeIntervals: [], activeTimeIntervals: [] };
  const timing = { afterMs: minutes * 60_000, repeatIntervalMs: undefined };
  return { unless: 'acknowledged', receiver, ...conditions, ...timing, ...more };
}

interface Timetable {
  /**
   * One character per minute and alert: `.` resolved, `f` firing, `m` muted, `a` acknowledged, and `r` firing when its
   * acknowledgement has just ended. The last character lasts.
   */
  readonly alerts: Readonly<Record<string, string>>;
  /** Changes the rule from `chat` to `call`. */
  readonly first?: Partial<EscalationRule>;
  /** The minute from which a step is delivered. Default: at once. */
  readonly deliveredFrom?: number;
  /** The minutes in which the time intervals of `call` mute it. */
  readonly callMuted?: readonly [from: number, to: number];
  /** A fires again at minute 0, while a peer sends its resolution. The next flush is at this minute. */
  readonly flapUntil?: number;
  readonly handoversAt?: readonly number[];
  readonly gapEndsAt?: number;
  /** When a user escalates A to `call`. */
  readonly requestedAt?: number;
}

/** `chat`, then `call` after 3 minutes, then `backup` after 5. Every group flushes each minute. */
function reachedSteps(timetable: Timetable): readonly string[] {
  const { first = {}, deliveredFrom = 0, callMuted, handoversAt = [] } = timetable;
  const { gapEndsAt = Infinity, requestedAt = Infinity, flapUntil = 0 } = timetable;
  const tree = new RouteTree(aRoute({ receiver: 'chat' }));
  const rules = new Map([
    ['chat', [rule('call', 3, first)]],
    ['call', [rule('backup', 5, {})]],
  ]);
  const chain = new Chains(tree, rules).find(tree.root)?.chain;
  if (chain === undefined) throw new Error('no chain');
  const builder = new AlertBuilder(START_MS);
  let incident = NO_INCIDENT;
  const lines: string[] = [];
  for (let minute = 0; minute < 20; minute++) {
    const alerts = Object.entries(timetable.alerts).flatMap(([name, states]): RuleAlert[] => {
      const past = states.padEnd(minute + 1, states.at(-1)).slice(0, minute + 1);
      const state = past.at(-1);
      if (state === '.') return [];
      const sinceMs = msOf(past.lastIndexOf('.') + 1);
      const restartedAtMs = past.includes('r') ? msOf(past.lastIndexOf('r')) : -Infinity;
      const { labels } = builder.alert({ labels: { alertname: name } });
      const flags = { isAcknowledged: state === 'a', isMuted: state === 'm' };
      const firing = { sinceMs, afterMs: 0, hasEnded: false };
      return [{ fingerprint: name, labels, firing, restartedAtMs, ...flags }];
    });
    const nowMs = msOf(minute);
    const progress = advance(chain, incident, {
      nowMs,
      alerts,
      resumed: undefined,
      flushes: new Map(chain.map((step) => [step, 0])),
      firstAnnouncement: () =>
        minute > 0 && minute < flapUntil
          ? undefined
          : { atMs: nowMs, sinceMs: nowMs, revision: 0, isFlap: minute < flapUntil },
      stateOf: ({ id }) => ({
        isMuted:
          id === 'call' &&
          callMuted !== undefined &&
          minute >= callMuted[0] &&
          minute < callMuted[1],
        handoverAtMs: msOf(handoversAt.findLast((each) => each <= minute) ?? -Infinity),
        gapEndedAtMs: minute >= gapEndsAt ? msOf(gapEndsAt) : -Infinity,
        deliveredAtMs: minute >= deliveredFrom ? nowMs : -Infinity,
        isDelivered: () => minute >= Math.max(deliveredFrom, flapUntil),
        requesterOf: ({ fingerprint }) =>
          id === 'call' && fingerprint === 'A' && minute >= requestedAt ? 'ann' : undefined,
      }),
    });
    incident = progress.incident;
    for (const { to } of progress.reached) {
      const announced = [...(incident.get(to.id)?.announced ?? [])];
      const names = announced.filter(([, { atMs }]) => atMs === nowMs).map(([name]) => name);
      lines.push(`${minute} ${to.id} ${names.sort().join('')}`);
    }
  }
  return lines;
}

const FALLBACK = { unless: 'delivered' } as const;
const STEP = { restartsAtHandover: true } as const;

// prettier-ignore
const CASES: [string, Timetable, string[]][] = [
  ['one alert reaches each step after its delay', { alerts: { A: 'f' } }, ['3 call A', '8 backup A']],
  ['a step announces all open alerts', { alerts: { A: 'f', B: '..f' } }, ['3 call AB', '8 backup AB']],
  ['a later alert starts a new timer, but no later step waits for it', { alerts: { A: 'f', B: '......f' } }, ['3 call A', '8 backup AB', '9 call B']],
  ['a timer runs while alerts replace each other', { alerts: { A: 'ff.', B: '..ff.', C: '....ff.', D: '......fff.' } }, ['3 call B', '7 call D', '8 backup D']],
  ['a flush that finds nothing firing ends the incident', { alerts: { A: 'ff.', B: '...f' } }, ['6 call B', '11 backup B']],
  ['a new firing starts over', { alerts: { A: 'ffff.f' } }, ['3 call A', '8 call A', '13 backup A']],
  ['an acknowledgement stops the timers', { alerts: { A: 'ffffa' } }, ['3 call A']],
  ['an acknowledged alert leaves the timer to the others', { alerts: { A: 'ffa', B: '.f' } }, ['3 call B', '8 backup B']],
  ['an alert that joins an acknowledged incident starts at the first step', { alerts: { A: 'fa', B: '..f' } }, ['5 call B', '10 backup B']],
  ['the end of an acknowledgement starts over', { alerts: { A: 'ffffaarf' } }, ['3 call A', '9 call A', '14 backup A']],
  ['the timers pause while all open alerts are muted', { alerts: { A: 'ffmmmf' } }, ['6 call A', '11 backup A']],
  ['a pause keeps the progress of replaced alerts', { alerts: { A: 'f.', B: '.fmmmf' } }, ['6 call B', '11 backup B']],
  ['a muted alert is announced later', { alerts: { A: 'f', B: 'fmmmmmmmmmf' } }, ['3 call A', '8 backup A', '12 call B', '17 backup B']],
  ['a step outside its time interval holds later steps', { alerts: { A: 'f' }, callMuted: [0, 6] }, ['3 call A', '11 backup A']],
  ['a time interval that closes later delays nothing', { alerts: { A: 'f' }, callMuted: [4, 20] }, ['3 call A', '8 backup A']],
  ['a handover gives the new member the full delay', { alerts: { A: 'f' }, first: STEP, handoversAt: [2] }, ['5 call A', '10 backup A']],
  ['a series of handovers at most doubles the delay', { alerts: { A: 'f' }, first: STEP, handoversAt: [2, 4, 5] }, ['6 call A', '11 backup A']],
  ['the end of a schedule gap starts over', { alerts: { A: 'f' }, gapEndsAt: 6 }, ['3 call A', '9 call A', '14 backup A']],
  ['a request reaches a step with the requested alert only', { alerts: { A: 'f', B: 'f' }, requestedAt: 1 }, ['1 call A', '3 call B', '6 backup AB']],
  ['a delivery stops the fallback', { alerts: { A: 'f' }, first: FALLBACK, deliveredFrom: 2 }, []],
  ['a flap whose resolution was sent waits for the next flush', { alerts: { A: 'f' }, first: FALLBACK, flapUntil: 5 }, []],
  ['a fallback follows although the alerts replace each other', { alerts: { A: 'ff.', B: '..ff.' }, first: FALLBACK, deliveredFrom: Infinity }, ['3 call B']],
];

describe('advance', () => {
  it.each(CASES)('%s', (_title, timetable, expected) => {
    expect(reachedSteps(timetable)).toEqual(expected);
  });
});
