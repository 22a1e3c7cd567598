import { readFileSync } from 'node:fs';
import { decodeTextLossy, encodingError } from '../../base/encoding/decode-text.ts';

/** Accepts invalid bytes as libpq does, because they may be in a comment or in the entry of another database. */
export function readLibpqFile(path: string): string {
  const { text, problem } = decodeTextLossy(readFileSync(path));
  if (problem?.kind === 'nul') throw encodingError(problem, path);
  return text;
}
