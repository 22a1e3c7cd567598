import type { INestApplicationContext } from '@nestjs/common';
import { Clock, settlesWithin } from '../base/clock.ts';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { Silences } from '../muting/silences/silences.ts';
import { NotificationLog } from '../notify/log/notification-log.ts';
import { encodeAlertmanagerFiles, writeAlertmanagerFiles } from '../state/alertmanager-files.ts';
import { ChangeQueue } from '../state/change-queue.ts';
import { markExported } from '../state/import-alertmanager.ts';
import { Storage } from '../state/storage.ts';

type Application = Pick<INestApplicationContext, 'get'>;

const EXPORT_TIMEOUT_MS = 5000;
const FAILED = 'failed to export Alertmanager state; run tocsin export before a rollback';

/**
 * Writes Alertmanager's files from memory if `TOCSIN_EXPORT_ON_SHUTDOWN` is set, and logs the outcome. Call it after the
 * final commit, and before the store releases its lock. Resolves with false if a write is still blocked at the timeout.
 */
export async function exportOnShutdown(app: Application, timeoutMs: number): Promise<boolean> {
  const { directory } = app.get(Storage);
  if (!app.get(Flags).exportOnShutdown || directory === undefined) return true;
  const logger = app.get(Logger).with({ directory });
  const written = writeFiles(app, directory).then(
    () => logger.info('exported Alertmanager state'),
    (error: unknown) => logger.error(FAILED, { err: error }),
  );
  if (await settlesWithin(app.get(Clock), Math.min(timeoutMs, EXPORT_TIMEOUT_MS), written))
    return true;
  logger.error(FAILED, { err: 'timed out' });
  return false;
}

async function writeFiles(app: Application, directory: string): Promise<void> {
  // Only a server that has loaded the store has the lock and the whole state.
  if (!app.get(ChangeQueue).isLoaded)
    throw new Error('the data directory is locked by another server, or unwritable');
  const files = encodeAlertmanagerFiles(
    app.get(Silences).records(),
    app.get(NotificationLog).entries(),
  );
  await writeAlertmanagerFiles(directory, files);
  await markExported(directory, files);
}
