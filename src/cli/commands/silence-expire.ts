import { AMTOOL_FLAGS } from '../amtool/flags.ts';
import { requestSilence } from '../amtool/silence.ts';
import { withClient } from '../api-client.ts';
import { defineCommand } from '../command.ts';

/** `tocsin silence expire`. */
export const silenceExpire = defineCommand({
  summary: 'Expire silences.',
  args: [{ syntax: '<id...>', description: 'Silence IDs. The command stops at the first error.' }],
  flags: AMTOOL_FLAGS,
  examples: ['tocsin silence expire $(tocsin silence query -q instance=db-1)'],
  run: (flags, ids, context) =>
    withClient(flags, context, async (client) => {
      for (const id of ids) await requestSilence(client, 'DELETE', id);
      return 0;
    }),
});
