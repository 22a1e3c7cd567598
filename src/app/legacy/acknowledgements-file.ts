import { crc32 } from 'node:zlib';
import type { Logger } from '../../base/logger.ts';
import type { ReplacedFile } from '../../base/node/replaced-file.ts';
import {
  type Acknowledgement,
  decodeAcknowledgement,
} from '../../on-call/acknowledgements/acknowledgement.ts';

/** Next to `state.db`; one encoded acknowledgement per line. */
export const ACKNOWLEDGEMENTS_FILE = 'acknowledgements';
/** The stored number that holds the checksum of the imported file. */
export const IMPORTED_CHECKSUM = 'acknowledgements-file';

export interface AcknowledgementsFile {
  readonly acknowledgements: readonly Acknowledgement[];
  readonly checksum: number;
}

/**
 * Undefined if there is no file or it has been imported. After a rollback has changed it, it is imported again. Errors
 * are logged and do not prevent startup: a lost acknowledgement only causes repeat notifications.
 */
export function readAcknowledgementsFile(
  file: Pick<ReplacedFile, 'read'>,
  numbers: ReadonlyMap<string, number>,
  logger: Logger,
): AcknowledgementsFile | undefined {
  const attempt = <T>(read: () => T): T | undefined => {
    try {
      return read();
    } catch (error) {
      logger.error('failed to import acknowledgements; their alerts will notify again', {
        err: error,
      });
      return undefined;
    }
  };
  const text = attempt(() => file.read());
  if (text === undefined) return undefined;
  const checksum = crc32(text);
  if (numbers.get(IMPORTED_CHECKSUM) === checksum) return undefined;
  const acknowledgements = text
    .split('\n')
    .filter((line) => line !== '')
    .flatMap((line) => attempt(() => decodeAcknowledgement(Buffer.from(line))) ?? []);
  return { acknowledgements, checksum };
}
