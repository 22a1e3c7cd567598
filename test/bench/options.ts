import { parseArgs } from 'node:util';
import type { Overload } from './overload-stages.ts';
import { allRows, type Row, SUMMARY_ROWS } from './rows.ts';

export type ServerName = 'tocsin' | 'alertmanager' | 'baseline';

export interface BenchOptions {
  readonly servers: readonly ServerName[];
  readonly stages: readonly string[];
  readonly rows: readonly Row[];
  readonly overloads: readonly Overload[];
  /** Whether to print the selected rows instead of measuring them. */
  readonly shouldList: boolean;
  readonly rounds: number;
  /** 'table' or 'json' for standard output, or also a file: x.json for the figures, x.md to put the table into. */
  readonly out: string;
  /** Options for the Node that runs Tocsin, such as --cpu-prof. */
  readonly nodeArgs: readonly string[];
  /** An Alertmanager to use instead of the installed one. */
  readonly alertmanager: string | undefined;
  /** A built checkout of Tocsin to compare with. */
  readonly baseline: string | undefined;
}

export const USAGE = `Usage: npm run bench -- [options]

  --only=NAME[,NAME]   Measure only these stages, rows or servers (tocsin,
                       alertmanager, baseline). A prefix such as "container"
                       selects all of its stages.
  --all                Measure every row instead of the summary.
  --list               Print the stage, name and title of each selected row,
                       and exit. Add --all to list every row.
  --rounds=N           Report the median of N rounds. Default: 3.
  --out=json|FILE      Print JSON, write it to FILE.json, or replace the
                       results table in FILE.md.
  --alertmanager=PATH  Compare with this binary instead of the installed one.
  --baseline=DIR       Also compare with this built checkout of Tocsin.
  --node-args="ARGS"   Pass options to Tocsin's Node.js, such as --cpu-prof.

The storm and the receiver outage of "overload" run each number of groups
under each CPU limit:

  --groups=N[,N]       Groups in the storm. Default: 2000.
  --millicores=N[,N]   CPU limit of each replica. Default: 100,250.
  --memory-mib=N       Memory limit of each replica. Default: 256.

docs/internals/benchmarks.md describes the stages.`;

const SERVERS: readonly ServerName[] = ['tocsin', 'alertmanager', 'baseline'];
/** The kernel's smallest CPU quota. */
const MIN_MILLICORES = 10;

/** Reads the command line; throws with a message for the user. */
export function benchOptions(args: readonly string[]): BenchOptions {
  const { values } = parseArgs({
    args: [...args],
    options: {
      all: { type: 'boolean', default: false },
      list: { type: 'boolean', default: false },
      only: { type: 'string', multiple: true, default: [] },
      rounds: { type: 'string', default: '3' },
      out: { type: 'string', default: 'table' },
      'node-args': { type: 'string', default: '' },
      alertmanager: { type: 'string' },
      baseline: { type: 'string' },
      groups: { type: 'string', default: '2000' },
      millicores: { type: 'string', default: '100,250' },
      'memory-mib': { type: 'string', default: '256' },
    },
  });
  const rounds = integer('rounds', values.rounds);
  const overloads = values.millicores.split(',').flatMap((millicores) =>
    values.groups.split(',').map((groups) => ({
      groups: integer('groups', groups),
      millicores: integer('millicores', millicores, MIN_MILLICORES),
      memoryMib: integer('memory-mib', values['memory-mib']),
    })),
  );
  const known = allRows(overloads);
  const names = values.only.flatMap((list) => list.split(','));
  const servers = names.flatMap((name) => SERVERS.filter((server) => server === name));
  const available = SERVERS.filter((name) => name !== 'baseline' || values.baseline !== undefined);
  const parts = names.filter((name) => !SERVERS.some((server) => server === name));
  const unknown = parts.find((name) => !known.some((row) => selects(name, row)));
  if (unknown !== undefined)
    throw new Error(`--only=${unknown}: no such row, stage or server; see --list --all`);
  const defaults = values.all ? known.map(({ id }) => id) : SUMMARY_ROWS;
  const wanted = parts.length > 0 ? parts : defaults;
  const rows = known.filter((row) => wanted.some((name) => selects(name, row)));
  return {
    servers: servers.length === 0 ? available : servers,
    stages: [...new Set(rows.map((row) => row.stage))],
    rows,
    overloads,
    shouldList: values.list,
    rounds,
    out: values.out,
    nodeArgs: values['node-args'].split(' ').filter((arg) => arg !== ''),
    alertmanager: values.alertmanager,
    baseline: values.baseline,
  };
}

function integer(option: string, text: string, min = 1): number {
  const value = Number(text);
  if (Number.isInteger(value) && value >= min) return value;
  throw new Error(`invalid --${option} "${text}": expected an integer of at least ${min}`);
}

/** A dotted name also selects what it is a prefix of, such as `service.cluster`. */
function selects(name: string, { id, stage }: Row): boolean {
  return id === name || `${stage}.`.startsWith(`${name}.`);
}
