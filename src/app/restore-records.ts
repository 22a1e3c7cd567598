import type { INestApplicationContext } from '@nestjs/common';
import { Clock } from '../base/clock.ts';
import { type LogFields, Logger } from '../base/logger.ts';
import { Records } from '../cluster/records/records.ts';
import { Acknowledgements } from '../on-call/acknowledgements/acknowledgements.ts';
import { Silences } from '../muting/silences/silences.ts';
import { backdateFutureEntries } from '../notify/log/future-entries.ts';
import { NotificationLog } from '../notify/log/notification-log.ts';
import type { StoredState } from '../state/change.ts';
import { ChangeQueue } from '../state/change-queue.ts';
import { importAlertmanagerFiles } from '../state/import-alertmanager.ts';
import { msToNs } from '../state/records/records.ts';
import { Storage } from '../state/storage.ts';
import {
  ACKNOWLEDGEMENTS_FILE,
  IMPORTED_CHECKSUM,
  readAcknowledgementsFile,
} from './legacy/acknowledgements-file.ts';

type Application = Pick<INestApplicationContext, 'get'>;

/** Loads all record kinds and imports files of other programs and releases. Returns counts for the log. */
export function restoreRecords(app: Application, stored: StoredState): LogFields {
  const nowMs = app.get(Clock).now();
  const lastWriteMs = stored.lives.at(-1)?.aliveMs ?? nowMs;
  const notifications = backdateFutureEntries(stored.notifications, lastWriteMs, nowMs);
  app.get(Records).restore({ ...stored, notifications });
  importAlertmanagerState(app, stored);
  importAcknowledgements(app, stored);
  return { silences: app.get(Silences).size, notification_log: app.get(NotificationLog).size };
}

function importAlertmanagerState(app: Application, { numbers, lives }: StoredState): void {
  const { directory, opening } = app.get(Storage);
  if (directory === undefined) return;
  const isSalvaged = opening.how === 'salvaged';
  const found = importAlertmanagerFiles({ directory, numbers, lives, isSalvaged }, app.get(Logger));
  const nowMs = app.get(Clock).now();
  const silences = app.get(Silences);
  const log = app.get(NotificationLog);
  for (const record of found.silences) silences.merge(record, nowMs);
  for (const record of found.log) log.merge(record, msToNs(nowMs));
  for (const [name, value] of found.markers) markImported(app, name, value);
}

function importAcknowledgements(app: Application, { numbers }: StoredState): void {
  const file = app.get(Storage).file(ACKNOWLEDGEMENTS_FILE);
  const found = readAcknowledgementsFile(file, numbers, app.get(Logger));
  if (found === undefined) return;
  const nowMs = app.get(Clock).now();
  const acknowledgements = app.get(Acknowledgements);
  for (const record of found.acknowledgements) acknowledgements.merge(record, nowMs);
  markImported(app, IMPORTED_CHECKSUM, found.checksum);
}

/** Never committed before the imported records, so after a crash the next start imports again. */
function markImported(app: Application, name: string, value: number): void {
  app.get(ChangeQueue).keep(`number ${name}`, { kind: 'number', name, value });
}
