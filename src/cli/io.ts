/** Standard output and standard error. Callers supply the newlines. */
export interface CliIo {
  out(text: string): void;
  err(text: string): void;
  /** Whether the reader of standard output has gone, as `head` does. */
  isClosed?(): boolean;
  /** Resolves when standard output has accepted everything that was written, or is closed. */
  drained?(): Promise<void>;
  /** Whether standard error is a terminal. */
  isTerminal?(): boolean;
}

const WRITE_LENGTH = 32 * 1024;

/** Prints long output at the pace of its reader, so that it does not accumulate in memory. */
export async function printAll(parts: Iterable<string>, io: CliIo): Promise<void> {
  let text = '';
  for (const part of parts) {
    text += part;
    if (text.length < WRITE_LENGTH) continue;
    io.out(text);
    text = '';
    await io.drained?.();
    if (io.isClosed?.() === true) return;
  }
  io.out(text);
}
