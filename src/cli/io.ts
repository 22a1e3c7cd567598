/** Standard output and standard error. Callers supply the newlines. */
export interface CliIo {
  out(text: string): void;
  err(text: string): void;
  /** Whether the reader of standard output has gone, as `head` does. */
  isClosed?(): boolean;
  /** Whether standard error is a terminal. */
  isTerminal?(): boolean;
}
