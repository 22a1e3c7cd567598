import type { Labels } from '../../contract/common.ts';
import { compareBytewise } from '../../base/compare.ts';
import { AMTOOL_FLAGS } from '../amtool/flags.ts';
import { printListHint } from '../amtool/list-hint.ts';
import { filterParams, MATCHER_ARGS } from '../amtool/matchers.ts';
import { type Columns, formatDate, Table } from '../amtool/table.ts';
import { withClient } from '../api-client.ts';
import { defineCommand } from '../command.ts';
import { CompressedText } from '../compressed-text.ts';
import { printAll } from '../io.ts';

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
    const output = await withClient(flags, context, (client) => {
      const alerts = client.list<Alert>(`/api/v2/alerts?${query.toString()}`, 'labels');
      return flags.output === 'json'
        ? jsonOf(alerts)
        : tableOf(alerts, columnsOf(flags.output, flags['date.format']));
    });
    await printAll(output, context.io);
    printListHint('alert', args, context.io);
    return 0;
  },
});

// The command often runs in the server's container, so it keeps only the text that it prints.

async function jsonOf(batches: AsyncIterable<readonly Alert[]>): Promise<Iterable<string>> {
  const text = new CompressedText();
  text.append('[');
  let separator = '';
  for await (const alerts of batches) {
    if (alerts.length === 0) continue;
    text.append(separator + JSON.stringify(alerts).slice(1, -1));
    separator = ',';
  }
  text.append(']\n');
  return text.parts();
}

/** Sorted by start time. */
async function tableOf(
  batches: AsyncIterable<readonly Alert[]>,
  columns: Columns<Alert>,
): Promise<Iterable<string>> {
  const table = new Table(columns);
  const rows: { readonly startsAtMs: number; readonly cells: string }[] = [];
  for await (const alerts of batches)
    for (const alert of alerts)
      rows.push({ startsAtMs: Date.parse(alert.startsAt), cells: table.add(alert).join('\t') });
  rows.sort((a, b) => a.startsAtMs - b.startsAtMs);
  function* lines(): Generator<string> {
    yield table.line(table.titles);
    for (const { cells } of rows) yield table.line(cells.split('\t'));
  }
  return lines();
}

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
