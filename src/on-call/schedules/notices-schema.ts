import { DAY_MS, formatPromDuration, SECOND_MS } from '../../base/duration.ts';
import { promDuration } from '../../base/schema/formats.ts';
import { list, nonEmptyText, object, optional, text, transform } from '../../base/schema/schema.ts';
import type { Schema } from '../../base/schema/schema.ts';
import { checkUniqueNames, itemList } from '../../config/extension-section.ts';

const MAX_NOTICES = 5;
const MAX_BEFORE_MS = 14 * DAY_MS;
/** Less than the five days for which past overrides are kept. */
const MAX_AFTER_BREAK_MS = 4 * DAY_MS;

interface ConfirmConfig {
  readonly withinMs: number;
  /** The receiver to notify of an overdue check. */
  readonly otherwise: string;
}

/** An item of a schedule's `notices`. At most one of `method` and `receiver` is set. */
export interface NoticeConfig {
  readonly name: string;
  readonly beforeMs: number;
  readonly method: string | undefined;
  /** Undefined notifies the member. */
  readonly receiver: string | undefined;
  readonly afterBreakMs: number;
  /** Empty if the notice is never postponed. */
  readonly activeTimeIntervals: readonly string[];
  /** Makes the notice a check. */
  readonly confirm: ConfirmConfig | undefined;
}

export function noticesSchema(): Schema<readonly NoticeConfig[]> {
  return transform(itemList(noticeSchema()), (given, report) => {
    const notices = given ?? [];
    if (notices.length > MAX_NOTICES) report(`too many notices: expected at most ${MAX_NOTICES}`);
    checkUniqueNames('notices', notices, report);
    return notices;
  });
}

function noticeSchema(): Schema<NoticeConfig | undefined> {
  const shape = {
    name: nonEmptyText(),
    before: durationBetween('before', 0, MAX_BEFORE_MS),
    by: nonEmptyText(),
    receiver: nonEmptyText(),
    after_break: durationBetween('after_break', 0, MAX_AFTER_BREAK_MS),
    active_time_intervals: list(text()),
    confirm: confirmSchema(),
  };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { name = '', before: beforeMs = 0, by: method, receiver, confirm } = given;
    if (name === '') report('missing name in notice');
    if (receiver !== undefined && (method ?? confirm) !== undefined)
      report('invalid receiver: a notice with by or confirm goes to the member; remove receiver', {
        path: ['receiver'],
      });
    return {
      name,
      beforeMs,
      method,
      receiver,
      afterBreakMs: given.after_break ?? (receiver === undefined ? DAY_MS : 0),
      activeTimeIntervals: given.active_time_intervals ?? [],
      confirm,
    };
  });
}

function confirmSchema(): Schema<ConfirmConfig | undefined> {
  const shape = { within: durationBetween('within', SECOND_MS, DAY_MS), otherwise: nonEmptyText() };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { within, otherwise } = given;
    if (within === undefined) report('missing within in confirm: expected a duration such as 30m');
    if (otherwise === undefined) report('missing otherwise in confirm: expected a receiver name');
    return { withinMs: within ?? 0, otherwise: otherwise ?? '' };
  });
}

function durationBetween(key: string, minMs: number, maxMs: number): Schema<number | undefined> {
  return transform(optional(promDuration()), (ms, report) => {
    if (ms !== undefined && (ms < minMs || ms > maxMs))
      report(
        `invalid ${key}: expected ${formatPromDuration(minMs)} to ${formatPromDuration(maxMs)}`,
      );
    return ms;
  });
}
