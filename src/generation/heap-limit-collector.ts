import { Injectable } from '@nestjs/common';
import { HeapLimit, HEAP_LIMIT_RETRY_SECONDS } from '../alerts/heap-limit.ts';
import { Clock } from '../base/clock.ts';
import { Scheduler } from '../base/scheduler.ts';
import { Router } from './router.ts';

/** Near the heap limit, frees resolved alerts without waiting for `--alerts.gc-interval`. */
@Injectable()
export class HeapLimitCollector {
  constructor(heapLimit: HeapLimit, router: Router, scheduler: Scheduler, clock: Clock) {
    const collect = (): void => {
      if (heapLimit.isNear()) router.collectAlerts(clock.now());
    };
    scheduler.every('heap limit', HEAP_LIMIT_RETRY_SECONDS * 1000, collect, {
      isOptional: () => true,
    });
  }
}
