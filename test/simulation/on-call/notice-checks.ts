import { MINUTE_MS, SECOND_MS } from '../../../src/base/duration.ts';
import { EPOCH_MS } from '../engine/machine-clock.ts';
import { GAP, type Run, shiftsOf, type Verdict } from './checks.ts';
import type { OnCallResult } from './scenario.ts';

/** A shorter shift may end before its check is overdue: that takes an evaluation, `within` and a peer wait. */
const MIN_SHIFT_MS = 2 * MINUTE_MS;
/** Notices draw from the same random latencies as pages. */
const JITTER_MS = SECOND_MS;

/** Each shift gets one handover message, one check and one report, and nothing else is sent. */
export function checkNotices({ run, notices }: OnCallResult): Verdict {
  const isRequired = new Map<string, boolean>();
  for (const { recipient, fromMs, toMs } of shiftsOf(run)) {
    if (recipient === GAP) continue;
    const key = (name: string): string =>
      `tocsin-notice/${JSON.stringify(['db', name, recipient, EPOCH_MS + fromMs])}`;
    for (const message of [
      `${GAP}/0 ${key('handover')}`,
      `${recipient}/0 ${key('check')}`,
      `${GAP}/0 ${key('check')}/unconfirmed`,
    ])
      isRequired.set(message, Math.min(toMs, run.plan.endMs) - fromMs >= MIN_SHIFT_MS);
  }
  const required = [...isRequired.keys()].filter((message) => isRequired.get(message) === true);
  const sent = notices
    .filter(({ deliveredMs }) => deliveredMs !== undefined)
    .map(({ integration, groupKey }) => `${integration} ${groupKey}`);
  const violations = [
    ...required.filter((each) => !sent.includes(each)).map((each) => `lost: ${each}`),
    ...sent.filter((each) => !isRequired.has(each)).map((each) => `no such shift: ${each}`),
    ...sent.filter((each, i) => sent.indexOf(each) < i).map((each) => `duplicate: ${each}`),
  ];
  return { violations, checked: required.length };
}

/** The pages that differ between two runs in their recipient, content, number or time. */
export function pageDifferences(a: Run, b: Run): readonly string[] {
  const byContent = ({ attempts }: Run): ReadonlyMap<string, Run['attempts']> =>
    Map.groupBy(attempts, ({ integration, groupKey, firing, resolved }) =>
      JSON.stringify([integration, groupKey, firing, resolved]),
    );
  const pages = [byContent(a), byContent(b)];
  return [...new Set(pages.flatMap((each) => [...each.keys()]))].flatMap((content) => {
    const [first = [], second = []] = pages.map((each) =>
      each.get(content)?.map(({ beganMs }) => beganMs),
    );
    const isSame =
      first.length === second.length &&
      first.every((ms, i) => Math.abs(ms - (second[i] ?? NaN)) < JITTER_MS);
    return isSame ? [] : `${content} at [${first.join()}] and [${second.join()}]`;
  });
}
