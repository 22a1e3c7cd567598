import { describe, expect, it } from '@jest/globals';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { Pairs } from '../../labels/pairs.ts';
import { groupOf, groupRow } from '../../routing/dispatch/durable/group-rows.ts';
import type { SharedClock } from './clock-kind.ts';
import { type EscalationClock, startedClock } from './escalation-clock.ts';
import { mergeClock } from './merge-clock.ts';

const MINUTE = 60_000;
const time = new ManualClock();
const firingSinceMs = time.now() - 60 * MINUTE;
const alert = new AlertBuilder(time.now()).alert({ startsAtMs: firingSinceMs });
const { fingerprint } = alert.labels;

const local = (minutes: number, origin?: EscalationClock['origin']): EscalationClock => ({
  ...startedClock(time.monotonic() - minutes * MINUTE, time.monotonic()),
  origin,
});
const recorded = (minutes: number, revision = 0): SharedClock => ({
  fingerprint,
  firingSinceMs,
  revision,
  sinceMs: time.now() - minutes * MINUTE,
});

describe('mergeClock', () => {
  it.each<[string, EscalationClock, SharedClock, number, boolean]>([
    ['adopts an earlier start', local(1), recorded(5), 5, false],
    ['records an earlier start', local(5), recorded(1), 5, true],
    ['adopts a higher revision', local(5), recorded(1, 2), 1, false],
    ['replaces an estimate', local(60, 'estimate'), recorded(1), 1, false],
    ['keeps a measured start despite an earlier estimate', local(1), recorded(5, -1), 1, true],
    ['adopts the earlier of two estimates', local(1, 'estimate'), recorded(5, -1), 5, false],
    [
      'keeps a clock that an earlier release saved',
      local(2, 'group row'),
      recorded(30, 4),
      2,
      true,
    ],
    [
      'keeps running if only a peer mutes the alert',
      local(5),
      { ...recorded(5, 1), mutedAtMs: time.now() },
      5,
      false,
    ],
    [
      'yields to the record if its own revision belongs to an earlier firing',
      {
        ...local(0),
        shared: { fingerprint, firingSinceMs: firingSinceMs - 30 * MINUTE, revision: 1 },
      },
      recorded(5),
      5,
      false,
    ],
    [
      'replaces the clock of an earlier firing',
      local(0),
      { ...recorded(90, 4), firingSinceMs: firingSinceMs - 30 * MINUTE },
      0,
      true,
    ],
  ])('%s', (_title, own, other, minutes, isWritten) => {
    const { clock, update } = mergeClock(alert, own, other, time);
    expect(clock).toMatchObject({ kind: 'running', sinceMs: time.monotonic() - minutes * MINUTE });
    expect(update !== undefined).toBe(isWritten);
    expect(mergeClock(alert, clock, update ?? other, time)).toEqual({ clock });
  });
});

it('stores the recorded version after the group row fields that earlier releases read', () => {
  const clocks = [{ fingerprint, sinceMs: 5, shared: recorded(1, 2) }];
  const group = {
    route: '0 {}',
    grouping: '',
    labels: Pairs.of({}),
    nextFlushAtMs: 0,
    report: undefined,
  };
  const row = groupRow(1, { ...group, clocks });
  expect(groupOf(row).clocks).toEqual(clocks);
  expect((JSON.parse(row.last ?? '') as unknown[]).slice(0, 3)).toEqual([
    null,
    null,
    [[fingerprint, 5]],
  ]);
});
