import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { extractTree, resolveCommit } from '../../support/git-history.ts';
import type { Plan } from '../plan/plan.ts';
import type * as Scenario from '../scenario.ts';

export type Runner = (plan: Plan) => Promise<Scenario.Outcome>;

const SIMULATION = join(import.meta.dirname, '..');
/** The parts of the simulation that depend on the server's internals, and therefore belong to its revision. */
const ADAPTERS = ['replica', 'clients/api.ts', 'mutations.ts'];

/** Runs plans on the server of a Git revision, with the senders, receivers, faults and oracle of the working tree. */
export async function revisionRunner(
  revision: string,
  options: Pick<Scenario.RunOptions, 'isSteady'> = {},
): Promise<Runner> {
  const commit = resolveCommit(revision);
  const directory = mkdtempSync(join(tmpdir(), 'tocsin-simulation-'));
  // The server imports some modules on demand, so the tree must outlive this import.
  process.once('exit', () => rmSync(directory, { recursive: true }));
  extractTree(commit, directory);
  const simulation = join(directory, 'test/simulation');
  // COMPAT(0.14.0): its adapters have no email, so it runs with those of the working tree.
  const own = existsSync(join(simulation, 'replica/mail.ts')) ? ADAPTERS : [];
  // COMPAT(0.14.0): its port of memberlist, whose in-memory network the simulation imports, is in another directory.
  if (!existsSync(join(directory, 'src/go'))) {
    mkdirSync(join(directory, 'src/go'));
    symlinkSync('../cluster/gossip', join(directory, 'src/go/memberlist'));
  }
  cpSync(SIMULATION, simulation, {
    recursive: true,
    filter: (path) => !own.includes(relative(SIMULATION, path)),
  });
  const { href } = pathToFileURL(join(simulation, 'scenario.ts'));
  const { createShared, simulate } = (await import(href)) as typeof Scenario;
  const shared = await createShared();
  return (plan) => simulate(plan, shared, options);
}
