import { describe, expect, it } from '@jest/globals';
import { Schedule } from '../engine/schedule.ts';
import type { Interval } from '../intervals.ts';
import type { Sender } from '../plan/plan.ts';
import { MINUTE } from '../plan/time.ts';
import { Ruler } from './ruler.ts';

interface Story {
  readonly program?: Sender['program'];
  /** All times are in minutes. */
  readonly problem: Interval;
  readonly forMinutes: number;
  readonly restart?: Interval;
}

/** The minutes at which the alert is posted as firing and as resolved, with an evaluation and a resend each minute. */
async function postsOf({ program = 'prometheus', problem, forMinutes, restart }: Story) {
  const inMs = ([from, to]: Interval): Interval => [from * MINUTE, to * MINUTE];
  const schedule = new Schedule();
  const posts = { firing: [] as number[], resolved: [] as number[] };
  const alert = {
    id: 'Metric/c0/i0',
    severity: 'critical',
    firing: [inMs(problem)],
    forMs: forMinutes * MINUTE,
  } as const;
  const sender = { name: 'p0', program, alerts: [alert], resendMs: MINUTE, evaluationMs: MINUTE };
  const ruler = new Ruler(sender, schedule, (alerts) => {
    for (const { firing } of alerts)
      posts[firing ? 'firing' : 'resolved'].push(schedule.nowMs / MINUTE);
  });
  ruler.start(0);
  if (restart) schedule.at(restart[0] * MINUTE, () => ruler.restart(inMs(restart)));
  await schedule.runUntil(60 * MINUTE);
  return posts;
}

describe('a rule evaluator', () => {
  it('fires after `for`, and resends the resolution for 15 minutes', async () => {
    const { firing, resolved } = await postsOf({ problem: [1, 6], forMinutes: 2 });
    expect(firing).toEqual([3, 4, 5]);
    expect(resolved).toEqual(Array.from({ length: 16 }, (_, i) => 6 + i));
  });

  it('posts nothing for a problem that ends within `for`', async () => {
    expect(await postsOf({ problem: [1, 3], forMinutes: 2 })).toEqual({ firing: [], resolved: [] });
  });

  it('waits for a short `for` again after a restart', async () => {
    const { firing } = await postsOf({ problem: [0, 13], forMinutes: 5, restart: [5.5, 7] });
    expect(firing).toEqual([5, 12]);
  });

  it('never resolves an alert whose problem ends during a restart', async () => {
    const posts = await postsOf({ problem: [0, 2], forMinutes: 0, restart: [1.5, 3] });
    expect(posts).toEqual({ firing: [0, 1], resolved: [] });
  });

  it.each([
    ['prometheus', 14],
    ['vmalert', 22],
  ] as const)('%s fires a `for` of ten minutes again at minute %i', async (program, minute) => {
    const story = { program, problem: [0, 30], forMinutes: 10, restart: [10.5, 12] } as const;
    const { firing } = await postsOf(story);
    expect(firing.slice(0, 2)).toEqual([10, minute]);
  });
});
