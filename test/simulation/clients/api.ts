// The calls that the HTTP controllers make, without HTTP.
import { AlertStore } from '../../../src/alerts/alert-store.ts';
import { SourceIntake, type SourceRequest } from '../../../src/alerts/sources/source-intake.ts';
import { Sources } from '../../../src/alerts/sources/sources.ts';
import { AlertIntake } from '../../../src/api/ingestion/alert-intake.ts';
import type { CallOutcome } from '../../../src/contract/call-outcomes.ts';
import type { Timeline } from '../../../src/contract/timeline.ts';
import { HistoryService } from '../../../src/explain/history/history.service.ts';
import { ANY_FIRING } from '../../../src/explain/history/past-alerts.ts';
import { TimelineService } from '../../../src/explain/timeline/timeline.service.ts';
import { finish } from '../../../src/base/time-slices.ts';
import { ClusterConnection } from '../../../src/cluster/cluster-connection.ts';
import type { Labels } from '../../../src/contract/common.ts';
import { LabelInterner } from '../../../src/labels/interner.ts';
import { Silences } from '../../../src/muting/silences/silences.ts';
import { Calls } from '../../../src/notify/calls/calls.ts';
import { NotificationLog } from '../../../src/notify/log/notification-log.ts';
import { Acknowledgements } from '../../../src/on-call/acknowledgements/acknowledgements.ts';
import { wasShown } from '../../../src/on-call/acknowledgements/coverage.ts';
import { msToNs } from '../../../src/state/records/records.ts';
import { logRecordKey } from '../../../src/state/records/wire/mesh-entry.ts';
import { EPOCH_MS } from '../engine/machine-clock.ts';
import type { FinalState } from '../observations.ts';
import type { ReplicaProcess } from '../replica/replica-process.ts';
import type { Replica } from '../replica/replica.ts';
import { alertId } from '../world/pager.ts';
import { SOURCE_NAME } from '../configuration.ts';

const RESOLVE_TIMEOUT_MS = 300_000;

/** `GET /-/ready`. */
export function isReady({ process }: Replica): boolean {
  return process?.app.get(ClusterConnection).isReady === true;
}

/** `POST /api/v2/alerts`. */
export function postAlerts(
  process: ReplicaProcess,
  body: string,
  request: { readonly isAbandoned: boolean },
): void {
  process.nowMs();
  finish(process.app.get(AlertIntake).acceptInSteps(body, RESOLVE_TIMEOUT_MS, request));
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

/** `POST /api/ext/v1/acknowledgements`. `shownAtMs` is when the user saw the alerts. */
export async function acknowledge(
  process: ReplicaProcess,
  { ids, shownAtMs, forMs }: { ids: readonly string[]; shownAtMs: number; forMs: number },
): Promise<{ readonly id: string | undefined; readonly acknowledged: readonly string[] }> {
  const alerts = [...process.app.get(AlertStore).values()].filter(
    (alert) => ids.includes(alertId(alert.labels)) && wasShown(alert, shownAtMs),
  );
  // Requests with the same comment would extend one acknowledgement.
  const request = { by: 'on-call', via: 'api', comment: `${shownAtMs}`, alerts, forMs } as const;
  const result = await process.app.get(Acknowledgements).add(request, process.nowMs());
  const covered = alerts.filter(({ labels }) => result?.alerts.includes(labels.fingerprint));
  return { id: result?.id, acknowledged: covered.map(({ labels }) => alertId(labels)) };
}

/** `DELETE /api/ext/v1/acknowledgements/{id}`. */
export async function withdraw(process: ReplicaProcess, id: string): Promise<void> {
  const withdrawn = await process.app.get(Acknowledgements).withdraw(id, process.nowMs());
  if (withdrawn === undefined) throw new Error('acknowledgement not found');
}

/** `POST /api/v2/silences`. With `id`, it changes the end of that silence. */
export async function putSilence(
  process: ReplicaProcess,
  { id = '', group, endsAtMs }: { id?: string; group: string; endsAtMs: number },
): Promise<string> {
  const silences = process.app.get(Silences);
  const nowMs = process.nowMs();
  const [name = '', cluster = ''] = group.split('/');
  const matchers = [
    { operator: '=', name: 'alertname', value: name },
    { operator: '=', name: 'cluster', value: cluster },
  ] as const;
  const times = {
    startsAtNs: silences.get(id, nowMs)?.record.startsAtNs ?? msToNs(nowMs),
    endsAtNs: msToNs(EPOCH_MS + endsAtMs),
  };
  const texts = { createdBy: 'on-call', comment: '', annotations: {} };
  return silences.set({ id, matcherSets: [matchers], ...times, ...texts }, nowMs);
}

/** `DELETE /api/v2/silence/{id}`. */
export async function expireSilence(process: ReplicaProcess, id: string): Promise<void> {
  await process.app.get(Silences).expire(id, process.nowMs());
}

/** A provider's `POST` to a status URL. */
export function reportCall({ app }: ReplicaProcess, callId: string, outcome: CallOutcome): void {
  app.get(Calls).report(callId, outcome);
}

/** `GET /api/v2/status`, and the records of `tocsin export`. Marks in log entries are local until the next notification. */
export function finalState(process: ReplicaProcess, replica: number): FinalState {
  const { app } = process;
  const silences = Array.from(
    app.get(Silences).records(),
    ({ id, startsAtNs, endsAtNs, updatedAtNs }) =>
      [id, `${startsAtNs} ${endsAtNs} ${updatedAtNs}`] as const,
  );
  const log = [...app.get(NotificationLog).entries()]
    .filter(({ expiresAtMs }) => expiresAtMs > process.nowMs())
    .map(
      (entry) =>
        [
          logRecordKey(entry),
          `${entry.timestampNs} ${entry.firing.join()} ${entry.resolved.join()}`,
        ] as const,
    );
  return {
    replica,
    members: app.get(ClusterConnection).size,
    silences: new Map(silences),
    log: new Map(log),
  };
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
