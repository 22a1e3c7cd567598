// Prints the CPU time of every route and command, for a usual company and one of ten times its size.
//
//     npm test -- scale [--only=REGEX] [--root=/path/to/another/checkout]
//
// Fails if an operation stalls the event loop for over 100 ms, grows more than 15 times, or cannot be run. To run a new one
// that needs input, add that to routes.ts or commands.ts.
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { messageOf } from '../../src/base/errors.ts';
import { eventually } from '../support/eventually.ts';
import { tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { commandOperations } from './commands.ts';
import { Company, silenceOf } from './company.ts';
import { type Cost, EXT, Installation } from './installation.ts';
import { routeOperations } from './routes.ts';
import { type Preparation, Samples } from './samples.ts';

const MAX_STALL_MS = 100;
const MAX_GROWTH = 15;
/** Below this, a timer or a garbage collection can cost more than the operation. */
const NOISE_MS = 10;

const { values: options } = parseArgs({
  options: { only: { type: 'string', default: '' }, root: { type: 'string' } },
});
const program = tocsinProgram(options.root === undefined ? undefined : resolve(options.root));

const request = (method: string, path: string, body?: object): [string, Preparation] => [
  `${method} ${path}`,
  ({ at }) => Promise.resolve(() => at.request(method, path, body)),
];
const operations = [
  ...['/metrics', '/api/v2/alerts', '/api/v2/alerts/groups', '/api/v2/silences'].map((path) =>
    request('GET', path),
  ),
  request('POST', '/api/v2/silences', silenceOf('new', true)),
  request('POST', '/-/reload'),
  ...routeOperations(),
  ...commandOperations(),
].filter(([name]) => new RegExp(options.only).test(name));

/** The cost of each operation, or why it failed. */
async function measureAll(size: number, sink: WebhookSink): Promise<Map<string, Cost | string>> {
  const company = new Company(size, sink.url());
  await using installation = await Installation.start(program, company);
  const costs = new Map<string, Cost | string>();
  costs.set('Startup', { cpuMs: installation.cpuMs, stallMs: 0 });
  for (const silence of company.silences)
    await installation.request('POST', '/api/v2/silences', silence);
  await installation.postAlerts(company.alerts);
  const samples = new Samples(installation);
  await eventually(async () => (await samples.groupId()) !== '', `${EXT}/history`, 120_000);
  for (const [name, prepare] of operations)
    costs.set(
      name,
      await prepare(samples)
        .then((operation) => installation.measure(operation))
        .catch(messageOf),
    );
  return costs;
}

/** 0 if the operation has failed at either size. */
function growthOf(usual: Cost | string, tenfold: Cost | string | undefined): number {
  if (typeof usual !== 'object' || typeof tenfold !== 'object') return 0;
  return tenfold.cpuMs / Math.max(usual.cpuMs, NOISE_MS);
}

function problemsOf(usual: Cost, tenfold: Cost): string[] {
  const growth = growthOf(usual, tenfold);
  const stallMs = Math.max(usual.stallMs, tenfold.stallMs);
  return [
    ...(stallMs > MAX_STALL_MS ? [`stalls for ${stallMs} ms`] : []),
    ...(growth > MAX_GROWTH ? [`grows ${Math.round(growth)} times`] : []),
  ];
}

const sink = await WebhookSink.start();
const [usual, tenfold] = [await measureAll(1, sink), await measureAll(10, sink)];
// A garbage collection or a periodic task can fall into any one sample. The cost of the operation itself recurs on a new server.
if (usual.entries().some(([name, cost]) => growthOf(cost, tenfold.get(name)) > MAX_GROWTH))
  for (const [name, again] of await measureAll(10, sink)) {
    const first = tenfold.get(name);
    if (typeof first === 'object' && typeof again === 'object')
      tenfold.set(name, { ...first, cpuMs: Math.min(first.cpuMs, again.cpuMs) });
  }
await sink.close();

const problems: string[] = [];
console.log('| Operation | Usual (ms) | Tenfold (ms) | Stall (ms) |\n| --- | --: | --: | --: |');
for (const [name, small] of usual) {
  const large = tenfold.get(name) ?? 'not run';
  if (typeof small === 'string') problems.push(`${name} failed: ${small}`);
  else if (typeof large === 'string') problems.push(`${name} failed at tenfold size: ${large}`);
  else {
    const cells = [small.cpuMs, large.cpuMs].map(Math.round);
    console.log(`| ${[name, ...cells, large.stallMs || ''].join(' | ')} |`);
    problems.push(...problemsOf(small, large).map((problem) => `${name} ${problem}`));
  }
}
for (const problem of problems) console.log(problem);
process.exitCode = problems.length > 0 ? 1 : 0;
