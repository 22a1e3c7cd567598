import type { Timer } from '../../base/clock.ts';
import { ClockScheduler, type PeriodicTask } from '../../base/scheduler.ts';

/** Omits optional tasks, which would otherwise be most of the timers of a test. */
export class FastScheduler extends ClockScheduler {
  protected override schedule(task: PeriodicTask): Timer {
    return task.isOptional?.() === true ? { cancel: () => undefined } : super.schedule(task);
  }
}
