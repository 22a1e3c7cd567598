import { formatPromDuration, SECOND_MS } from '../../base/duration.ts';

export function roundedDuration(ms: number): string {
  return formatPromDuration(Math.round(ms / SECOND_MS) * SECOND_MS);
}
