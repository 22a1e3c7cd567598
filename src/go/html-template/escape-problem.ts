/** Contextual escaping errors, named as in Go's html/template. */
export type EscapeErrorCode =
  /** An action in a URL that may be in its path or in its query. */
  | 'ErrAmbigContext'
  /** HTML that parsers read differently. */
  | 'ErrBadHTML'
  /** Branches of an if or with, or two iterations of a range, that end in different contexts. */
  | 'ErrBranchEnd'
  /** A template that ends inside a tag, a script, … */
  | 'ErrEndContext'
  | 'ErrNoSuchTemplate'
  /** A recursive template whose output context cannot be computed. */
  | 'ErrOutputContext'
  /** An action within `[…]` of a JavaScript regular expression. */
  | 'ErrPartialCharset'
  /** An action right after a backslash. */
  | 'ErrPartialEscape'
  /** A slash that may divide or start a regular expression. */
  | 'ErrSlashAmbig'
  /** `html` or `urlquery` that is not the last command, or is insufficient. */
  | 'ErrPredefinedEscaper';

/**
 * An escaping error. As in Go, enclosing loops amend it in place, so all contexts that share it
 * report the same message.
 */
export interface EscapeProblem {
  readonly code: EscapeErrorCode;
  description: string;
  /** `template:line:column` of the offending node; absent for errors in plain text. */
  readonly location?: string;
  /** Line of the offending loop; shown only if there is no location. */
  line?: number;
}
