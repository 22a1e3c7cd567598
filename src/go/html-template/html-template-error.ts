import { CodedError } from '../../base/errors.ts';
import type { EscapeErrorCode, EscapeProblem } from './escape-problem.ts';

/**
 * A template that cannot be escaped. The code and the message are Go's:
 * `html/template:NAME:LINE:COLUMN: description`.
 */
export class HtmlTemplateError extends CodedError {
  declare readonly code: EscapeErrorCode;

  /** `name` is the executed template, used for errors without a location. */
  constructor(problem: EscapeProblem, name: string) {
    super(problem.code, `html/template:${formatLocation(problem, name)} ${problem.description}`);
    this.name = 'HtmlTemplateError';
  }
}

function formatLocation(problem: EscapeProblem, name: string): string {
  if (problem.location !== undefined) return `${problem.location}:`;
  if ((problem.line ?? 0) !== 0) return `${name}:${String(problem.line)}:`;
  return name === '' ? '' : `${name}:`;
}
