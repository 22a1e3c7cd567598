import { spawnSync } from 'node:child_process';
import { expect, it } from '@jest/globals';

/** The worker signals the main thread, and stays blocked in native code until the process has exited. */
const SCRIPT = `
import { Worker } from 'node:worker_threads';
import { forceExit } from '${new URL('force-exit.ts', import.meta.url).href}';
const block = \`
  import { spawnSync } from 'node:child_process';
  spawnSync('sh', ['-c', 'kill -HUP $PPID; while kill -0 $PPID; do sleep 0.1; done']);\`;
process.on('SIGHUP', () => forceExit(3));
new Worker(block, { eval: true });
`;

it('forceExit ends a process whose worker thread is blocked', () => {
  const { status } = spawnSync(process.execPath, ['--input-type=module', '-e', SCRIPT], {
    timeout: 60_000,
    killSignal: 'SIGKILL',
    stdio: 'ignore',
  });
  expect(status).toBe(3);
});
