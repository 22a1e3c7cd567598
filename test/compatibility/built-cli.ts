// Replaces `src/cli/testing/run-cli.ts` in a release's tree, so that its specs run the commands of `dist`.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import type { CliResult } from '../../src/cli/testing/run-cli.ts';

const URL_FLAG = '--alertmanager.url=';

/** A spec's own `fetch`, which may add credentials, gets the command's requests through a reverse proxy. */
export async function runTestCli(
  args: readonly string[],
  { fetch: send = fetch } = {},
): Promise<CliResult> {
  const flag = args.find((each) => each.startsWith(URL_FLAG));
  if (flag === undefined || send === fetch) return run(args);
  await using proxy = await startProxy(flag.slice(URL_FLAG.length), send);
  const { port } = proxy.address() as AddressInfo;
  return await run(args.with(args.indexOf(flag), `${URL_FLAG}http://127.0.0.1:${port}`));
}

async function run(args: readonly string[]): Promise<CliResult> {
  const child = spawn(process.execPath, ['dist/main.js', ...args]);
  child.stdin.end();
  const [out, err] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ]);
  return { code: child.exitCode ?? 1, out, err };
}

async function startProxy(target: string, send: typeof fetch): Promise<Server> {
  const forward = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { url = '', method = 'GET' } = request;
    const body = await buffer(request);
    const headers = request.headers as Record<string, string>;
    const result = await send(target + url, { method, headers, ...(body.length > 0 && { body }) });
    response.writeHead(result.status, { 'content-type': result.headers.get('content-type') ?? '' });
    response.end(await result.bytes());
  };
  const server = createServer((request, response) => {
    forward(request, response).catch(() => response.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}
