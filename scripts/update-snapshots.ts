// Records the requests of the saved plans: npm run snapshots [-- REGEX]
import { printViolations } from '../test/simulation/report.ts';
import {
  deleteObsoleteSnapshots,
  savedPlan,
  savedPlanNames,
  saveSnapshot,
} from '../test/simulation/saved-plans.ts';
import { createShared, simulate } from '../test/simulation/scenario.ts';

const pattern = new RegExp(process.argv[2] ?? '.');
const names = savedPlanNames().filter((name) => pattern.test(name));
const shared = await createShared();
for (const name of names) {
  const { observations, violations } = await simulate(savedPlan(name), shared, { isSteady: true });
  saveSnapshot(name, observations);
  if (violations.length > 0) console.warn(`${name}\n${printViolations(violations)}`);
}
deleteObsoleteSnapshots();
console.log(`Recorded ${names.length} plans. Review the result: git diff test/simulation/plans`);
