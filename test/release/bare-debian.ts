import { execFile, execFileSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { messageOf } from '../../src/base/errors.ts';
import { fixturePath } from '../../src/receivers/testing/certificates.ts';
import type { ProcessSpec } from '../support/process.ts';

/** An unresponsive mirror would block debootstrap for hours. */
const INSTALL_LIMIT_SECONDS = 300;

/**
 * Runs a program as the user "$2" in the root "$1", which it cannot write to; the folder "$3" is /work there, and
 * writable. All by `exec`, so that the process that is started is the program. The mounts end with it.
 */
const READ_ONLY = `set -e
root=$1; user=$2; work=$3; shift 3
mount --bind "$root" "$root"
mount --bind "$work" "$root/work"
mount -o remount,bind,ro "$root"
exec chroot --userspec="$user:" "$root" "$@"`;

/** A minimal Debian installation, without Node or a compiler. */
export class BareDebian {
  /** The directory that is mounted as /work. */
  readonly work = mkdtempSync(join(tmpdir(), 'tocsin-work-'));
  readonly root: string;

  constructor(root: string) {
    this.root = root;
    mkdirSync(join(root, 'work'), { recursive: true });
    for (const directory of [root, this.work]) chmodSync(directory, 0o755);
  }

  /** Installs a release of Debian by its name (`trixie`) in a folder. Needs root, debootstrap, and a minute. */
  static async install(release: string): Promise<BareDebian> {
    const root = mkdtempSync(join(tmpdir(), `tocsin-${release}-`));
    const install = ['debootstrap', '--variant=minbase', release, root];
    try {
      await promisify(execFile)('timeout', [String(INSTALL_LIMIT_SECONDS), ...install]);
    } catch (error) {
      rmSync(root, { recursive: true, force: true });
      const { stdout = '' } = error as { readonly stdout?: string };
      const last = stdout.trim().split('\n').slice(-3).join('\n');
      throw new Error(
        `Debian ${release} could not be installed from its archive within ${INSTALL_LIMIT_SECONDS} s, so that this release was not tried there:\n${last || messageOf(error)}`,
        { cause: error },
      );
    }
    return new BareDebian(root);
  }

  /** Runs a program as root and returns its output. */
  run(...command: readonly string[]): string {
    const options = { encoding: 'utf8', env: CLEAN, stdio: 'pipe' } as const;
    return execFileSync('chroot', [this.root, ...command], options);
  }

  /** Copies a file or folder into its /opt. */
  bring(path: string): string {
    const targetPath = `/opt/${basename(path)}`;
    cpSync(path, join(this.root, targetPath), { recursive: true, verbatimSymlinks: true });
    return targetPath;
  }

  /** Installs the test CA as `/etc/ssl/certs/NAME`, and `/etc/hosts`, which debootstrap does not create. */
  prepareHttps(name: string): void {
    cpSync(fixturePath('ca'), join(this.root, 'etc/ssl/certs', name));
    writeFileSync(join(this.root, 'etc/hosts'), '127.0.0.1 localhost\n');
  }

  /** The command that runs a program as an unprivileged user on a read-only root. */
  unprivileged(user: string, command: readonly string[]): Pick<ProcessSpec, 'command' | 'args'> {
    const script = ['sh', '-c', READ_ONLY, 'sh', this.root, user, this.work, ...command];
    return { command: 'unshare', args: ['--mount', ...script] };
  }

  remove(): void {
    for (const directory of [this.root, this.work])
      rmSync(directory, { recursive: true, force: true });
  }
}

const CLEAN = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LC_ALL: 'C' };
