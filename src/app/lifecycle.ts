// Startup and shutdown, each as one ordered list. Nest's lifecycle hooks are not used for this: their
// order follows the module graph, and the order here decides whether a page is lost or duplicated.
import type { INestApplicationContext } from '@nestjs/common';
import { AccessControl } from '../access/access-control.ts';
import { ExpectedAlerts } from '../alerts/expected/expected-alerts.ts';
import { AlertSharing } from '../alerts/sharing/alert-sharing.ts';
import { settlesWithin } from '../base/clock.ts';
import { formatPromDuration } from '../base/duration.ts';
import { Flags } from '../base/flags/flags.ts';
import { type LogFields, Logger } from '../base/logger.ts';
import { Scheduler } from '../base/scheduler.ts';
import { WatchedClock } from '../base/time/watched-clock.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { Records } from '../cluster/records/records.ts';
import { ConfigReloader } from '../config/reloader.ts';
import { EventRecording } from '../history/event-recorder/event-recording.ts';
import { History } from '../history/history.ts';
import { Router } from '../generation/router.ts';
import { PageCounter } from '../on-call/messages/page-counter.ts';
import { ChangeQueue } from '../state/change-queue.ts';
import { Storage } from '../state/storage.ts';
import { Tracing } from '../telemetry/tracing/tracing.ts';
import { AlertmanagerExporter } from './alertmanager-exporter.ts';
import { withExampleHint } from './example-config.ts';
import { trackHistoryOutage } from './history-outage.ts';
import { watchAlertmanagerFiles } from './import-files.ts';
import { mergeState, repairHistory, restoreState } from './restore-state.ts';

/**
 * How long after a stop signal sends in flight may take to finish. An aborted send has often arrived,
 * and is then sent again by a peer or after the restart.
 */
const SEND_DEADLINE_MS = 20_000;
/** Deadline for leaving the cluster after a stop signal, so that the final writes fit in 30 seconds. */
const LEAVE_DEADLINE_MS = 25_000;
const LEAVE_TIMEOUT_MS = 10_000;
/** The final writes get until this deadline after a stop signal, but only the timeout if a store is failing. */
const WRITE_DEADLINE_MS = 29_000;
const FAILING_STORE_TIMEOUT_MS = 10_000;
/** The export ends this long before that deadline, so that the store can still close. */
const EXPORT_MARGIN_MS = 1000;
/** A shutdown step that takes longer is logged. */
const SLOW_STEP_MS = 1000;
/** Limits the length of that log line. */
const MAX_LOGGED_INTEGRATIONS = 10;

export type Application = Pick<INestApplicationContext, 'get'>;

/**
 * Nothing is written before the last steps, so a start that fails leaves the stored state as it was.
 * @throws CodedError if the configuration is invalid
 */
export async function startApplication(app: Application): Promise<void> {
  const restored = await restoreState(app);
  app.get(AccessControl).restore(restored);
  try {
    await app.get(ConfigReloader).reload();
  } catch (error) {
    throw withExampleHint(error, app.get(Flags).configFile);
  }
  app.get(AlertSharing).start();
  trackHistoryOutage(app, restored.numbers);
  repairHistory(app, restored);
  watchClock(app);
  watchAlertmanagerFiles(app);
  app.get(ChangeQueue).onLoad((opening) => mergeState(app, opening));
  app.get(ChangeQueue).start();
  app.get(Records).start();
  app.get(Scheduler).start();
}

/**
 * - `unsaved`: the final write to a store failed.
 * - `blocked`: a store is still busy, which may block the exit.
 * - `export-blocked`: the stores are saved, but the export of Alertmanager's files is still busy.
 */
export type Shutdown = 'saved' | 'unsaved' | 'blocked' | 'export-blocked';

/** `close` closes the HTTP listeners. */
export async function stopApplication(
  app: Application,
  close?: () => Promise<void>,
): Promise<Shutdown> {
  const clock = app.get(WatchedClock);
  const signaledAtMs = clock.monotonic();
  const leftOf = (limitMs: number): number =>
    Math.max(0, signaledAtMs + limitMs - clock.monotonic());
  const connection = app.get(ClusterConnection);
  const router = app.get(Router);
  const waitFor = <T>(what: string, step: Promise<T>, fields?: () => LogFields): Promise<T> => {
    const log = (): void => app.get(Logger).info(`Shutdown is waiting for ${what}`, fields?.());
    const timer = clock.after(SLOW_STEP_MS, log);
    return step.finally(() => timer.cancel());
  };

  app.get(Scheduler).stop();
  app.get(ConfigReloader).stop();
  const closeListeners = async (): Promise<void> => {
    await app.get(AlertSharing).handOver();
    await close?.();
    app.get(AlertSharing).flush();
  };
  // With a database, peers reach this replica through the listeners. It must start no send once they
  // are closing, because it would miss the peers' leases.
  await Promise.all([
    waitFor('notifications in progress', router.stop(leftOf(SEND_DEADLINE_MS)), () => ({
      integrations: router.busyIntegrations.slice(0, MAX_LOGGED_INTEGRATIONS).join(', '),
      timeout: formatPromDuration(Math.round(leftOf(SEND_DEADLINE_MS) / 1000) * 1000),
    })),
    waitFor('HTTP requests and the handover of alerts', closeListeners()),
  ]);
  app.get(ExpectedAlerts).saveHeartbeats();
  app.get(PageCounter).saveAll();
  const leaveTimeoutMs = Math.min(LEAVE_TIMEOUT_MS, leftOf(LEAVE_DEADLINE_MS));
  // Only now is the last notification recorded, which the peers must receive.
  await Promise.all([
    connection.cluster && waitFor('peers', connection.cluster.leave(leaveTimeoutMs)),
    waitFor('the event recorder', app.get(EventRecording).stop()),
    waitFor('the export of traces', app.get(Tracing).stop()),
    app.get(AccessControl).stop(),
  ]);
  const [shutdown] = await Promise.all([
    waitFor('storage', closeStores(app, leftOf(WRITE_DEADLINE_MS))),
    waitFor('cluster connections to close', connection.close()),
  ]);
  return shutdown;
}

/** @throws if closing a store fails */
async function closeStores(app: Application, timeoutMs: number): Promise<Shutdown> {
  const [clock, queue, history] = [app.get(WatchedClock), app.get(ChangeQueue), app.get(History)];
  // The history needs the store's lock, which the final write of an unloaded store takes, and closing the store releases.
  const isLocked = queue.isLoaded;
  const deadlineMs = clock.monotonic() + timeoutMs;
  const state = queue.stop();
  const exported = state.then(() =>
    app
      .get(AlertmanagerExporter)
      .stop(Math.max(0, deadlineMs - EXPORT_MARGIN_MS - clock.monotonic())),
  );
  const closing = Promise.all([
    state,
    isLocked ? history.stop() : state.then(() => history.stop()),
    exported,
  ]).finally(() => app.get(Storage).store.close());
  const firstMs = Math.min(FAILING_STORE_TIMEOUT_MS, timeoutMs);
  const isClosed =
    (await settlesWithin(clock, firstMs, closing)) ||
    ((queue.problem ?? history.problem) === undefined &&
      (await settlesWithin(clock, timeoutMs - firstMs, closing)));
  if (!isClosed) {
    app.get(Logger).error('storage did not respond at shutdown; recent changes may be lost');
    return 'blocked';
  }
  const [isStateSaved, isHistorySaved, isExportSettled] = await closing;
  if (isStateSaved && isHistorySaved) return isExportSettled ? 'saved' : 'export-blocked';
  app.get(Logger).error('failed to save at shutdown; changes that no other replica has are lost', {
    store: isStateSaved ? 'history' : 'disk',
    err: (isStateSaved ? history : queue).problem?.reason,
  });
  return isExportSettled ? 'unsaved' : 'blocked';
}

function watchClock(app: Application): void {
  const clock = app.get(WatchedClock);
  clock.onStep(({ beforeMs, afterMs }) =>
    app.get(Logger).warn('system clock jump detected', {
      from: new Date(beforeMs).toISOString(),
      to: new Date(afterMs).toISOString(),
      seconds: (afterMs - beforeMs) / 1000,
    }),
  );
  clock.watch(app.get(Scheduler));
}
