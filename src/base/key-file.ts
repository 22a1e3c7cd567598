import { CodedError, messageOf } from './errors.ts';
import { Secret } from './secret.ts';

/** In characters. A shorter key could be guessed. */
const MIN_KEY_LENGTH = 32;
/** The current key and, during a rotation, the previous one. */
const MAX_KEYS = 2;
const HINT = 'generate a key with `openssl rand -hex 32` and use it on all replicas';

/** Reads and parses a key file. `setting` names the configuration key in errors. @throws CodedError */
export async function readKeyFile(
  path: string,
  setting: string,
  read: (path: string) => Promise<string>,
): Promise<readonly Secret[]> {
  const location = `${setting}: ${path}`;
  const text = await read(path).catch((error: unknown) => {
    throw keyError(`${location}: ${messageOf(error)}: ${HINT}`);
  });
  return parseKeys(text, location);
}

/**
 * Parses one key per line: the current key, optionally followed by the previous one. `location` names the setting and
 * file in errors, which never include a key.
 * @throws CodedError if the file is empty or invalid
 */
export function parseKeys(text: string, location: string): readonly Secret[] {
  const lines = text.split(/\r\n?|\n/).map((line) => line.trim());
  const keys = lines.filter((line) => line !== '');
  if (keys.length === 0) throw keyError(`${location} is empty: ${HINT}`);
  if (keys.length > MAX_KEYS)
    throw keyError(
      `${location} has ${keys.length} lines: expected one key, optionally followed by the previous key`,
    );
  const short = lines.findIndex((line) => line !== '' && line.length < MIN_KEY_LENGTH);
  if (short >= 0)
    throw keyError(
      `${location}:${short + 1}: the key is shorter than ${MIN_KEY_LENGTH} characters: ${HINT}`,
    );
  return keys.map((key) => new Secret(key));
}

function keyError(message: string): CodedError {
  return new CodedError('key-file', message);
}
