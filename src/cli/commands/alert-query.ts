import type { Labels } from '../../contract/common.ts';
import { compareBytewise } from '../../base/compare.ts';
import { AMTOOL_FLAGS } from '../amtool/flags.ts';
import { filterParams, MATCHER_ARGS } from '../amtool/matchers.ts';
import { type Columns, formatDate, formatTable } from '../amtool/table.ts';
import { expectList, withClient } from '../api-client.ts';
import { defineCommand } from '../command.ts';
import { jsonLine } from '../text.ts';

/** The fields of an API v2 alert that the tables show. */
interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly startsAt: string;
  readonly endsAt: string;
  readonly generatorURL?: string;
  readonly status: { readonly state: string };
}

/** `tocsin alert query`. */
export const alertQuery = defineCommand({
  summary: 'List firing alerts.',
  description: 'Without a state flag, only active alerts are listed.',
  isDefault: true,
  args: MATCHER_ARGS,
  flags: {
    active: { description: 'List active alerts.', aliases: { '-a': '--active' } },
    silenced: { description: 'List silenced alerts.', aliases: { '-s': '--silenced' } },
    inhibited: { description: 'List inhibited alerts.', aliases: { '-i': '--inhibited' } },
    unprocessed: { description: 'List unprocessed alerts.', aliases: { '-u': '--unprocessed' } },
    receiver: {
      valueName: 'regex',
      description: 'Only alerts for matching receivers.',
      aliases: { '-r': '--receiver' },
    },
    ...AMTOOL_FLAGS,
  },
  examples: ['tocsin alert query severity=critical --silenced -o extended'],
  run: async (flags, args, context) => {
    const { silenced, inhibited, unprocessed, receiver = '' } = flags;
    const active = flags.active || !(silenced || inhibited || unprocessed);
    const query = new URLSearchParams(filterParams(args));
    for (const [name, value] of Object.entries({ active, silenced, inhibited, unprocessed }))
      query.set(name, String(value));
    if (receiver !== '') query.set('receiver', receiver);
    const alerts = expectList<Alert>(
      await withClient(flags, context, (client) =>
        client.request('GET', `/api/v2/alerts?${query.toString()}`),
      ),
      'labels',
    );
    if (flags.output === 'json') context.io.out(jsonLine(alerts));
    else {
      const sorted = alerts.toSorted((a, b) => Date.parse(a.startsAt) - Date.parse(b.startsAt));
      context.io.out(formatTable(columnsOf(flags.output, flags['date.format']), sorted));
    }
    return 0;
  },
});

function columnsOf(output: 'simple' | 'extended', layout: string): Columns<Alert> {
  if (output === 'simple')
    return {
      Alertname: ({ labels }) => labels['alertname'] ?? '',
      'Starts At': ({ startsAt }) => formatDate(startsAt, layout),
      Summary: ({ annotations }) => annotations['summary'] ?? '',
      State: ({ status }) => status.state,
    };
  return {
    Labels: ({ labels }) => formatPairs(labels),
    Annotations: ({ annotations }) => formatPairs(annotations),
    'Starts At': ({ startsAt }) => formatDate(startsAt, layout),
    'Ends At': ({ endsAt }) => formatDate(endsAt, layout),
    'Generator URL': ({ generatorURL = '' }) => generatorURL,
    State: ({ status }) => status.state,
  };
}

/** Like amtool, does not escape quotes in values. */
function formatPairs(pairs: Labels): string {
  return Object.entries(pairs)
    .map(([name, value]) => `${name}="${value}"`)
    .sort(compareBytewise)
    .join(' ');
}
