// The regression tests in `plans/`, and the snapshots of their requests in `plans/requests/`.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { Delivery, Observations, ReceiverRequest } from './observations.ts';
import type { Plan } from './plan/plan.ts';
import { decodePlan } from './plan/saved-plan.ts';
import { clockTime } from './timeline.ts';

const PLANS = new URL('plans/', import.meta.url);
const SNAPSHOTS = new URL('requests/', PLANS);

/** The names of the plans in a directory of `plans/`, such as `open/`, without their extension. */
export function savedPlanNames(directory = ''): string[] {
  return namesIn(new URL(directory, PLANS), '.json');
}

export function savedPlan(name: string): Plan {
  return decodePlan(readFileSync(new URL(`${name}.json`, PLANS), 'utf8'));
}

export function snapshotNames(): string[] {
  return namesIn(SNAPSHOTS, '.txt');
}

export function savedSnapshot(name: string): string {
  return readFileSync(new URL(`${name}.txt`, SNAPSHOTS), 'utf8');
}

export function saveSnapshot(name: string, observations: Observations): void {
  mkdirSync(SNAPSHOTS, { recursive: true });
  writeFileSync(new URL(`${name}.txt`, SNAPSHOTS), snapshotOf(observations));
}

export function deleteObsoleteSnapshots(): void {
  const obsolete = new Set(snapshotNames()).difference(new Set(savedPlanNames()));
  for (const name of obsolete) rmSync(new URL(`${name}.txt`, SNAPSHOTS));
}

/** One line per request, under the name of its integration. Requests that begin together are sorted by their text. */
export function snapshotOf({ deliveries, rejections }: Observations): string {
  const lines = [
    ...deliveries.map((each) => lineOf(each, responseTo(each))),
    ...rejections.map((each) => lineOf(each, `failed: ${each.errorStatus ?? 'not delivered'}`)),
  ].sort((a, b) => a.beganMs - b.beganMs || (a.text < b.text ? -1 : 1));
  return [...Map.groupBy(lines, ({ integration }) => integration)]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([integration, own]) => `${integration}\n${own.map(({ text }) => text).join('')}`)
    .join('\n');
}

function responseTo({ respondedMs }: Delivery): string | undefined {
  return respondedMs === undefined ? 'no response' : undefined;
}

function lineOf(request: ReceiverRequest, outcome: string | undefined) {
  const { integration, replica, atMs, beganMs = atMs, firing, resolved, isEdit } = request;
  const parts = [
    clockTime(beganMs),
    `r${replica}`,
    ...(isEdit === true ? ['edit'] : []),
    ...(firing.length > 0 ? [`firing ${firing.join(' ')}`] : []),
    ...(resolved.length > 0 ? [`resolved ${resolved.join(' ')}`] : []),
    ...(outcome === undefined ? [] : [`(${outcome})`]),
  ];
  return { integration, beganMs, text: `  ${parts.join('  ')}\n` };
}

function namesIn(directory: URL, extension: string): string[] {
  return readdirSync(directory)
    .filter((file) => file.endsWith(extension))
    .map((file) => file.slice(0, -extension.length))
    .sort();
}
