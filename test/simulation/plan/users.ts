// What users do: silences and acknowledgements.
import type { SeededRandom } from '../engine/seeded-random.ts';
import {
  type AcknowledgementSpec,
  type AlertSpec,
  groupOf,
  type PlannedSilence,
  type SilenceSpec,
} from './plan.ts';
import { ACTIVE_MS, MINUTE, SECOND } from './time.ts';

export function generatePlannedSilences(
  random: SeededRandom,
  alerts: readonly AlertSpec[],
): PlannedSilence[] {
  return Array.from({ length: random.integer(1, 2) }, () => {
    const fromMs = random.integer(0, 180) * SECOND;
    return {
      group: groupOf(random.pick(alerts).id),
      during: [fromMs, fromMs + random.pick([2, 60]) * MINUTE],
      change: random.pick(['kept', 'added', 'removed']),
    };
  });
}

export function makeSilences(random: SeededRandom, alerts: readonly AlertSpec[]): SilenceSpec[] {
  return Array.from({ length: random.integer(1, 3) }, () => {
    const fromMs = random.between(15 * SECOND, 4 * MINUTE);
    const forMs = random.between(30 * SECOND, 3 * MINUTE);
    const atMs = fromMs + random.between(2 * SECOND, forMs * 0.8);
    const extension = { kind: 'extend', atMs } as const;
    const edits = random.pick<NonNullable<SilenceSpec['edits']>>([
      [],
      [{ kind: 'expire', atMs }],
      [extension],
      [extension, extension],
      [extension, { kind: 'expire', atMs: atMs + 10 * SECOND }],
    ]);
    return { group: groupOf(random.pick(alerts).id), during: [fromMs, fromMs + forMs], edits };
  });
}

/** Each of `refirings` is acknowledged shortly before its first firing ends. */
export function makeAcknowledgements(
  random: SeededRandom,
  refirings: readonly AlertSpec[],
  mayWithdraw: boolean,
): AcknowledgementSpec[] {
  const ofGroups = Array.from({ length: random.integer(1, 4) }, () => {
    const atMs = random.between(MINUTE, ACTIVE_MS - MINUTE);
    const withdrawsAfterMs = random.between(SECOND, MINUTE);
    return random.chance(0.3) && mayWithdraw ? { atMs, withdrawsAfterMs } : { atMs };
  });
  const ofAlerts = refirings.map(({ id, firing: [[, resolvedMs] = [0, 0]] }) => ({
    id,
    atMs: resolvedMs - random.between(5, 20) * SECOND,
  }));
  return [...ofGroups, ...ofAlerts];
}
