import { CodedError } from '../../base/errors.ts';

/**
 * `template.parse`: syntax error. `template.exec`: runtime error. `template.limit`: the execution
 * exceeded a size, depth or step limit.
 */
export type TemplateErrorCode = 'template.parse' | 'template.exec' | 'template.limit';

/** The position of an error, as in Go's message. */
export interface ErrorLocation {
  /** The name passed to `parse`. */
  readonly templateName: string;
  /** 1-based. */
  readonly line: number;
  /** Byte offset within the line. Parse errors have no column. */
  readonly column?: number;
}

/** A template error with Go's message, including the position. */
export class TemplateError extends CodedError {
  declare readonly code: TemplateErrorCode;
  readonly location: ErrorLocation | undefined;

  constructor(
    code: TemplateErrorCode,
    message: string,
    location?: ErrorLocation,
    options?: ErrorOptions,
  ) {
    super(code, message, options);
    this.name = 'TemplateError';
    this.location = location;
  }
}
