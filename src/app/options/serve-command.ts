import { hostname } from 'node:os';
import { BUILD_INFO } from '../../base/build-info.ts';
import { versionText } from '../../base/version-text.ts';
import { CodedError } from '../../base/errors.ts';
import { serverFlagsHelp } from '../../base/flags/flag-help.ts';
import { nodeRuntime, processEnvironment } from '../../base/node/runtime.ts';
import { parseServeArgs } from '../options.ts';
import type { Options, ServeRequest } from '../options.ts';

const USAGE = `usage: tocsin [serve] [<flags>]

Run the server. "tocsin help" lists the other commands.

Flags:
`;

interface Output {
  out(text: string): void;
  err(text: string): void;
}

/**
 * `tocsin serve`: starts the server, or prints the help or the version, and returns the exit code.
 * `loadServe` is called only if the server is to start.
 */
export async function runServe(
  args: readonly string[],
  io: Output,
  loadServe: () => Promise<(options: Options) => Promise<number>>,
): Promise<number> {
  const request = parseOrReport(args, io);
  switch (request?.kind) {
    case undefined:
      return 1;
    case 'help':
      io.out(`${USAGE}${serverFlagsHelp()}`);
      return 0;
    case 'version':
      io.out(versionText(BUILD_INFO, nodeRuntime()));
      return 0;
    case 'serve': {
      const serve = await loadServe();
      return serve(request.options);
    }
  }
}

function parseOrReport(args: readonly string[], io: Output): ServeRequest | undefined {
  try {
    return parseServeArgs(args, hostname, processEnvironment());
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    io.err(`tocsin: error: ${error.message}\n`);
    return undefined;
  }
}
