import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePort } from './ports.ts';
import { ChildProgram, untilReady } from './process.ts';
import { findOnPath } from './servers.ts';

export const NTFY = findOnPath(['ntfy']);
/** The bcrypt hash of `secret`. */
export const PASSWORD_HASH = '$2a$10$PezhK7oaV2rzuWY.cUyRgu9vUnVvBZoKy75f9XuyJwCnqAE.wntOK';
export const NTFY_TOKEN = `tk_${'0'.repeat(29)}`;

/**
 * Starts a real ntfy server, and returns its URL. Its own configuration file keeps it from reading the system's, which may
 * forward messages elsewhere.
 */
export async function startNtfy(
  directory: string,
  cleanup: AsyncDisposableStack,
  settings: object,
): Promise<string> {
  const port = await freePort();
  const file = join(directory, `ntfy-${port}.yml`);
  await writeFile(file, JSON.stringify({ 'listen-http': `127.0.0.1:${port}`, ...settings }));
  const program = new ChildProgram({
    name: 'ntfy',
    command: NTFY ?? '',
    args: ['serve', '-c', file],
  });
  cleanup.defer(async () => {
    await program.stop();
  });
  await untilReady(program, `http://127.0.0.1:${port}/v1/health`);
  return `http://127.0.0.1:${port}`;
}
