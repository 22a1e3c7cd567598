/** Error codes, indexed by their number in Go. */
export const GO_ERROR_CODES: readonly string[] = [
  'OK',
  'ErrAmbigContext',
  'ErrBadHTML',
  'ErrBranchEnd',
  'ErrEndContext',
  'ErrNoSuchTemplate',
  'ErrOutputContext',
  'ErrPartialCharset',
  'ErrPartialEscape',
  'ErrRangeLoopReentry',
  'ErrSlashAmbig',
  'ErrPredefinedEscaper',
];
