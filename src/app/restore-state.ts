import type { INestApplicationContext } from '@nestjs/common';
import { ExpectedAlerts } from '../alerts/expected/expected-alerts.ts';
import { HeapLimit } from '../alerts/heap-limit.ts';
import { Clock } from '../base/clock.ts';
import { type LogFields, Logger } from '../base/logger.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { Records } from '../cluster/records/records.ts';
import { Router } from '../generation/router.ts';
import type { RestoredRouting } from '../routing/routing-journal.ts';
import { History } from '../history/history.ts';
import { Silences } from '../muting/silences/silences.ts';
import { backdateFutureEntries } from '../notify/log/future-entries.ts';
import { NotificationLog } from '../notify/log/notification-log.ts';
import { INCIDENT_KIND } from '../on-call/escalation/incident-kind.ts';
import { IncidentRecords } from '../on-call/escalation/incident-records.ts';
import {
  onlyRecords,
  readableRows,
  type StoredRecords,
  type StoredState,
} from '../state/change.ts';
import type { Opening } from '../state/state-store.ts';
import { Storage } from '../state/storage.ts';
import { runsUntilHistoryOutage } from './history-outage.ts';
import { importFiles } from './import-files.ts';

type Application = Pick<INestApplicationContext, 'get'>;

export interface RestoredState extends Pick<StoredState, 'lives' | 'numbers'> {
  readonly hasSkippedAlerts: boolean;
}

/** Fills the empty memory at startup. */
export async function restoreState(app: Application): Promise<RestoredState> {
  const { opening } = app.get(Storage);
  let stored = restoreRecords(app, opening.take());
  if (opening.isInUse === true) {
    await app.get(Router).inhibitWith(stored, app.get(HeapLimit));
    stored = onlyRecords(stored);
  }
  importFiles(app, opening.how, stored);
  const routing = await app.get(Router).restore(stored, app.get(HeapLimit));
  const level = opening.how === 'salvaged' || opening.how === 'partial' ? 'warn' : 'info';
  const nowMs = app.get(Clock).now();
  app.get(Logger)[level]('State is restored', {
    ...logFields(app, opening, routing),
    absence_seconds: Math.max(0, nowMs - (stored.lives.at(-1)?.aliveMs ?? nowMs)) / 1000,
  });
  return summaryOf(stored, routing);
}

/** Merges a store that is loaded after startup, as a peer's state would be. */
export async function mergeState(app: Application, opening: Opening): Promise<void> {
  const stored = opening.take();
  app.get(Records).merge(recordsOf(app, stored));
  importFiles(app, opening.how, stored);
  const routing = await app.get(Router).merge(stored, app.get(HeapLimit));
  mergeIncidents(app, stored);
  const expected = app.get(ExpectedAlerts);
  expected.restoreSenders();
  // Before the first flush, because the heartbeat of a stored alert may be back.
  expected.check();
  app.get(Logger).info('stored state loaded and merged', logFields(app, opening, routing));
  repairHistory(app, summaryOf(stored, routing));
}

/**
 * A crash loses the last flushes. After one, after skipping stored alerts, or with a shared history, alerts may also be
 * recorded as firing that no longer are.
 */
export function repairHistory(app: Application, restored: RestoredState): void {
  const history = app.get(History);
  const previousRun = restored.lives.at(-1);
  history.resume(runsUntilHistoryOutage(restored));
  if (app.get(ClusterConnection).database !== undefined)
    void history.endMissed(app.get(Clock).now());
  else if (previousRun !== undefined && (!previousRun.isClosed || restored.hasSkippedAlerts))
    void history.endMissed(previousRun.aliveMs);
}

/** An incident that began again since startup has superseded its stored record, whose timers began earlier. */
function mergeIncidents(app: Application, { records }: StoredRecords): void {
  const incidents = app.get(Router).escalator?.incidents;
  for (const stored of app.get(Records).decode(INCIDENT_KIND, records)) {
    const current = app.get(IncidentRecords).get(stored.key);
    if (current === undefined || current.version <= stored.version) continue;
    incidents?.onRecord(stored);
    // An incident is written only if it is ahead of the last record that it has seen.
    incidents?.onRecord(app.get(IncidentRecords).get(stored.key) ?? current);
  }
}

/** Returns the remaining state, so that the decoded records do not take heap space from the alerts. */
function restoreRecords(app: Application, stored: StoredState): StoredState {
  app.get(Records).restore(recordsOf(app, stored));
  return { ...stored, silences: [], notifications: [], records: [] };
}

function recordsOf(app: Application, stored: StoredState): StoredRecords {
  const nowMs = app.get(Clock).now();
  const lastWriteMs = stored.lives.at(-1)?.aliveMs ?? nowMs;
  return {
    ...stored,
    // After a read error, the alerts fail too. The store then logs the error, and loads everything again.
    silences: readableRows(stored.silences),
    notifications: backdateFutureEntries(stored.notifications, lastWriteMs, nowMs),
  };
}

function summaryOf({ lives, numbers }: StoredState, routing: RestoredRouting): RestoredState {
  return { lives, numbers, hasSkippedAlerts: routing.dropped + routing.stale > 0 };
}

function logFields(app: Application, { how }: Opening, routing: RestoredRouting): LogFields {
  return {
    store: how,
    silences: app.get(Silences).size,
    notification_log: app.get(NotificationLog).size,
    alerts: routing.count,
    groups: routing.groups.groups.length,
  };
}
