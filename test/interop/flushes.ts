// Waits for the flushes of either program, which needs `--log.level=debug`. The flushes of a group never overlap, so
// the start of one proves that the previous one has ended, including its peer wait and its notifications.
import { eventually } from '../support/eventually.ts';
import { httpRequest } from '../support/http.ts';
import type { Replica } from '../support/replica.ts';

/** Only for a replica that hangs. */
const TIMEOUT_MS = 90_000;

/** The start times of the flushes of the groups with this label value, or else of all groups. */
export function flushTimesMs({ server }: Replica, labelValue?: string): readonly number[] {
  const groupKey = labelValue === undefined ? '' : `=\\"${labelValue}\\"}`;
  return server.program.output
    .split('\n')
    .filter((line) => line.includes('msg=flushing') && line.includes(groupKey))
    .map((line) => Date.parse(/\b(?:ts|time)=(\S+)/.exec(line)?.[1] ?? ''));
}

/** Waits until every replica has finished the group's first flush, and all that start before `untilMs`. */
export function untilFlushed(
  replicas: readonly Replica[],
  labelValue: string,
  untilMs = 0,
): Promise<void> {
  const hasFlushed = (replica: Replica): boolean =>
    flushTimesMs(replica, labelValue).some((atMs, index) => index > 0 && atMs >= untilMs);
  return eventually(() => replicas.every(hasFlushed), `flushes of ${labelValue}`, TIMEOUT_MS);
}

/** Waits until every replica has started at least `count` flushes of the group. */
export function untilFlushesStarted(
  replicas: readonly Replica[],
  labelValue: string,
  count: number,
): Promise<void> {
  const hasStarted = (replica: Replica): boolean =>
    flushTimesMs(replica, labelValue).length >= count;
  return eventually(() => replicas.every(hasStarted), `flushes of ${labelValue}`, TIMEOUT_MS);
}

/** Waits until no replica has more than `remaining` groups. Alertmanager updates this gauge every 30 seconds. */
export async function untilGroupsDeleted(
  replicas: readonly Replica[],
  remaining = 0,
): Promise<void> {
  for (const replica of replicas) {
    await eventually(
      async () =>
        (await metric(replica, 'alertmanager_dispatcher_aggregation_groups')) <= remaining,
      `deletion of the groups of ${replica.kind}`,
      TIMEOUT_MS,
    );
  }
}

/**
 * Waits until an Alertmanager has started at least `flushes` flushes, and none is in its peer wait. After the wait, a
 * flush to one integration queries the notification log once.
 */
export function untilPeerWaitsEnded(alertmanager: Replica, flushes: number): Promise<void> {
  const haveEnded = async (): Promise<boolean> =>
    (await metric(alertmanager, 'alertmanager_nflog_queries_total')) >=
    Math.max(flushes, flushTimesMs(alertmanager).length);
  return eventually(haveEnded, 'the end of the peer waits', TIMEOUT_MS);
}

async function metric({ server }: Replica, name: string): Promise<number> {
  const { text } = await httpRequest(`${server.url}/metrics`);
  return Number(new RegExp(`^${name} (\\S+)$`, 'm').exec(text)?.[1]);
}
