import { Registry } from '@prometheus-io/client';
import { UNLIMITED_HEAP } from '../../base/memory/heap.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import { AlertsMetrics } from '../alerts.metrics.ts';
import { HeapLimit } from '../heap-limit.ts';

/** A limit that is never reached. */
export function noHeapLimit(): HeapLimit {
  return new HeapLimit(
    UNLIMITED_HEAP,
    new ManualClock(),
    new AlertsMetrics(new Registry(), testFlags()),
    new MemoryLogger(),
  );
}
