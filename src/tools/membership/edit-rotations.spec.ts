import { describe, expect, it } from '@jest/globals';
import { UTC } from '../../go/zones/location.ts';
import { Zones } from '../../go/zones/zones.ts';
import { loadConfig } from '../../config/load.ts';
import { planMembership } from './plan/membership-plan.ts';
import { Schedule } from '../../on-call/schedules/schedule.ts';
import { editRotations } from './edit-rotations.ts';

const HEAD = 'schedules:\n  - name: ops\n    location: UTC\n';
const [START, HANDOVER] = ['2027-01-04T09:00', '2027-01-11T09:00'];
const MAIN = `
route: { receiver: ops }
receivers: [{ name: ops }]
time_intervals: [{ name: night, time_intervals: [{ times: [{ start_time: '22:00', end_time: '24:00' }] }] }]`;

/** Applies commands such as `join eve` to the first schedule, on the day after START. */
function edit(original: string, ...commands: string[]): string {
  return commands.reduce((text, command) => {
    const [kind, person] = command.split(' ') as ['join' | 'leave', string];
    const extensions = { file: 'extensions.yml', text };
    const env = { LEAD: 'ann', EVERY: '1w' };
    const { config } = loadConfig({
      file: 'main.yml',
      text: MAIN,
      mode: 'fallback',
      env,
      extensions,
    });
    const given = config.extensions?.schedules[0];
    if (given === undefined) throw new Error('missing schedule');
    const schedule = new Schedule(given, config.timeIntervals, new Zones(() => UTC));
    const change = { kind, person, fromMs: Date.UTC(2027, 0, 5), chainNames: [] };
    const after = planMembership(schedule, change, []).rotations;
    return editRotations(extensions, { scheduleIndex: 0, before: given.rotations, after });
  }, original);
}

describe('editRotations', () => {
  it.each([
    [
      'block style with comments',
      `    rotations:
      # Weekly.
      - start: ${START} # Monday
        every: 1w
        members:
          - ann # lead
          - ben

      # The end.
    substitutes: []
`,
      `    rotations:
      # Weekly.
      - start: ${START} # Monday
        end: '${HANDOVER}'
        every: 1w
        members:
          - ann # lead
          - ben
      - start: '${HANDOVER}'
        every: 1w
        members:
          - ben
          - ann
          - 王芳

      # The end.
    substitutes: []
`,
    ],
    [
      'a flow list with a trailing comment',
      `    rotations: [
      {start: "${START}", every: 1w, members: ["ann", "ben"]}, # weekly
    ]`,
      `    rotations: [
      {start: "${START}", end: "${HANDOVER}", every: 1w, members: ["ann", "ben"]}, # weekly
      {start: "${HANDOVER}", every: 1w, members: ["ben", "ann", "王芳"]},
    ]`,
    ],
    [
      'variables',
      `    rotations:
    - start: '${START}'
      end:
      every: \${EVERY}
      members: ['\${LEAD}', ben]`,
      `    rotations:
    - start: '${START}'
      end: '${HANDOVER}'
      every: \${EVERY}
      members: ['\${LEAD}', ben]
    - start: '${HANDOVER}'
      every: '\${EVERY}'
      members: [ben, '\${LEAD}', '王芳']`,
    ],
    [
      'anchors, aliases and merge keys',
      `    rotations:
      - &day { start: '${START}', every: 1w, members: &team [ann, ben] }
      - { <<: *day, active_time_intervals: [night] }
    substitutes: *team
`,
      `    rotations:
      - &day { start: '${START}', end: '${HANDOVER}', every: 1w, members: &team [ann, ben] }
      - { start: '${HANDOVER}', every: 1w, members: [ben, ann, 王芳] }
      - { <<: *day, end: '${HANDOVER}', active_time_intervals: [night] }
      - { start: '${HANDOVER}', every: 1w, members: [ben, ann, 王芳], active_time_intervals: [night] }
    substitutes: *team
`,
    ],
  ])('keeps %s, with any line ending', (_title, before, after) => {
    for (const newline of ['\n', '\r\n', '\r'])
      expect(edit((HEAD + before).replaceAll('\n', newline), 'join 王芳')).toBe(
        (HEAD + after).replaceAll('\n', newline),
      );
  });

  it('moves comments with the members of a rotation that has not started', () => {
    const rotation = (members: string): string =>
      `${HEAD}    rotations:\n      - start: ${HANDOVER}\n        every: 1w\n        members:\n${members}`;
    const before =
      '        - ann # lead\n        # Berlin\n        - ben # new\n        - cat # part-time\n';
    expect(edit(rotation(before), 'leave ben', 'join no')).toBe(
      rotation(
        '        - ann # lead\n        - cat # part-time\n        - "no"\n        # Berlin\n',
      ),
    );
  });

  it.each([undefined, 2])('keeps JSON with the indentation %s valid', (indent) => {
    const rotation = { start: START, every: '1w', members: ['ann', 'ben'] };
    const text = JSON.stringify(
      { schedules: [{ name: 'ops', location: 'UTC', rotations: [rotation] }] },
      null,
      indent,
    );
    const rotations = [
      { ...rotation, end: HANDOVER },
      { start: HANDOVER, every: '1w', members: ['eve', 'ann'] },
    ];
    expect(JSON.parse(edit(text, 'join eve', 'leave ben'))).toMatchObject({
      schedules: [{ rotations }],
    });
  });

  it('prints the new rotations instead of changing a schedule that shares them', () => {
    const text = `${HEAD}    rotations: &shared [{ start: '${START}', every: 1w, members: [ann, ben] }]
  - { name: web, location: UTC, rotations: *shared }`;
    expect(() => edit(text, 'join eve')).toThrow(
      `a YAML anchor shares the rotation with another part of the file; replace the schedule's rotations by hand with:
  - { start: '${START}', end: '${HANDOVER}', every: 1w, members: [ann, ben] }
  - { start: '${HANDOVER}', every: 1w, members: [ben, ann, eve] }`,
    );
  });

  it('names a quoted string that only the configuration loader can parse', () => {
    const text = `${HEAD}    calendar_revision: "a\nb"\n    rotations: [{ start: '${START}', every: 1w, members: [ann] }]`;
    expect(() => edit(text, 'join eve')).toThrow('a quoted string continues');
  });

  it('does not drop the comments in a flow list', () => {
    const text = `${HEAD}    rotations: [{ start: '${HANDOVER}', every: 1w, members: [ann, # lead\n        ben] }]`;
    expect(() => edit(text, 'join eve')).toThrow('a list in brackets contains comments');
  });
});
