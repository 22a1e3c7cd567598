// The calls that the HTTP controllers make, without HTTP.
import { AlertStore } from '../../../src/alerts/alert-store.ts';
import { SourceIntake, type SourceRequest } from '../../../src/alerts/sources/source-intake.ts';
import { Sources } from '../../../src/alerts/sources/sources.ts';
import type { Timeline } from '../../../src/contract/timeline.ts';
import { HistoryService } from '../../../src/explain/history/history.service.ts';
import { ANY_FIRING } from '../../../src/explain/history/past-alerts.ts';
import { TimelineService } from '../../../src/explain/timeline/timeline.service.ts';
import { finish } from '../../../src/base/time-slices.ts';
import { ClusterConnection } from '../../../src/cluster/cluster-connection.ts';
import type { Labels } from '../../../src/contract/common.ts';
import { LabelInterner } from '../../../src/labels/interner.ts';
import { wasShown } from '../../../src/on-call/acknowledgements/coverage.ts';
import type { ReplicaProcess } from '../replica/replica-process.ts';
import type { Replica } from '../replica/replica.ts';
import { alertId } from '../world/pager.ts';
import { SOURCE_NAME } from './configuration.ts';

/** `GET /-/ready`. */
export function isReady({ process }: Replica): boolean {
  return process?.app.get(ClusterConnection).isReady === true;
}

/** `POST /api/ext/v1/sources/{name}`. Resolves when the controller would return 200. */
export async function postToSource(
  { app }: ReplicaProcess,
  body: string,
  request: SourceRequest,
): Promise<void> {
  const source = app.get(Sources).get(SOURCE_NAME);
  if (source === undefined) throw new Error(`source ${SOURCE_NAME} not found`);
  const { alerts } = finish(source.decode(Buffer.from(body), 'application/json', () => true));
  await app.get(SourceIntake).accept(source.config, alerts, request);
}

/** `POST /api/ext/v1/acknowledgements`. Resolves with the IDs of the acknowledged alerts. */
export async function acknowledge(
  process: ReplicaProcess,
  ids: readonly string[],
  startedByMs: number,
): Promise<string[]> {
  const alerts = [...process.app.get(AlertStore).values()].filter(
    (alert) => ids.includes(alertId(alert.labels)) && wasShown(alert, startedByMs),
  );
  const acknowledgement = await process.acknowledgements.add(
    { by: 'on-call', via: 'api', comment: '', alerts, forMs: 0 },
    process.nowMs(),
  );
  return alerts
    .filter(({ labels }) => acknowledgement?.alerts.includes(labels.fingerprint))
    .map(({ labels }) => alertId(labels));
}

/** `GET /api/ext/v1/history/alerts`. Resolves with the labels of every alert that has fired. */
export async function pastAlerts({ app }: ReplicaProcess): Promise<Labels[]> {
  const { alerts } = await app.get(HistoryService).alerts({ ...ANY_FIRING, limit: 10_000 });
  return [...new Map(alerts.map(({ fingerprint, labels }) => [fingerprint, labels])).values()];
}

/** `GET /api/ext/v1/alerts/{fingerprint}/timeline`, for the latest firing and then each previous one. */
export async function timelinesOf({ app }: ReplicaProcess, labels: Labels): Promise<Timeline[]> {
  const alert = app.get(LabelInterner).intern(labels);
  const timelines: Timeline[] = [];
  let atMs: number | undefined = Infinity;
  while (atMs !== undefined) {
    const timeline: Timeline | undefined = await app.get(TimelineService).timeline(alert, atMs);
    if (timeline !== undefined) timelines.push(timeline);
    const previous = timeline?.previousStartsAt;
    if (previous !== undefined && previous === timeline?.startsAt)
      throw new Error(`the timeline of ${alertId(alert)} at ${previous} links to itself`);
    atMs = previous === undefined ? undefined : Date.parse(previous);
  }
  return timelines;
}
