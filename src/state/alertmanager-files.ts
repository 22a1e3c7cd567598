import { randomBytes } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { CodedError, messageOf } from '../base/errors.ts';
import { codeOf } from './directory-access.ts';
import { NOTIFICATION_FORMAT, SILENCE_FORMAT } from './records/alertmanager-formats.ts';
import type { RecordFormat } from './records/record-kind.ts';
import type { LogRecord, SilenceRecord } from './records/records.ts';
import { readStream, writeStream } from './records/wire/stream.ts';

/** The names of Alertmanager's files below its `--storage.path`. */
export const ALERTMANAGER_FILES = { silences: 'silences', log: 'nflog' } as const;

export interface AlertmanagerState {
  readonly silences: readonly SilenceRecord[];
  readonly log: readonly LogRecord[];
  /** Read errors, with file and offset. The records before each offset are in the lists. */
  readonly problems: readonly string[];
}

/** A missing file counts as empty. */
export function readAlertmanagerFiles(directory: string): AlertmanagerState {
  const problems: string[] = [];
  const read = <T>(name: string, format: Decoder<T>): readonly T[] => {
    const file = join(directory, name);
    try {
      const { records, problem } = decodeAlertmanagerFile(readFileSync(file), format);
      if (problem !== undefined) problems.push(`${file}: ${problem}`);
      return records;
    } catch (error) {
      if (codeOf(error) !== 'ENOENT') problems.push(messageOf(error));
      return [];
    }
  };
  const silences = read(ALERTMANAGER_FILES.silences, SILENCE_FORMAT);
  const log = read(ALERTMANAGER_FILES.log, NOTIFICATION_FORMAT);
  return { silences, log, problems };
}

type Decoder<T> = Pick<RecordFormat<T>, 'decode'>;

/** Returns the records before the first invalid one, and the error with its offset. */
export function decodeAlertmanagerFile<T>(
  bytes: Uint8Array,
  format: Decoder<T>,
): { readonly records: readonly T[]; readonly problem?: string } {
  const records: T[] = [];
  let at = '';
  try {
    // A record with unknown fields keeps a view of the file's buffer; most have none.
    for (const { offset, message } of readStream(bytes)) {
      at = `at byte ${offset}: `;
      records.push(format.decode(message));
      at = '';
    }
    return { records };
  } catch (error) {
    return { records, problem: `${at}${messageOf(error)}` };
  }
}

/** Encoded messages for each of Alertmanager's files. */
export type AlertmanagerMessages = Readonly<
  Record<keyof typeof ALERTMANAGER_FILES, readonly Uint8Array[]>
>;

/** Replaces each file atomically. @throws CodedError `export-exists` if one exists and `force` is false */
export function writeAlertmanagerFiles(
  directory: string,
  messages: AlertmanagerMessages,
  force: boolean,
): void {
  const names = Object.values(ALERTMANAGER_FILES).map((name) => join(directory, name));
  const there = names.find((name) => existsSync(name));
  if (there !== undefined && !force)
    throw new CodedError('export-exists', `${there} exists; --force overwrites it`);
  replaceFile(join(directory, ALERTMANAGER_FILES.log), writeStream(messages.log));
  replaceFile(join(directory, ALERTMANAGER_FILES.silences), writeStream(messages.silences));
}

function replaceFile(file: string, bytes: Uint8Array): void {
  const temporary = `${file}.${randomBytes(8).toString('hex')}`;
  try {
    const descriptor = openSync(temporary, 'wx');
    try {
      writeFileSync(descriptor, bytes);
      fsyncSync(descriptor);
    } finally {
      closeSync(descriptor);
    }
    renameSync(temporary, file);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}
