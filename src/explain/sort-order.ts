import { type Alert, displayedStartOf } from '../alerts/alert.ts';
import { severityOf } from '../alerts/severity.ts';
import { SEVERITIES, type Severity } from '../contract/severity.ts';
import { forEachInSteps, type Steps } from '../base/time-slices.ts';
import type { ListSection } from '../contract/alerts.ts';

export const SORT_ORDERS = ['severity', 'newest'] as const;
export type SortOrder = (typeof SORT_ORDERS)[number];

/** The sort key of a group: its highest severity and its latest start time. */
export interface Rank {
  readonly severity: Severity;
  readonly latestMs: number;
}

interface Ranked {
  readonly rank: Rank;
}

/** How long an alert counts as new. */
const NEW_MS = 15 * 60_000;
const SEVERITY_ORDER = new Map(SEVERITIES.map((severity, index) => [severity, index]));

export function rankOf(alert: Alert): Rank {
  return { severity: severityOf(alert.labels), latestMs: displayedStartOf(alert) };
}

export function* groupRank(alerts: readonly { readonly alert: Alert }[]): Steps<Rank> {
  let severity: Severity = 'none';
  let latestMs = -Infinity;
  yield* forEachInSteps(alerts, ({ alert }) => {
    const own = rankOf(alert);
    if (severityIndex(own.severity) < severityIndex(severity)) severity = own.severity;
    latestMs = Math.max(latestMs, own.latestMs);
  });
  return { severity, latestMs };
}

export function* countSeverities(
  alerts: Iterable<{ readonly alert: Alert }>,
): Steps<Readonly<Record<Severity, number>>> {
  const counts = { critical: 0, warning: 0, info: 0, none: 0 };
  yield* forEachInSteps(alerts, ({ alert }) => {
    counts[severityOf(alert.labels)]++;
  });
  return counts;
}

/** Compares by severity if requested, then newest first. */
export function compareBy(sort: SortOrder): (a: Ranked, b: Ranked) => number {
  const byTime = (a: Ranked, b: Ranked): number => b.rank.latestMs - a.rank.latestMs;
  if (sort === 'newest') return byTime;
  return (a, b) => severityIndex(a.rank.severity) - severityIndex(b.rank.severity) || byTime(a, b);
}

/** Splits a sorted list into sections by severity and recency. */
export function sectionsOf(
  groups: readonly (Ranked & { readonly alerts: readonly object[] })[],
  sort: SortOrder,
  nowMs: number,
): readonly ListSection[] {
  const sections: { severity?: Severity; isNew: boolean; members: (readonly object[])[] }[] = [];
  for (const { rank, alerts } of groups) {
    const isNew = rank.latestMs > nowMs - NEW_MS;
    const last = sections.at(-1);
    const isSame = sort === 'newest' || last?.severity === rank.severity;
    if (last?.isNew === isNew && isSame) last.members.push(alerts);
    else
      sections.push({ ...(sort === 'newest' ? {} : rankSeverity(rank)), isNew, members: [alerts] });
  }
  return sections.map(({ members, ...section }) => ({
    ...section,
    groups: members.length,
    alerts: new Set(members.flat()).size,
  }));
}

function rankSeverity({ severity }: Rank): { readonly severity: Severity } {
  return { severity };
}

function severityIndex(severity: Severity): number {
  return SEVERITY_ORDER.get(severity) ?? SEVERITIES.length;
}
