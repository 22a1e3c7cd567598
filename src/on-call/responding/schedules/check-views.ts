import { toTimestamp } from '../../../base/time/time-format.ts';
import type { ScheduleView, ShiftCheckView, ShiftView } from '../../../contract/schedules.ts';
import type { ShiftCheck } from '../../../on-call/messages/notices/shift-notices.ts';
import { contains, type Period } from '../../../on-call/schedules/rotation.ts';

const URGENCY = { overdue: 2, pending: 1, confirmed: 0 } as const;

export function scheduleChecks(all: readonly ShiftCheck[]): Pick<ScheduleView, 'checks'> {
  const checks = onePerShift(all).map((check) => ({
    member: check.record.member,
    startsAt: toTimestamp(periodOf(check).startsAtMs),
    check: checkView(check),
  }));
  return checks.length === 0 ? {} : { checks };
}

/** An override that extends a member's shift is a separate view with the same check. */
export function withChecks(
  views: readonly ShiftView[],
  all: readonly ShiftCheck[],
): readonly ShiftView[] {
  const checks = onePerShift(all);
  return views.map((view) => {
    const check = checks.find(
      (each) =>
        each.shift.member === (view.member ?? view.unreachable) &&
        contains(periodOf(each), Date.parse(view.startsAt)),
    );
    return check === undefined ? view : { ...view, check: checkView(check) };
  });
}

/** Only the record has the start of a shift that started before the lookback. */
function periodOf({ shift, record }: ShiftCheck): Period {
  return shift.startsAtMs > -Infinity ? shift : { ...shift, startsAtMs: record.startsAtMs };
}

function onePerShift(checks: readonly ShiftCheck[]): readonly ShiftCheck[] {
  return Array.from(Map.groupBy(checks, ({ shift }) => shift).values(), (own) =>
    own.reduce((a, b) => (URGENCY[b.status] > URGENCY[a.status] ? b : a)),
  ).sort((a, b) => a.record.startsAtMs - b.record.startsAtMs);
}

function checkView({
  config,
  status,
  deadlineMs,
  record: { confirmation },
}: ShiftCheck): ShiftCheckView {
  return {
    notice: config.name,
    status,
    ...(config.method !== undefined && { method: config.method }),
    deadline: toTimestamp(deadlineMs),
    ...(confirmation && {
      confirmation: {
        by: confirmation.by,
        at: toTimestamp(confirmation.atMs),
        via: confirmation.via,
      },
    }),
  };
}
