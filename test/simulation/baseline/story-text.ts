import type { Observations } from '../observations.ts';
import { alertsOf, type Plan } from '../plan/plan.ts';
import { clockTime } from '../timeline.ts';

type Line = readonly [atMs: number, text: string];

/** The events of a plan, and the messages of two runs: `-` only the older one, `+` only the newer one. */
export function printStory(older: Observations, newer: Observations): string {
  const [before, after] = [messagesOf(older), messagesOf(newer)];
  const isIn = (lines: readonly Line[], [atMs, text]: Line): boolean =>
    lines.some(([otherMs, other]) => other === text && Math.abs(otherMs - atMs) < 1000);
  const lines: (readonly [...Line, mark: string])[] = [
    ...eventsOf(newer.plan).map((line) => [...line, ' '] as const),
    ...before.filter((line) => !isIn(after, line)).map((line) => [...line, '-'] as const),
    ...after.map((line) => [...line, isIn(before, line) ? ' ' : '+'] as const),
  ];
  return lines
    .filter(([atMs]) => atMs < newer.plan.endMs)
    .sort(([a], [b]) => a - b)
    .map(([atMs, text, mark]) => ` ${mark} ${clockTime(Math.max(0, atMs))} ${text}`)
    .join('\n');
}

function eventsOf(plan: Plan): Line[] {
  const period = (name: string, fromMs: number, toMs: number): Line[] => [
    [fromMs, `${name} begins`],
    [toMs, `${name} ends`],
  ];
  return [
    ...alertsOf(plan).flatMap(({ id, firing, forMs = 0 }) =>
      firing.flatMap((each) =>
        period(`problem ${id}${forMs > 0 ? ` (for ${forMs / 1000}s)` : ''}`, ...each),
      ),
    ),
    ...plan.senders.flatMap(({ name, restarts = [] }) =>
      restarts.flatMap((each) => period(`restart of ${name}`, ...each)),
    ),
    ...plan.silences.flatMap(({ group, during }) => period(`silence of ${group}`, ...during)),
    ...plan.acknowledgements.map(({ atMs, id = 'a page' }): Line => [
      atMs,
      `acknowledgement of ${id}`,
    ]),
    ...plan.faults.flatMap(({ kind, atMs, forMs }) => period(`"${kind}"`, atMs, atMs + forMs)),
    ...plan.disruptions.flatMap(({ kind, atMs, downMs }) =>
      period(`"${kind}"`, atMs, atMs + downMs),
    ),
  ];
}

/** Lists only the first of a run of equal rejected requests. */
function messagesOf({ deliveries, rejections }: Observations): Line[] {
  const requests = [...deliveries, ...rejections].sort((a, b) => a.atMs - b.atMs);
  return [...Map.groupBy(requests, ({ integration }) => integration)].flatMap(
    ([integration, own]) =>
      own
        .map(({ atMs, firing, resolved, isEdit, errorStatus }): Line => {
          const alerts = [...firing, ...resolved.map((id) => `-${id}`)].join(' ');
          const note = errorStatus ?? (isEdit === true ? 'edit' : undefined);
          return [atMs, `  → ${integration} [${alerts}]${note === undefined ? '' : ` (${note})`}`];
        })
        .filter(
          ([, text], i, all) => own[i]?.errorStatus === undefined || text !== all[i - 1]?.[1],
        ),
  );
}
