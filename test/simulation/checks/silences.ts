import { clockTime } from '../timeline.ts';
import type { Violation } from './check.ts';
import { survived } from './tolerated-causes.ts';
import { overlapsAny } from './intervals.ts';
import { activeTime, silences, type TraceView } from './trace-view.ts';

/** Maximum time from storing a silence until it takes effect. */
const TAKE_EFFECT_MS = 1000;

/**
 * A notification omits alerts that match a silence which every running replica had, and which was
 * active on every clock, from the flush until the send.
 */
export function checkSilenced(view: TraceView): Violation[] {
  const { trace, skewMs } = view;
  const histories = view.silenceHistory();
  const ids = new Set(trace.silenced.map(({ record }) => record.id));
  return trace.attempts.flatMap((attempt) => {
    const { tickMs, beganMs, sender } = attempt;
    if (overlapsAny([tickMs, beganMs], view.brokenClocks(sender.replica))) return [];
    const running = replicasAt(view, tickMs);
    const isKnownAndActive = (replica: number, id: string, alert: string): boolean => {
      const spec = view.specs.get(alert);
      const history = histories.get(`${replica} ${id}`) ?? [];
      // Every version of the silence in that period must have been active.
      const marginMs = skewMs + TAKE_EFFECT_MS;
      const before = history.findLast(({ atMs }) => atMs < tickMs - marginMs);
      const around = history.filter(
        ({ atMs }) => atMs >= tickMs - marginMs && atMs <= beganMs + marginMs,
      );
      if (before === undefined || spec === undefined) return false;
      // `checkSilenceDurability` covers confirmed writes.
      if (!survived(view, replica, before.atMs, tickMs)) return false;
      return [before, ...around].every(({ record }) => {
        const [startsMs, endsMs] = activeTime(record);
        return silences(record, spec) && startsMs < tickMs - skewMs && endsMs > beganMs + skewMs;
      });
    };
    return attempt.firing.flatMap((alert): Violation[] => {
      const through = [...ids].find(
        (id) =>
          running.length > 0 && running.every((replica) => isKnownAndActive(replica, id, alert)),
      );
      if (through === undefined) return [];
      const message = `#${attempt.number} by ${attempt.sender.name} lists ${alert} despite silence ${through.slice(0, 4)}`;
      return [{ invariant: 'silenced', atMs: attempt.beganMs, message }];
    });
  });
}

function replicasAt({ trace }: TraceView, atMs: number): number[] {
  return Array.from({ length: trace.plan.replicas }, (_, replica) => replica).filter((replica) =>
    trace.processes[replica]?.some((process) => process.fromMs <= atMs && atMs < process.toMs),
  );
}

/** Every replica ends with each confirmed write of a silence, or with a later version. */
export function checkSilenceDurability(view: TraceView): Violation[] {
  const { trace } = view;
  return trace.confirmedSilences.flatMap(({ atMs, record, replica }) =>
    trace.final.flatMap((state): Violation[] => {
      const known = state.silences.get(record.id);
      if (known !== undefined && known.updatedAtNs >= record.updatedAtNs) return [];
      const message = `silence ${record.id.slice(0, 4)}, confirmed by r${replica} at ${clockTime(atMs)}, is ${known === undefined ? 'missing' : 'outdated'} on r${state.replica} at the end`;
      return [{ invariant: 'durable silences', atMs: trace.plan.endMs, message }];
    }),
  );
}
