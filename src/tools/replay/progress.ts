import type { CliIo } from '../../cli/io.ts';
import type { ProgressListener } from './recording/recording.ts';

const CLEAR_LINE = '\r\x1b[K';

/** Shows a percentage on standard error while `work` runs, if that is a terminal. */
export async function withProgress<T>(
  io: CliIo,
  title: string,
  work: (onProgress: ProgressListener) => Promise<T>,
): Promise<T> {
  if (io.isTerminal?.() !== true) return work(() => undefined);
  let shown: number | undefined;
  try {
    return await work((share) => {
      const percent = Math.floor(share * 100);
      if (percent !== shown) io.err(`${CLEAR_LINE}${title}: ${percent}%`);
      shown = percent;
    });
  } finally {
    io.err(CLEAR_LINE);
  }
}
