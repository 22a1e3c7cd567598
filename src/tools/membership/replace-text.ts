import { type FileHandle, open, stat } from 'node:fs/promises';
import { decodeText } from '../../base/encoding/decode-text.ts';
import { CodedError, messageOf } from '../../base/errors.ts';

const BYTE_ORDER_MARK = '\ufeff';
const WRITE_PERMISSIONS = 0o222;

type Encode = (text: string) => Buffer;

/** The encodings that `decodeText` accepts. */
const ENCODINGS: readonly Encode[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(BYTE_ORDER_MARK + text),
  (text) => Buffer.from(BYTE_ORDER_MARK + text, 'utf16le'),
  (text) => Buffer.from(BYTE_ORDER_MARK + text, 'utf16le').swap16(),
];

/**
 * Saves a YAML file with its original encoding and byte order mark. Writes in place: a rename would replace a symlink, lose the
 * owner and ACL, and leave the old content in a container that mounts the file.
 * @throws CodedError if the file is read-only, or no longer has the text `before`
 */
export async function replaceText(path: string, before: string, after: string): Promise<void> {
  const file = await openForWriting(path);
  try {
    const original = await file.readFile();
    if (decodeText(original, path) !== before)
      throw unwritable(path, 'it has changed since it was read; run the command again');
    const encode = ENCODINGS.find((each) => each(before).equals(original));
    if (encode === undefined) throw unwritable(path, 'it has invalid UTF-8; save it as UTF-8');
    const bytes = encode(after);
    // Blank lines cover the rest of the old text, so that the file is valid if the process is killed before it truncates.
    const padding = '\n'.repeat(Math.max(0, original.length - bytes.length));
    const padded = encode(after + padding).subarray(0, Math.max(original.length, bytes.length));
    await overwrite(file, padded, bytes.length).catch(async (error: unknown) => {
      // The old content fits in the blocks that the file already has, even on a full disk.
      await overwrite(file, original, original.length);
      throw unwritable(path, `${messageOf(error)}; the file is unchanged`);
    });
  } finally {
    await file.close();
  }
}

async function openForWriting(path: string): Promise<FileHandle> {
  const advice = 'make it writable, or run the command on the file that it is deployed from';
  const stats = await stat(path);
  if (!stats.isFile()) throw unwritable(path, 'it is not a regular file; specify the file itself');
  // Root could open a read-only file.
  if ((stats.mode & WRITE_PERMISSIONS) === 0) throw unwritable(path, `it is read-only; ${advice}`);
  return open(path, 'r+').catch((error: unknown) => {
    throw unwritable(path, `${messageOf(error)}; ${advice}`);
  });
}

async function overwrite(file: FileHandle, bytes: Buffer, finalLength: number): Promise<void> {
  for (let at = 0; at < bytes.length;)
    at += (await file.write(bytes, at, bytes.length - at, at)).bytesWritten;
  await file.truncate(finalLength);
  await file.sync();
}

function unwritable(path: string, reason: string): CodedError {
  return new CodedError('unwritable_file', `cannot write ${path}: ${reason}`);
}
