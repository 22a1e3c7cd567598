// Compares Tocsin with the real Alertmanager: see docs/internals/benchmarks.md.
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { messageOf } from '../../src/base/errors.ts';
import { alertmanagerProgram, tocsinProgram } from '../support/servers.ts';
import type { ServerProgram } from '../support/servers.ts';
import { Barrier } from './barrier.ts';
import { expectAtMost } from './checks.ts';
import { FastSink } from './fast-sink.ts';
import { benchOptions, USAGE } from './options.ts';
import type { BenchOptions, ServerName } from './options.ts';
import { pinSelf } from './proc.ts';
import { reportTable, rowList } from './report.ts';
import type { Results } from './report.ts';
import { allStages } from './all-stages.ts';
import type { Figures, Stage } from './stages.ts';

const LOAD_CORE = 1;
/** What src/cli/launcher.sh passes to Node.js for the server. */
const LAUNCHER_FLAG = '--gc-memory-reducer-start-delay-ms=1000';

function program(name: ServerName, options: BenchOptions): ServerProgram {
  if (name === 'tocsin') {
    const built = tocsinProgram();
    return { ...built, args: [LAUNCHER_FLAG, ...options.nodeArgs, ...built.args] };
  }
  if (name === 'baseline') {
    if (options.baseline === undefined) throw new Error('--only=baseline needs --baseline=DIR');
    const built = tocsinProgram(resolve(options.baseline));
    return { ...built, args: [LAUNCHER_FLAG, ...built.args] };
  }
  if (options.alertmanager !== undefined) return { name, command: options.alertmanager, args: [] };
  const installed = alertmanagerProgram();
  if (installed === undefined) {
    throw new Error(
      'Alertmanager is not installed: give --alertmanager=PATH, or measure --only=tocsin',
    );
  }
  return installed;
}

/** Runs every stage of every round, alternating which server goes first. */
async function measure(
  options: BenchOptions,
): Promise<{ readonly results: Results; readonly invalid: string[] }> {
  const programs = new Map(options.servers.map((name) => [name, program(name, options)]));
  const results = {
    tocsin: {} as Record<string, number[]>,
    alertmanager: {} as Record<string, number[]>,
    baseline: {} as Record<string, number[]>,
  };
  const stages = allStages(options.overloads);
  const invalid: string[] = [];
  for (let round = 0; round < options.rounds; round++) {
    const order = round % 2 === 0 ? [...programs] : [...programs].reverse();
    for (const stage of stages.filter(({ id }) => options.stages.includes(id))) {
      for (const together of stage.isSideBySide ? [order] : order.map((each) => [each])) {
        const barrier = new Barrier(together.length);
        const runs = together.map(async ([name, server]) => {
          const title = `round ${round + 1} ${stage.id} ${name}`;
          try {
            const figures = await runStage(stage, server, barrier);
            for (const [row, value] of Object.entries(figures))
              (results[name][row] ??= []).push(value);
            progress(`${title}: ${shown(figures)}`);
            if (name === 'tocsin') expectAtMost(figures, stage.limits ?? {});
          } catch (error) {
            invalid.push(`${title}: ${messageOf(error)}`);
            progress(`INVALID ${title}: ${messageOf(error)}`);
          }
        });
        await Promise.all(runs);
      }
    }
  }
  for (const stage of stages) await stage.close?.();
  return { results, invalid };
}

async function runStage(stage: Stage, server: ServerProgram, barrier: Barrier): Promise<Figures> {
  const sink = await FastSink.start();
  try {
    return await stage.run({ program: server, sink, inStep: () => barrier.arrive() });
  } finally {
    barrier.leave();
    sink.close();
  }
}

function shown(figures: Readonly<Record<string, number>>): string {
  return Object.entries(figures)
    .map(([row, value]) => `${row} ${value.toPrecision(4)}`)
    .join(', ');
}

function progress(line: string): void {
  process.stderr.write(`${line}\n`);
}

/** The text of a page with the table between its two marks replaced. */
function withTable(file: string, table: string): string {
  const text = readFileSync(file, 'utf8');
  const marked = /(<!-- results -->\n)[^]*(\n<!-- end of results -->)/;
  if (!marked.test(text)) throw new Error(`${file} has no marks for the results`);
  return text.replace(
    marked,
    (_, before: string, after: string) => `${before}\n${table}\n${after}`,
  );
}

async function main(): Promise<number> {
  if (process.argv.includes('--help')) {
    process.stdout.write(`${USAGE}\n`);
    return 0;
  }
  let options: BenchOptions;
  try {
    options = benchOptions(process.argv.slice(2));
    // Fail early, because a run takes minutes.
    if (options.out.endsWith('.md')) withTable(options.out, '');
  } catch (error) {
    process.stderr.write(`${messageOf(error)}\n${USAGE}\n`);
    return 2;
  }
  if (options.shouldList) {
    process.stdout.write(`${rowList(options)}\n`);
    return 0;
  }
  // Each running server has an exit listener.
  process.setMaxListeners(0);
  pinSelf(LOAD_CORE);
  const { results, invalid } = await measure(options);
  const json = JSON.stringify({ rounds: options.rounds, invalid, results }, null, 2);
  const table = reportTable(results, options);
  process.stdout.write(`${options.out === 'json' ? json : table}\n`);
  if (options.out.endsWith('.md')) writeFileSync(options.out, withTable(options.out, table));
  else if (options.out.includes('.')) writeFileSync(options.out, `${json}\n`);
  for (const message of invalid) process.stdout.write(`INVALID ${message}\n`);
  return invalid.length > 0 ? 1 : 0;
}

process.exitCode = await main();
