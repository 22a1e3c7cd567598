// Plans as JSON. Empty lists are left out, times are whole milliseconds, and null stands for Infinity.
import type { Plan } from './plan.ts';

const EMPTY_LISTS = {
  senders: [],
  sourceAlerts: [],
  heartbeatOutages: [],
  plannedSilences: [],
  silences: [],
  acknowledgements: [],
  answers: [],
  disruptions: [],
  faults: [],
} satisfies Partial<Plan>;

export type SavedPlan = Omit<Plan, keyof typeof EMPTY_LISTS> & Partial<Plan>;

export function completePlan(saved: SavedPlan): Plan {
  return { ...EMPTY_LISTS, ...saved };
}

export function encodePlan(plan: Plan): string {
  return JSON.stringify(plan, (key, value: unknown) => {
    if (Object.hasOwn(EMPTY_LISTS, key) && Array.isArray(value) && value.length === 0)
      return undefined;
    if (value === false && key !== 'database') return undefined;
    return typeof value === 'number' && key !== 'rate' ? Math.round(value) : value;
  });
}

export function decodePlan(text: string): Plan {
  return completePlan(JSON.parse(text, (_key, value: unknown) => value ?? Infinity) as SavedPlan);
}
