import type { INestApplicationContext } from '@nestjs/common';
import { Clock } from '../base/clock.ts';
import { Logger } from '../base/logger.ts';
import { Records } from '../cluster/records/records.ts';
import { Acknowledgements } from '../on-call/acknowledgements/acknowledgements.ts';
import type { StoredState } from '../state/change.ts';
import { ChangeQueue } from '../state/change-queue.ts';
import { importAlertmanagerFiles } from '../state/import-alertmanager.ts';
import type { Opening } from '../state/state-store.ts';
import { Storage } from '../state/storage.ts';
import {
  ACKNOWLEDGEMENTS_FILE,
  IMPORTED_CHECKSUM,
  readAcknowledgementsFile,
} from './legacy/acknowledgements-file.ts';

type Application = Pick<INestApplicationContext, 'get'>;

/** Imports the files of Alertmanager and of earlier releases, unless the store shows that they were imported. */
export function importFiles(app: Application, how: Opening['how'], stored: StoredState): void {
  if (how === 'partial') return;
  // A store that is rewritten from memory gets the markers of this process.
  const numbers = stored.numbers.size > 0 ? stored.numbers : app.get(ChangeQueue).numbers;
  importAlertmanagerState(app, { numbers, lives: stored.lives }, how === 'salvaged');
  importAcknowledgements(app, numbers);
}

function importAlertmanagerState(
  app: Application,
  stored: Pick<StoredState, 'numbers' | 'lives'>,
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
  app.get(ChangeQueue).keep(`number ${name}`, { kind: 'number', name, value });
}
