import { parseGoDuration, parsePromDuration } from '../../base/duration.ts';
import { AMTOOL_FLAGS } from '../amtool/flags.ts';
import { printListHint } from '../amtool/list-hint.ts';
import { filterParams, MATCHER_ARGS } from '../amtool/matchers.ts';
import { formatSilences, QUIET_FLAG, type Silence } from '../amtool/silence.ts';
import { withClient } from '../api-client.ts';
import { defineCommand, UsageError } from '../command.ts';

/** `tocsin silence query`. */
export const silenceQuery = defineCommand({
  summary: 'List silences.',
  description: 'A silence is listed if it has all the given matchers.',
  isDefault: true,
  args: MATCHER_ARGS,
  flags: {
    expired: { description: 'List expired silences instead of active and pending ones.' },
    within: {
      valueName: 'duration',
      description: 'Only silences that end, or have ended, within this duration from now.',
    },
    'created-by': { valueName: 'name', description: 'Only silences by this author.' },
    id: { valueName: 'id', description: 'Only the silence with this ID.' },
    quiet: QUIET_FLAG,
    ...AMTOOL_FLAGS,
  },
  examples: ['tocsin silence query team=db --within=8h'],
  run: async (flags, args, context) => {
    const { expired, 'created-by': author = '', id = '' } = flags;
    const withinMs = parseWithin(flags.within ?? '0');
    const query = new URLSearchParams(filterParams(args)).toString();
    const isSelected = (silence: Silence): boolean =>
      (silence.status.state === 'expired') === expired &&
      (withinMs <= 0 || Math.abs(Date.parse(silence.endsAt) - Date.now()) <= withinMs) &&
      (author === '' || silence.createdBy === author) &&
      (id === '' || silence.id === id);
    const silences: Silence[] = [];
    await withClient(flags, context, async (client) => {
      for await (const batch of client.list<Silence>(`/api/v2/silences?${query}`, 'matchers'))
        silences.push(...batch.filter(isSelected));
    });
    context.io.out(formatSilences(silences, flags));
    printListHint('silence', args, context.io);
    return 0;
  },
});

/** amtool takes Go durations here (`1.5h`), but Prometheus durations (`2d`) in `silence add`. Both work. */
function parseWithin(text: string): number {
  try {
    return /[dwy]/.test(text) ? parsePromDuration(text) : parseGoDuration(text);
  } catch {
    throw new UsageError(
      `invalid --within ${JSON.stringify(text)}: expected a duration such as 8h`,
    );
  }
}
