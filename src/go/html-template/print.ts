import { sprint as sprintWithin } from '../text-template/fmt/printf.ts';
import { DEFAULT_LIMITS } from '../text-template/limits.ts';
import type { Value } from '../text-template/values.ts';

/** Go's `fmt.Sprint` with the default output limit. */
export function sprint(values: readonly Value[]): string {
  return sprintWithin(values, DEFAULT_LIMITS.maxOutput);
}
