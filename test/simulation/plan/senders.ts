import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Interval } from '../intervals.ts';
import type { Feature } from './features.ts';
import type { AlertSpec, Sender } from './plan.ts';
import { ACTIVE_MS, SECOND } from './time.ts';

interface SenderOptions {
  readonly replicas: number;
  readonly has: (feature: Feature) => boolean;
}

/** Only the first server restarts by itself, or has a skewed clock. */
export function makeSenders(
  random: SeededRandom,
  alerts: readonly AlertSpec[],
  { replicas, has }: SenderOptions,
): Sender[] {
  const [isSkewed, isPair] = [has('skewed-sender'), has('second-prometheus')];
  const skewMs = isSkewed ? random.fork('skewed-sender').pick([-120, -90, -60, 15]) * SECOND : 0;
  // With quick resends, a skewed alert would arrive expired, and a resend would hide a swallowed firing.
  const resendMs = (isSkewed || isPair || has('default-intervals') ? 60 : 20) * SECOND;
  const first = {
    name: 'p0',
    alerts,
    ...behaviourOf(has, resendMs),
    ...(isSkewed && { skewMs }),
    ...(has('sender-restarts') && { restarts: [makeRestart(random.fork('sender-restarts'))] }),
  };
  if (!isPair) return [first];

  const pair = random.fork('second-prometheus');
  const hasZones = pair.chance(0.5) && replicas > 1;
  const second = {
    name: 'p2',
    alerts: alerts.map((spec) => laggingCopy(pair, spec)),
    ...behaviourOf(has, pair.pick([10, 10, 60]) * SECOND),
  };
  if (!hasZones) return [first, second];
  return [
    { ...first, zone: Array.from({ length: replicas - 1 }, (_, i) => i) },
    { ...second, zone: [replicas - 1] },
  ];
}

function behaviourOf(has: SenderOptions['has'], resendMs: number): Omit<Sender, 'name' | 'alerts'> {
  const common = {
    resendMs,
    reusesStartsAt: has('reused-starts-at'),
    changesAnnotations: has('changed-annotations'),
  };
  // By default, vmalert posts every alert at each evaluation, which it dates back.
  if (has('vmalert'))
    return { ...common, program: 'vmalert', evaluationMs: resendMs, evalDelayMs: 30 * SECOND };
  return {
    ...common,
    ...(!has('script-sender') && { program: 'prometheus' }),
    // A slower evaluation would move a story's changes away from their moments.
    ...(has('stories') && { evaluationMs: SECOND }),
  };
}

function makeRestart(random: SeededRandom): Interval {
  const atMs = random.between(30 * SECOND, ACTIVE_MS);
  return [atMs, atMs + random.between(SECOND, 90 * SECOND)];
}

/** The second server sees each change up to 30 seconds later, and misses some firings after the first. */
export function laggingCopy(random: SeededRandom, spec: AlertSpec): AlertSpec {
  const lagMs = random.between(0, 30 * SECOND);
  const firing = spec.firing
    .filter((_, i) => i === 0 || random.chance(0.6))
    .map(([fromMs, toMs]) => [fromMs + lagMs, toMs + lagMs] as const);
  return { ...spec, firing };
}
