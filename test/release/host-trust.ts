import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { fixturePath } from '../../src/receivers/testing/certificates.ts';
import type { ProcessSpec } from '../support/process.ts';

type Command = Pick<ProcessSpec, 'command' | 'args'>;

/** Runs a command with the test CA as the system's CA store. A mount namespace leaves the host's store unchanged. */
export function withTestCa(directory: string, { command, args }: Command): Command {
  const store = join(directory, 'certs');
  cpSync(fixturePath('ca'), join(store, 'ca-certificates.crt'));
  const script = 'mount --bind "$0" /etc/ssl/certs && exec "$@"';
  return { command: 'unshare', args: ['--mount', 'sh', '-c', script, store, command, ...args] };
}
