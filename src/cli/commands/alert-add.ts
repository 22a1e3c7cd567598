import { expandMatcherArgs } from '../matcher-args.ts';
import { AMTOOL_FLAGS, parseTimeFlag } from '../amtool/flags.ts';
import { parsePairs } from '../amtool/matchers.ts';
import { withClient } from '../api-client.ts';
import { defineCommand } from '../command.ts';

const RFC_3339 = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/;

/** `tocsin alert add`. */
export const alertAdd = defineCommand({
  summary: 'Send an alert.',
  description: 'Without --end, the alert resolves after the resolve_timeout of the server.',
  args: [
    { syntax: '<label...>', description: 'Labels as NAME=VALUE. The first may be an alert name.' },
  ],
  flags: {
    annotation: { valueName: 'name=value', description: 'Annotation.', repeatable: true },
    'generator-url': { valueName: 'url', description: 'URL of the source of the alert.' },
    start: { valueName: 'time', description: 'Start time in RFC 3339. Defaults to now.' },
    end: { valueName: 'time', description: 'End time in RFC 3339.' },
    ...AMTOOL_FLAGS,
  },
  examples: ['tocsin alert add DiskFull instance=db-1 --annotation=summary="/var is full"'],
  run: async (flags, args, context) => {
    const timestampOf = (name: 'start' | 'end'): string | undefined => {
      const text = flags[name] ?? '';
      const ms = parseTimeFlag(name, text);
      if (ms === undefined) return undefined;
      // The server keeps an alert's offset, and notifications show it.
      return RFC_3339.test(text) ? text : new Date(ms).toISOString();
    };
    const alert = {
      labels: parsePairs('label', expandMatcherArgs(args)),
      annotations: parsePairs('annotation', flags.annotation),
      generatorURL: flags['generator-url'],
      startsAt: timestampOf('start'),
      endsAt: timestampOf('end'),
    };
    await withClient(flags, context, (client) => client.request('POST', '/api/v2/alerts', [alert]));
    return 0;
  },
});
