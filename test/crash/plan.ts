import { seedOfRun } from '../support/seeded.ts';

/** How long a crash run is and what makes it repeatable as far as the machine's timing lets it be. */
export interface CrashPlan {
  readonly seed: number;
  readonly rounds: number;
  /** After how many rounds the server is left alone until all is notified, and then checked as a whole. */
  readonly settleEvery: number;
}

/**
 * `npm run test:crash` is the full run of 200 rounds, `npm run test:long` has a short one. TOCSIN_CRASH_ROUNDS asks for
 * another number; TOCSIN_CRASH_SEED repeats the load of a run.
 */
export function crashPlan(env: NodeJS.ProcessEnv): CrashPlan {
  const full = env['npm_lifecycle_event'] === 'test:crash';
  const rounds = Number(env['TOCSIN_CRASH_ROUNDS'] ?? (full ? 200 : 12));
  const seed = seedOfRun(env['TOCSIN_CRASH_SEED'], full);
  return { seed, rounds, settleEvery: 4 };
}
