import { AMTOOL_FLAGS, parseTimeFlag } from '../amtool/flags.ts';
import {
  formatSilences,
  parseDurationFlag,
  postSilence,
  QUIET_FLAG,
  requestSilence,
  type Silence,
} from '../amtool/silence.ts';
import { expectObject, withClient } from '../api-client.ts';
import { defineCommand } from '../command.ts';

/** Undefined keeps the silence's value. */
interface Changes {
  readonly startMs: number | undefined;
  readonly endMs: number | undefined;
  readonly durationMs: number | undefined;
  readonly comment: string | undefined;
}

/** `tocsin silence update`. */
export const silenceUpdate = defineCommand({
  summary: 'Change the times or the comment of silences.',
  description:
    'Prints the updated silences. An expired silence, or an active one whose start changes, gets a new ID.',
  args: [{ syntax: '<id...>', description: 'Silence IDs. The command stops at the first error.' }],
  flags: {
    duration: {
      valueName: 'duration',
      description: 'Duration from the start of the silence, such as 30m or 2d.',
      aliases: { '-d': '--duration' },
    },
    start: { valueName: 'time', description: 'Start time in RFC 3339.' },
    end: { valueName: 'time', description: 'End time in RFC 3339. Overrides --duration.' },
    comment: { valueName: 'text', description: 'Comment.', aliases: { '-c': '--comment' } },
    quiet: QUIET_FLAG,
    ...AMTOOL_FLAGS,
  },
  examples: ['tocsin silence update -d 4h $(tocsin silence query -q instance=db-1)'],
  run: async (flags, ids, context) => {
    const changes: Changes = {
      startMs: parseTimeFlag('start', flags.start),
      endMs: parseTimeFlag('end', flags.end),
      durationMs: flags.duration ? parseDurationFlag(flags.duration) : undefined,
      comment: flags.comment === '' ? undefined : flags.comment,
    };
    const updated: Silence[] = [];
    try {
      await withClient(flags, context, async (client) => {
        for (const id of ids) {
          const silence = withChanges(
            expectObject<Silence>(await requestSilence(client, 'GET', id), 'matchers'),
            changes,
          );
          updated.push({ ...silence, id: await postSilence(client, silence) });
        }
      });
    } finally {
      // Also after an error, because the earlier silences may have new IDs.
      if (updated.length > 0) context.io.out(formatSilences(updated, flags));
    }
    return 0;
  },
});

function withChanges(silence: Silence, changes: Changes): Silence {
  const { durationMs, comment = silence.comment } = changes;
  const startMs = changes.startMs ?? Date.parse(silence.startsAt);
  const endMs =
    changes.endMs ?? (durationMs === undefined ? Date.parse(silence.endsAt) : startMs + durationMs);
  if (endMs < startMs) throw new Error(`silence ${silence.id} cannot start after it ends`);
  const startsAt = new Date(startMs).toISOString();
  return { ...silence, startsAt, endsAt: new Date(endMs).toISOString(), comment };
}
