import type { Clock } from '../base/clock.ts';
import { BatchRunner } from '../base/batch-runner.ts';
import { type Notifier, withNotify } from '../notify/notifier.ts';

/** Rendering more alerts than this blocks the event loop noticeably. */
const MANY_ALERTS = 100;

/** Renders large groups one per event loop turn, so that API requests are served in between. */
export function largeGroupThrottle(clock: Clock): (notifier: Notifier) => Notifier {
  const turns = new BatchRunner(clock, 1);
  return (notifier) => inTurn(notifier, turns);
}

function inTurn(notifier: Notifier, turns: BatchRunner): Notifier {
  return withNotify(notifier, function awaitTurnIfLarge(notification, signal) {
    if (notification.alerts.length <= MANY_ALERTS) return notifier.notify(notification, signal);
    const turn = new Promise<void>((resolve) => {
      turns.run(resolve);
    });
    return turn.then(() => notifier.notify(notification, signal));
  });
}
