import { HOUR_MS } from '../../../base/duration.ts';
import { nextEventLoopTurn } from '../../../base/node/event-loop.ts';
import { VirtualClock } from '../../../base/time/virtual-clock.ts';
import type { Firing } from '../recording/recording.ts';
import type { ReplayRequest } from '../replayer.ts';
import type { NotifierAdapter } from '../../../receivers/notifier-adapter.ts';
import { FastScheduler } from '../../config-test/fast-scheduler.ts';
import { DISCARDING_LOGGER, flagsOf } from '../../../app/virtual/virtual-app.ts';
import { VirtualServer } from '../../../app/virtual/virtual-server.ts';
import { FlushObserver } from './flush-observer.ts';
import type { Playback } from './playback.ts';
import type { ReplayConfig } from './replay-config.ts';
import { Sender } from './sender.ts';

/** The server runs this long after the recorded period, so that the last firings are notified. */
export const OVERRUN_MS = HOUR_MS;

interface FiringEvent {
  readonly kind: 'start' | 'end';
  readonly atMs: number;
  readonly firing: Firing;
}

const ACCEPTING_NOTIFIERS: NotifierAdapter = {
  notifierOf: () => ({ notify: async () => ({ kind: 'sent' }) }),
};

/** Posts the recorded firings to a new virtual server. Rejects if a limit is exceeded. */
export async function play(config: ReplayConfig, request: ReplayRequest): Promise<Playback> {
  const { fromMs, toMs, firings } = request.recording;
  const clock = new VirtualClock(fromMs);
  const server = await VirtualServer.start(clock, {
    flags: flagsOf(
      `--enable-feature=${[...request.features].join(',')}`,
      '--history.max-flushes=0',
    ),
    config: { load: async () => config.configOf(clock) },
    scheduler: new FastScheduler(clock, DISCARDING_LOGGER),
    notifiers: ACCEPTING_NOTIFIERS,
    hasApi: false,
  });
  const observer = new FlushObserver(server, config, request);
  const endMs = toMs + OVERRUN_MS;
  const advanceTo = async (atMs: number): Promise<void> => {
    while (clock.now() < atMs) {
      await clock.advanceExclusive(Math.min(atMs - clock.now(), HOUR_MS));
      // V8 retains the targets of weak references, such as combined abort signals, until the event loop turns.
      await nextEventLoopTurn();
      observer.throwIfOverLimit();
      request.onProgress((clock.now() - fromMs) / (endMs - fromMs));
    }
  };

  const sender = new Sender(server, clock);
  // An event precedes a flush at the same time, because real timers run slightly late. Such ties are common: group
  // timers are usually multiples of the evaluation interval.
  for (const { kind, atMs, firing } of eventsOf(firings)) {
    await advanceTo(atMs);
    if (kind === 'start') observer.begin(firing, sender.fire(firing));
    else sender.resolve(firing, atMs);
  }
  await advanceTo(endMs);
  server.kill();
  return observer.playback;
}

/** Sorted by time. A firing without duration still starts before it ends. */
function eventsOf(firings: readonly Firing[]): readonly FiringEvent[] {
  return firings
    .flatMap((firing): FiringEvent[] => {
      const start = { kind: 'start', atMs: firing.startsAtMs, firing } as const;
      return firing.endsAtMs === undefined
        ? [start]
        : [start, { kind: 'end', atMs: firing.endsAtMs, firing }];
    })
    .sort((a, b) => a.atMs - b.atMs);
}
