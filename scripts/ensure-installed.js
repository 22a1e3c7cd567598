// Installs the dependencies if they are missing or differ from the lockfile, so that every npm script works on a fresh
// clone. Plain JavaScript, because it runs before the pinned Node is installed.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Packages listed in a lockfile; empty if the file does not exist. */
function packagesOf(lockfile) {
  const path = root + lockfile;
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')).packages : {};
}

/** Whether every package is installed in its locked version. Packages for other platforms may be missing. */
function isInstalled() {
  const installed = packagesOf('node_modules/.package-lock.json');
  return Object.entries(packagesOf('package-lock.json')).every(
    ([path, { version, optional, devOptional, peer }]) =>
      path === '' ||
      installed[path]?.version === version ||
      (installed[path] === undefined && (optional || devOptional || peer)),
  );
}

function fail(message) {
  console.error(message);
  process.exit(1);
}

if (!isInstalled()) {
  // `npm ci` builds, which runs this script again.
  if (process.env.TOCSIN_INSTALLING !== undefined)
    fail('npm ci did not install every package of package-lock.json: run npm install to repair it');
  console.error('Installing the dependencies (npm ci). This can take a few minutes ...');
  const npm = process.env.npm_execpath;
  const [command, ...before] = npm === undefined ? ['npm'] : [process.execPath, npm];
  // --include=dev overrides NODE_ENV=production and --omit=dev, because the build needs those packages.
  const { status } = spawnSync(
    command,
    [...before, 'ci', '--include=dev', '--no-audit', '--no-fund', '--loglevel=error'],
    {
      cwd: root,
      env: { ...process.env, TOCSIN_INSTALLING: '1' },
      stdio: ['ignore', 2, 2],
    },
  );
  if (status !== 0) fail('npm ci failed');
}
const pinned = `${root}node_modules/node/bin/node`;
if (existsSync(pinned)) {
  const { status, stderr } = spawnSync(pinned, ['--version'], { encoding: 'utf8' });
  if (status !== 0)
    fail(`The pinned Node does not start: ${stderr}Debian and Ubuntu: apt-get install libatomic1`);
} else if (!existsSync(`${root}node_modules/node`)) {
  // npm skips this optional dependency if its binary cannot be downloaded. Those for macOS can lag behind.
  const { version } = packagesOf('package-lock.json')['node_modules/node'];
  const major = Number.parseInt(version, 10);
  if (Number.parseInt(process.versions.node, 10) < major)
    fail(
      `npm could not install Node.js ${version} for ${process.platform}-${process.arch}: install Node.js ${major} yourself, or retry with npm ci`,
    );
} else if (!existsSync(`${pinned}.exe`)) {
  fail(
    'The pinned Node is missing, because npm ran no install scripts: npm rebuild node --ignore-scripts=false',
  );
}
