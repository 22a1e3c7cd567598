import { describe, expect, it } from '@jest/globals';
import { versionText } from './version-text.ts';

describe('the version', () => {
  it('shows the build and the runtime', () => {
    const build = { version: '1.2.3', revision: 'abc', branch: 'main', buildDate: '2026-01-01' };
    const runtime = { version: 'node26.1.0', os: 'linux', arch: 'amd64' };
    expect(versionText(build, runtime)).toBe(`tocsin, version 1.2.3 (branch: main, revision: abc)
  build date:       2026-01-01
  node version:     26.1.0
  platform:         linux/amd64
`);
  });
});
