import type { Registry } from '@prometheus-io/client';
import { type Clock, nextTurn } from '../base/clock.ts';

/** Time spent formatting before yielding to the event loop. */
const SLICE_MS = 5;

/**
 * Equivalent to `registry.metrics()`, but yields between metrics, because tens of thousands of series would block the
 * event loop. `TimeSlices` does not apply: it runs only synchronous steps.
 */
export async function printMetrics(registry: Registry, clock: Clock): Promise<string> {
  const texts: string[] = [];
  let sinceMs = clock.monotonic();
  for (const metric of registry.getMetricsAsArray()) {
    texts.push(await registry.getSingleMetricAsString(metric.name));
    if (clock.monotonic() - sinceMs < SLICE_MS) continue;
    await nextTurn(clock);
    sinceMs = clock.monotonic();
  }
  return `${texts.join('\n\n')}\n`;
}
