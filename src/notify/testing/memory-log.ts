import { Registry } from '@prometheus-io/client';
import type { Clock } from '../../base/clock.ts';
import { steplessClock } from '../../base/testing/stepless-clock.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import { stubRecords } from '../../cluster/testing/stub-records.ts';
import { NotificationLogMetrics } from '../log/notification-log.metrics.ts';
import { NotificationLog } from '../log/notification-log.ts';

/** A real notification log that is neither stored nor replicated. `saved` resolves when a write is on disk. */
export function memoryLog(clock: Clock, saved = () => Promise.resolve()): NotificationLog {
  return new NotificationLog(
    stubRecords({
      save: () => saved().then(() => true),
      keep: () => undefined,
      defer: () => undefined,
      remove: () => undefined,
    }),
    new NotificationLogMetrics(new Registry()),
    testFlags({ dataRetentionMs: 120 * 3_600_000 }),
    steplessClock(clock),
  );
}
