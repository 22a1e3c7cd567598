import { defineCommand } from '../../cli/command.ts';
import type { changeMembership } from './change-membership.ts';
import { MEMBERSHIP_FLAGS } from './flags.ts';

const ARGS = [
  { syntax: '<schedule>', description: 'Schedule name.' },
  { syntax: '<person>', description: 'A name in people, or a receiver.' },
];

/** `tocsin on-call join`. */
export const onCallJoin = defineCommand({
  summary: "Add a person to a schedule's rotations in the extensions file.",
  description:
    'Ends each rotation at a handover, and writes its successor. Skips and lists temporary rotations and those without handovers. Prints the shifts before and after, and the diff. With a server URL, also lists the affected overrides and swaps.',
  args: ARGS,
  flags: {
    replaces: { valueName: 'name', description: 'Take every turn of this member, who leaves.' },
    ...MEMBERSHIP_FLAGS,
  },
  examples: ['tocsin on-call join db erin --config.extensions=extensions.yml --write'],
  run: async (flags, args, context) => (await load())('join', flags, args, context),
});

/** `tocsin on-call leave`. */
export const onCallLeave = defineCommand({
  summary: "Remove a person from a schedule's rotations in the extensions file.",
  description:
    'Works like join on every rotation that has the person, and reports when they can be deleted. With a server URL, also lists their open incidents. Run it again to repeat that check, and to check that the server has reloaded.',
  args: ARGS,
  flags: MEMBERSHIP_FLAGS,
  examples: [
    'tocsin on-call leave db bob --config.extensions=extensions.yml --from=2027-03-01 --url=http://localhost:9093',
  ],
  run: async (flags, args, context) => (await load())('leave', flags, args, context),
});

/** Lazy, because every `on-call` command loads this file, and the others need no configuration parser. */
async function load(): Promise<typeof changeMembership> {
  return (await import('./change-membership.ts')).changeMembership;
}
