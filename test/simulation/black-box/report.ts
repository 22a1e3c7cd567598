import { clockTime, printTimeline } from '../timeline.ts';
import type { BlackBoxOutcome } from './scenario.ts';

/** Counts the traffic, the violations by kind and the tolerated findings by cause, over many seeds. */
export class BlackBoxReport {
  readonly failed: number[] = [];
  readonly #counts = new Map<string, number>();
  #seeds = 0;

  add({ observations, violations, tolerated }: BlackBoxOutcome): void {
    const { plan, posts, acknowledgements, deliveries, downtimes } = observations;
    this.#seeds++;
    if (violations.length > 0) this.failed.push(plan.seed);
    const requests = Map.groupBy(deliveries, ({ integration, atMs }) => `${integration} ${atMs}`);
    this.#count('alerts posted', posts.length);
    this.#count('acknowledgements', acknowledgements.length);
    this.#count('digests', [...requests.values()].filter((groups) => groups.length > 1).length);
    this.#count('notifications', deliveries.length);
    this.#count('restarts', downtimes.length);
    for (const { kind, cause } of tolerated) this.#count(`tolerated: ${kind} (${cause})`);
    for (const { kind } of violations) this.#count(`violation: ${kind}`);
  }

  /** `tookMs` is real time. */
  print(tookMs: number): string {
    return [
      `${this.#seeds} seeds, ${this.failed.length} failed, ${(tookMs / 1000).toFixed(1)} s`,
      ...Array.from(this.#counts, ([name, count]) => `  ${name}: ${count}`).sort(),
      ...(this.failed.length > 0 ? [`failed: ${this.failed.join(' ')}`] : []),
    ].join('\n');
  }

  #count(name: string, by = 1): void {
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + by);
  }
}

/** A seed's violations. `withTimeline` adds its plan, its events and the tolerated findings. */
export function printBlackBoxOutcome(outcome: BlackBoxOutcome, withTimeline: boolean): string {
  const { observations, violations, tolerated, timeline } = outcome;
  const { seed, features, settings, plannedSilences, disruptions, faults, senders, routeEdit } =
    observations.plan;
  const servers = senders.map((sender) => ({ ...sender, alerts: undefined }));
  const details = [
    ...[settings, ...servers, ...plannedSilences, ...disruptions, ...faults, routeEdit ?? []]
      .flat()
      .map((each) => JSON.stringify(each)),
    printTimeline(timeline.events),
    ...tolerated.map(
      (each) => `   ${clockTime(each.atMs)} ${each.kind} (${each.cause}): ${each.message}`,
    ),
  ];
  return [
    `\n=== seed ${seed}: ${violations.length} violations; ${features.join(',')}`,
    ...(withTimeline ? details : []),
    ...violations.map(({ atMs, kind, message }) => `!! ${clockTime(atMs)} ${kind}: ${message}`),
  ].join('\n');
}
