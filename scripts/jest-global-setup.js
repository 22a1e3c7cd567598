// Jest's `globalSetup` for the suites that start the server: rebuilds dist/ if it is stale.
import { execFileSync } from 'node:child_process';

export default function buildIfStale({ rootDir }) {
  execFileSync(process.execPath, ['scripts/build-if-stale.ts'], { cwd: rootDir, stdio: 'inherit' });
}
