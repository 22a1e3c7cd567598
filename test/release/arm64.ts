import { execFileSync } from 'node:child_process';
import { globSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ProcessSpec } from '../support/process.ts';

/** Debian's arm64 system libraries, for running on other architectures. */
const LIBRARIES = ['libc6', 'libgcc-s1', 'libstdc++6'].map((name) => `${name}-arm64-cross`);

/** Unpacks the arm64 tarball and returns the command that runs it under QEMU. */
export function emulateArm64(
  tarball: string,
  directory: string,
): (args: readonly string[]) => Pick<ProcessSpec, 'command' | 'args'> {
  const system = join(directory, 'system');
  mkdirSync(system);
  execFileSync('apt-get', ['download', '-qq', ...LIBRARIES], { cwd: system, stdio: 'pipe' });
  for (const file of globSync(`${system}/*.deb`)) execFileSync('dpkg-deb', ['-x', file, system]);
  execFileSync('tar', ['-xzf', tarball, '-C', directory]);
  const [program = 'no program'] = globSync(`${directory}/tocsin-*`);
  const lib = join(program, 'lib/aarch64');
  // Mirrors src/cli/launcher.sh, which would detect the host's architecture.
  const start = [`${lib}/node`, `${program}/dist/main.js`];
  const emulator = ['-L', `${system}/usr/aarch64-linux-gnu`, '-E', `LD_LIBRARY_PATH=${lib}`];
  return (args) => ({ command: 'qemu-aarch64', args: [...emulator, ...start, ...args] });
}
