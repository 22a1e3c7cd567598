import { type Alert, isShown } from '../../alerts/alert.ts';
import type { AlertStore } from '../../alerts/alert-store.ts';
import { sortedInSteps } from '../../base/sort-in-steps.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import { compareFingerprints } from '../../labels/label-set.ts';
import { type Matcher, matchesAll } from '../../labels/matchers/matcher.ts';
import type { ResponseChunks } from '../http/stream-response.ts';
import { AlertJson } from './alert-json.ts';
import type { AlertQuery } from './alert-query.ts';
import { type AlertStatus, alertStatus, wantsStatus } from './alert-status.ts';
import type { RouteReader } from '../../generation/route-reader.ts';

/** A query with the state that it is evaluated against. */
export interface Listing {
  readonly query: AlertQuery;
  readonly routes: RouteReader;
  readonly nowMs: number;
}

interface FoundAlert {
  readonly alert: Alert;
  readonly status: AlertStatus;
  readonly receivers: readonly string[];
}

/**
 * The response of `GET /alerts`, sorted by fingerprint, with receivers in route order. Alerts and their states are
 * collected before streaming, so even a slow client sees a consistent snapshot.
 */
export function* listAlerts(
  store: Pick<AlertStore, 'snapshot'>,
  { query, routes, nowMs }: Listing,
): ResponseChunks {
  const found: FoundAlert[] = [];
  yield* forEachInSteps(yield* matching(store, query.matchers), (alert) => {
    const { labels } = alert;
    if (!isShown(alert, nowMs)) return;
    const status = alertStatus(labels, routes.muters, nowMs);
    if (!wantsStatus(query, status)) return;
    const receivers = routes.receiversOf(labels);
    if (query.byReceiver && !receivers.some(query.wantsReceiver)) return;
    found.push({ alert, status, receivers });
  });

  const sorted = yield* sortedInSteps(found, (a, b) =>
    compareFingerprints(a.alert.labels, b.alert.labels),
  );

  const json = new AlertJson();
  let separator = '[';
  for (const { alert, status, receivers } of sorted) {
    json.raw(separator);
    json.alert(alert, status, receivers, []);
    separator = ',';
    if (json.hasFullChunk) yield json.part();
  }
  json.raw(separator === '[' ? '[]\n' : ']\n');
  return json.part();
}

/** The matching alerts, from a snapshot taken in the first step. */
export function* matching(
  store: Pick<AlertStore, 'snapshot'>,
  matchers: readonly Matcher[],
): Steps<readonly Alert[]> {
  const snapshot = store.snapshot();
  if (matchers.length === 0) return snapshot;
  const found: Alert[] = [];
  yield* forEachInSteps(snapshot, (alert) => {
    if (matchesAll(matchers, alert.labels)) found.push(alert);
  });
  return found;
}
