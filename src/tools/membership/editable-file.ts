import { type FileHandle, open, readFile, stat } from 'node:fs/promises';
import { decodeText } from '../../base/encoding/decode-text.ts';
import { CodedError, messageOf } from '../../base/errors.ts';

const BYTE_ORDER_MARK = '\ufeff';
const WRITE_PERMISSIONS = 0o222;

/** A text file that is saved with its original encoding and byte order mark. */
export class EditableFile {
  readonly path: string;
  readonly text: string;
  readonly #bytes: Buffer;

  private constructor(path: string, bytes: Buffer) {
    this.path = path;
    this.text = decodeText(bytes, path);
    this.#bytes = bytes;
  }

  static async read(path: string): Promise<EditableFile> {
    return new EditableFile(path, await readFile(path));
  }

  /**
   * Writes in place. A rename would replace a symlink, lose the owner and ACL, and leave the old content in a container that
   * mounts the file.
   * @throws CodedError if the file is read-only, or has changed since it was read
   */
  async save(text: string): Promise<void> {
    const encode = ENCODINGS.find((each) => each(this.text).equals(this.#bytes));
    if (encode === undefined) throw this.#error('it has invalid UTF-8; save it as UTF-8');
    const file = await this.#openForWriting();
    try {
      if (!(await file.readFile()).equals(this.#bytes))
        throw this.#error('it has changed since it was read; run the command again');
      await overwrite(file, encode(text)).catch(async (error: unknown) => {
        // The old content fits in the blocks that the file already has, even on a full disk.
        await overwrite(file, this.#bytes);
        throw this.#error(`${messageOf(error)}; the file is unchanged`);
      });
    } finally {
      await file.close();
    }
  }

  async #openForWriting(): Promise<FileHandle> {
    const advice = 'make it writable, or run the command on the file that it is deployed from';
    const stats = await stat(this.path);
    if (!stats.isFile()) throw this.#error('it is not a regular file; specify the file itself');
    // Root could open a read-only file.
    if ((stats.mode & WRITE_PERMISSIONS) === 0) throw this.#error(`it is read-only; ${advice}`);
    return open(this.path, 'r+').catch((error: unknown) => {
      throw this.#error(`${messageOf(error)}; ${advice}`);
    });
  }

  #error(reason: string): CodedError {
    return new CodedError('unwritable_file', `cannot write ${this.path}: ${reason}`);
  }
}

/** The encodings that `decodeText` accepts. */
const ENCODINGS: readonly ((text: string) => Buffer)[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(BYTE_ORDER_MARK + text),
  (text) => Buffer.from(BYTE_ORDER_MARK + text, 'utf16le'),
  (text) => Buffer.from(BYTE_ORDER_MARK + text, 'utf16le').swap16(),
];

async function overwrite(file: FileHandle, bytes: Buffer): Promise<void> {
  for (let at = 0; at < bytes.length;)
    at += (await file.write(bytes, at, bytes.length - at, at)).bytesWritten;
  await file.truncate(bytes.length);
  await file.sync();
}
