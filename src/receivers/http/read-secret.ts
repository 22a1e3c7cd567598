import type { Secret } from '../../base/secret.ts';
import type { ReadText } from '../../go/http-client/file-texts.ts';
import { CodedError, messageOf } from '../../base/errors.ts';

/**
 * Returns the inline secret or the trimmed content of its file. `key` names it in errors.
 * @throws CodedError if the file cannot be read
 */
export async function readSecret(
  key: string,
  given: Secret | undefined,
  file: string | undefined,
  readText: ReadText,
): Promise<string> {
  if (given !== undefined || file === undefined) return given?.reveal() ?? '';
  try {
    return (await readText(file)).trim();
  } catch (error) {
    throw new CodedError('unreadable', `read ${key}_file: ${messageOf(error)}`, { cause: error });
  }
}
