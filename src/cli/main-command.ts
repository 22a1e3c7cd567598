import { formatError } from '../base/errors.ts';
import type { CommandContext } from './command.ts';

/**
 * Runs a command line (without the program name) and returns the exit code. Alertmanager has no commands, so a command
 * line that starts with a flag starts the server. That path must not load the parser or any command.
 */
export async function runCli(args: readonly string[], context: CommandContext): Promise<number> {
  const [first, ...rest] = args;
  if (first === 'help') return runCli([...rest.filter((arg) => !isHelp(arg)), '--help'], context);
  const commandAt = amtoolCommandIndex(args);
  if (commandAt > 0)
    return runCli([args[commandAt] ?? '', ...args.toSpliced(commandAt, 1)], context);
  try {
    if (first === 'serve') return await context.runServer(rest);
    const isMainHelp = args.length > 0 && args.every(isHelp);
    if (!isMainHelp && (first === undefined || first.startsWith('-')))
      return await context.runServer(args);
    const { runProgram } = await import('./program.ts');
    return await runProgram(args, context);
  } catch (error) {
    context.io.err(`tocsin: error: ${formatError(error)}\n`);
    return 1;
  }
}

/** amtool's global flags that the server does not have. */
const CLIENT_FLAG =
  /^(-[ov]|--(alertmanager\.url|http\.config\.file|output|date\.format|verbose|(no-)?version-check)\b)/;

/** Finds the command in amtool's usual form, `--alertmanager.url=URL silence add`. */
function amtoolCommandIndex(args: readonly string[]): number {
  // The server has `--enable-feature` too, so the next argument decides.
  const [first = ''] = args.filter(
    (arg, i) => !arg.startsWith('--enable-feature') && args[i - 1] !== '--enable-feature',
  );
  if (!CLIENT_FLAG.test(first) && !isAmtoolCommand(first)) return -1;
  return args.findIndex(isAmtoolCommand);
}

function isAmtoolCommand(arg: string): boolean {
  return ['silence', 'alert', 'config'].includes(arg);
}

function isHelp(arg: string): boolean {
  return arg === '--help' || arg === '-h' || arg === 'help';
}
