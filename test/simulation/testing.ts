// What the specs that run plans share.
import { jest } from '@jest/globals';
import type { Overrides } from './mutations.ts';
import type { Feature } from './plan/features.ts';
import { generatePlan } from './plan/generate.ts';
import type { Plan } from './plan/plan.ts';
import { printOutcome } from './report.ts';
import { createShared, type Outcome, simulate } from './scenario.ts';
import { shrink } from './shrink.ts';

// CI runs the simulation at the lowest priority, so a test can wait minutes for the CPU.
jest.setTimeout(900_000);

/** Seeds 1 to 100. A failing seed is fixed, never left out. */
export const SEEDS = Array.from({ length: 100 }, (_, i) => i + 1);

const shared = await createShared();

export function run(plan: Plan, overrides?: Overrides): Promise<Outcome> {
  return simulate(plan, shared, overrides && { overrides });
}

/** See `RunOptions.isSteady`. */
export function runSteadily(plan: Plan, overrides?: Overrides): Promise<Outcome> {
  return simulate(plan, shared, { isSteady: true, ...(overrides && { overrides }) });
}

/** The violations of a seed and their reduced plan; empty if it has none. */
export async function failureOf(
  seed: number,
  database: boolean,
  added: readonly Feature[] = [],
): Promise<string> {
  const outcome = await run(generatePlan(seed, { database, with: added }));
  return outcome.violations.length === 0 ? '' : printOutcome(await shrink(outcome, run), false);
}
