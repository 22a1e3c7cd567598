// npm's `prepare` hook: builds after an installation, including one from git. Plain JavaScript, because the pinned Node
// may be missing. Does nothing without the sources, as in the dependency layer of the Docker image.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

// A global installation from Git without --install-links would end as a link to npm's deleted temporary clone.
const { npm_config_global: isGlobal, ...env } = process.env;
const isFromGit = env._PACOTE_NO_PREPARE_ !== undefined;
if (isGlobal === 'true' && isFromGit && env.npm_config_install_links !== 'true') {
  console.error('A global installation from Git requires --install-links');
  process.exit(1);
}

if (existsSync('src/main.ts') && !existsSync('dist/main.js')) {
  const npm = process.env.npm_execpath;
  const [command, ...before] = npm === undefined ? ['npm'] : [process.execPath, npm];
  const { status } = spawnSync(command, [...before, 'run', '--silent', 'build'], {
    stdio: ['ignore', 2, 2],
    // Without npm_config_global, because the build's dependencies belong in the checkout.
    env,
  });
  process.exitCode = status ?? 1;
}
