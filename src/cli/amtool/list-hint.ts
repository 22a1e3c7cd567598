import type { CliIo } from '../io.ts';

/**
 * Explains that `list` in `tocsin silence list` is not a command. As in amtool, it is an alert name for the default
 * command, `query`. The hint goes to standard error, so scripts read the same output.
 */
export function printListHint(
  noun: 'alert' | 'silence',
  [first]: readonly string[],
  io: CliIo,
): void {
  if (first !== 'list' && first !== 'ls') return;
  io.err(
    `hint: "${first}" is read as an alert name; to list ${noun}s, run "tocsin ${noun} query"\n`,
  );
}
