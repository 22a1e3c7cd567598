import { expect, it, jest } from '@jest/globals';
import { CASES } from './cases.ts';
import { Lab } from './lab.ts';

const GROUPS = Array.from({ length: 500 }, (_, i) => `KubePodCrashLooping-payments-${1000 + i}`);
/** The first case of each type that people read and that names its alerts. */
const PEOPLE = CASES.filter((each) => each.onlyCounts !== true && new Lab(each).isForPeople).filter(
  ({ kind }, i, all) => all.findIndex((each) => each.kind === kind) === i,
);

jest.setTimeout(60_000);

/** The groups that were not shown exactly once. */
function missed(lab: Lab): readonly string[] {
  const texts = lab.service.shown.map(({ text }) => text);
  return GROUPS.filter((group) => texts.filter((text) => text.includes(group)).length !== 1);
}

it.each(PEOPLE.map((each) => [each.kind, each] as const))(
  '%s: delivers each of 500 simultaneous groups once within a minute',
  async (_kind, each) => {
    const lab = new Lab(
      each.kind === 'email'
        ? { ...each, extensions: { receivers: [{ name: 'team', digest: true }] } }
        : each,
    );
    await lab.notifyOfMany(GROUPS, 60_000);
    expect(missed(lab)).toEqual([]);
  },
);
