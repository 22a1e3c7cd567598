import { Injectable } from '@nestjs/common';
import { HeapLimit, HEAP_LIMIT_RETRY_SECONDS } from '../alerts/heap-limit.ts';
import { Clock } from '../base/clock.ts';
import { heapShareBytes } from '../base/memory/heap-shares.ts';
import { Scheduler } from '../base/scheduler.ts';
import { TimeSlices } from '../base/time-slices.ts';
import { Router } from './router.ts';

/**
 * Makes resolved alerts give way to new ones. It holds the undelivered ones to their heap share and, near the heap limit, frees
 * the others without waiting for `--alerts.gc-interval`.
 */
@Injectable()
export class HeapLimitCollector {
  readonly shareBytes = heapShareBytes('endedAlerts');

  constructor(
    heapLimit: HeapLimit,
    router: Router,
    scheduler: Scheduler,
    slices: TimeSlices,
    clock: Clock,
  ) {
    const collect = async (): Promise<void> => {
      if (!router.isLoaded) return;
      const { dispatcher } = router.generation;
      if (dispatcher.hasBacklog) await slices.run(dispatcher.trimBacklog(this.shareBytes));
      if (heapLimit.isNear()) router.collectAlerts(clock.now());
    };
    scheduler.every('heap limit', HEAP_LIMIT_RETRY_SECONDS * 1000, collect, {
      isOptional: () => true,
    });
  }
}
