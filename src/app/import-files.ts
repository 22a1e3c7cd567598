import type { INestApplicationContext } from '@nestjs/common';
import { Clock } from '../base/clock.ts';
import { Logger } from '../base/logger.ts';
import { Scheduler } from '../base/scheduler.ts';
import { Records } from '../cluster/records/records.ts';
import { Acknowledgements } from '../on-call/acknowledgements/acknowledgements.ts';
import type { StoredState } from '../state/change.ts';
import { ChangeQueue } from '../state/change-queue.ts';
import {
  AlertmanagerFileWatcher,
  hasImported,
  importAlertmanagerFiles,
  type ImportOptions,
} from '../state/import-alertmanager.ts';
import type { Opening } from '../state/state-store.ts';
import { Storage } from '../state/storage.ts';
import {
  ACKNOWLEDGEMENTS_FILE,
  IMPORTED_CHECKSUM,
  readAcknowledgementsFile,
} from './legacy/acknowledgements-file.ts';

type Application = Pick<INestApplicationContext, 'get'>;

const WATCH_INTERVAL_MS = 1000;

/** Imports the files of Alertmanager and of earlier releases, unless the store shows that they were imported. */
export function importFiles(app: Application, how: Opening['how'], stored: StoredState): void {
  if (how === 'partial') return;
  // A store that is rewritten from memory gets the markers of this process.
  const numbers = stored.numbers.size > 0 ? stored.numbers : app.get(ChangeQueue).numbers;
  importAlertmanagerState(app, { numbers, lives: stored.lives }, how === 'salvaged');
  importAcknowledgements(app, numbers);
}

/** Imports Alertmanager's files again when they change. In a rolling update, it saves them after Tocsin has started. */
export function watchAlertmanagerFiles(app: Application): void {
  const { directory } = app.get(Storage);
  if (directory === undefined) return;
  const watcher = new AlertmanagerFileWatcher(directory);
  const lives = [{ aliveMs: app.get(Clock).now() }];
  app.get(Scheduler).every('Alertmanager files', WATCH_INTERVAL_MS, async () => {
    const { numbers } = app.get(ChangeQueue);
    if (hasImported(numbers) && (await watcher.hasChanged()))
      importAlertmanagerState(app, { numbers, lives }, false);
  });
}

function importAlertmanagerState(
  app: Application,
  stored: Pick<ImportOptions, 'numbers' | 'lives'>,
  isSalvaged: boolean,
): void {
  const { directory } = app.get(Storage);
  if (directory === undefined) return;
  const found = importAlertmanagerFiles({ ...stored, directory, isSalvaged }, app.get(Logger));
  app.get(Records).merge({ silences: found.silences, notifications: found.log, records: [] });
  for (const [name, value] of found.markers) markImported(app, name, value);
}

function importAcknowledgements(app: Application, numbers: StoredState['numbers']): void {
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
  const queue = app.get(ChangeQueue);
  if (queue.numbers.get(name) !== value)
    queue.keep(`number ${name}`, { kind: 'number', name, value });
}
