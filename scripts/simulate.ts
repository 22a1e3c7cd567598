// Simulates whole clusters under faults: npm run simulate -- --help
import { parseArgs } from 'node:util';
import { createAlertHash } from '../src/labels/alert-hash.ts';
import { type Feature, FEATURE_GROUPS, FEATURES } from '../test/simulation/black-box/features.ts';
import { BlackBoxReport, printBlackBoxOutcome } from '../test/simulation/black-box/report.ts';
import { simulateBlackBox } from '../test/simulation/black-box/scenario.ts';
import { Configurations } from '../test/simulation/replica/configuration.ts';
import { Report } from '../test/simulation/report.ts';
import { type Outcome, simulate } from '../test/simulation/simulation.ts';
import { clockTime, printTimeline } from '../test/simulation/timeline.ts';
import { FAULT_CLASSES } from '../test/simulation/world/faults.ts';

const USAGE = `npm run simulate -- [--seed N] [--runs N] [--database] [--timeline] [--verbose] [scenario flags]

Simulates one cluster per seed and prints the violations.

  --database   share a database instead of using gossip
  --timeline   print every event; --verbose adds the replicas' logs

White-box scenario (the default):
  --replicas N
  --faults     inject only these faults: ${FAULT_CLASSES.join(', ')}

Black-box scenario (--black-box):
  --only       use exactly these features: ${FEATURES.join(', ')}
  --with       also use these features
  --without    never use these features

These names stand for groups of features: ${[...FEATURE_GROUPS.keys()].join(', ')}`;

/** Interval between progress reports. */
const PROGRESS_MS = 10_000;

const { values } = parseArgs({
  options: {
    help: { type: 'boolean', default: false },
    seed: { type: 'string', default: '1' },
    runs: { type: 'string', default: '1' },
    replicas: { type: 'string' },
    database: { type: 'boolean', default: false },
    faults: { type: 'string' },
    'black-box': { type: 'boolean', default: false },
    only: { type: 'string' },
    with: { type: 'string', default: '' },
    without: { type: 'string', default: '' },
    timeline: { type: 'boolean', default: false },
    verbose: { type: 'boolean', default: false },
  },
});

if (values.help) {
  console.log(USAGE);
  process.exit();
}

function parseList<T extends string>(flag: string, text: string, known: readonly T[]): T[] {
  const names = text.split(',').filter((name) => name !== '');
  const unknown = names.find((name) => !known.some((each) => each === name));
  if (unknown === undefined) return known.filter((each) => names.includes(each));
  console.error(`invalid --${flag} "${unknown}": expected one of ${known.join(', ')}`);
  process.exit(2);
}

function parseFeatures(flag: string, text: string): Feature[] {
  const names = text.split(',').flatMap<string>((name) => FEATURE_GROUPS.get(name) ?? [name]);
  return parseList(flag, names.join(), FEATURES);
}

function printOutcome({ plan, violations, timeline, hash }: Outcome): void {
  console.log(`\n=== seed ${plan.seed}: ${violations.length} violations, hash ${hash}`);
  const { settings, alerts, silences, faults, ...rest } = plan;
  console.log(JSON.stringify({ ...rest, settings }));
  for (const each of alerts) console.log(`  alert ${JSON.stringify(each)}`);
  for (const each of silences) console.log(`  silence ${JSON.stringify(each)}`);
  for (const each of faults) console.log(`  fault ${JSON.stringify(each)}`);
  if (values.timeline) console.log(printTimeline(timeline.events));
  for (const { invariant, atMs, message } of violations)
    console.log(`!! ${clockTime(atMs)} ${invariant}: ${message}`);
}

async function runWhiteBox(seed: number, report: Report): Promise<void> {
  const { replicas, faults, verbose, database } = values;
  const outcome = await simulate(seed, shared, {
    verbose,
    database,
    ...(replicas !== undefined && { replicas: Number(replicas) }),
    ...(faults !== undefined && { faultClasses: parseList('faults', faults, FAULT_CLASSES) }),
  });
  report.add(outcome);
  if (outcome.violations.length > 0 || values.timeline) printOutcome(outcome);
}

async function runBlackBox(seed: number, report: BlackBoxReport): Promise<void> {
  const { only, without, verbose, database, timeline } = values;
  const outcome = await simulateBlackBox(seed, shared, {
    verbose,
    database,
    with: parseFeatures('with', values.with),
    without: parseFeatures('without', without),
    ...(only !== undefined && { only: parseFeatures('only', only) }),
  });
  report.add(outcome);
  if (outcome.violations.length > 0 || timeline)
    console.log(printBlackBoxOutcome(outcome, timeline));
}

const shared = { hash: await createAlertHash(), configurations: new Configurations() };
const report = values['black-box'] ? new BlackBoxReport() : new Report();
const startedAt = performance.now();
let reportedAt = startedAt;
const first = Number(values.seed);
for (let seed = first; seed < first + Number(values.runs); seed++) {
  await (report instanceof Report ? runWhiteBox(seed, report) : runBlackBox(seed, report));
  if (performance.now() - reportedAt > PROGRESS_MS) {
    reportedAt = performance.now();
    console.log(`… seed ${seed}, ${report.failed.length} failed`);
  }
  // Yields so that signal handlers can run.
  await new Promise((resolve) => setImmediate(resolve));
}
console.log(report.print(performance.now() - startedAt));
process.exitCode = report.failed.length > 0 ? 1 : 0;
