import { type EncodedEvent, type EventOutput, linesOf } from './output.ts';

/** Writes whole lines; resolves when they are written. */
export type WriteLines = (lines: string) => Promise<void>;

/** Writes events as JSON lines to a file or to standard output. */
export class LineOutput implements EventOutput {
  readonly name: string;
  readonly isLines = true;
  readonly #write: WriteLines;
  /** Whether the last write failed, which may have left a partial line. */
  #hasFailed = false;

  constructor(name: string, write: WriteLines) {
    this.name = name;
    this.#write = write;
  }

  async send(events: readonly EncodedEvent[]): Promise<void> {
    const lines = linesOf(events);
    const isAfterFailure = this.#hasFailed;
    this.#hasFailed = true;
    await this.#write(isAfterFailure ? `\n${lines}` : lines);
    this.#hasFailed = false;
  }

  /** There is no buffer to flush. */
  close(): Promise<void> {
    return Promise.resolve();
  }
}
