import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from '@jest/globals';

/** More than the pipe and the buffers at both ends can hold. */
const PROGRAM = `
import { openStandardOutput } from './src/base/node/standard-output.ts';
const output = openStandardOutput();
output.write('x'.repeat(1_000_000));
output.flush();
`;

it('lets the process exit when the reader is stuck', async () => {
  const args = ['--input-type=module', '--eval', PROGRAM];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  child.stdout.pause();
  const [code] = (await once(child, 'exit')) as [number | null];
  child.stdout.destroy();
  expect(code).toBe(0);
});
