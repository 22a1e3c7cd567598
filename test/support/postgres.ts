import { execFile, execFileSync } from 'node:child_process';
import { chownSync, globSync, mkdtempSync } from 'node:fs';
import { cp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { setTimeout as wait } from 'node:timers/promises';
import { ChildProgram } from './process.ts';
import { freePort } from './ports.ts';

/** Debian's PostgreSQL binary directory, for the newest installed version. */
export const BIN = globSync('/usr/lib/postgresql/*/bin').sort().at(-1);

/** The database user of all tests. */
export const USER = 'postgres';

/** A private PostgreSQL server on loopback. PostgreSQL cannot run as root, so root runs it as the package's user. */
export class Postgres {
  readonly port: number;
  readonly #directory: string;
  #program: ChildProgram | undefined;

  private constructor(directory: string, port: number) {
    this.#directory = directory;
    this.port = port;
  }

  static async start(): Promise<Postgres> {
    const directory = mkdtempSync(join(tmpdir(), 'tocsin-postgres-'));
    const owner = ownerOf();
    if (owner !== undefined) chownSync(directory, owner.uid, owner.gid);
    const options = { ...owner, cwd: directory, stdio: 'pipe' } as const;
    const args = [
      '-D',
      join(directory, 'data'),
      '-U',
      USER,
      '-A',
      'trust',
      '--no-sync',
      '-E',
      'UTF8',
    ];
    execFileSync(join(BIN ?? '', 'initdb'), [...args, '--locale=C.UTF-8'], options);
    const started = new Postgres(directory, await freePort());
    await started.resume();
    return started;
  }

  /** The URL of a database, which is created on first use. */
  url(database = 'postgres'): string {
    if (database !== 'postgres') this.sql(`CREATE DATABASE ${database}`);
    return `postgres://${USER}@127.0.0.1:${this.port}/${database}`;
  }

  /** A URL for the Unix socket, which other network namespaces can reach too. */
  get socketUrl(): string {
    return `postgres://${USER}@localhost:${this.port}/postgres?host=${this.#directory}`;
  }

  /** Runs SQL and returns the result, one row per line. */
  sql(text: string, database = 'postgres'): string {
    return execFileSync(join(BIN ?? '', 'psql'), this.#psql(text, database), {
      encoding: 'utf8',
      stdio: 'pipe',
    }).trim();
  }

  /** Runs SQL asynchronously. */
  async sqlLater(text: string, database: string): Promise<void> {
    await promisify(execFile)(join(BIN ?? '', 'psql'), this.#psql(text, database));
  }

  /** Stops the server abruptly, as in a power failure. */
  async kill(): Promise<void> {
    this.#program?.signal('SIGQUIT');
    await this.#program?.exited;
    this.#program = undefined;
  }

  /** Starts the server with its existing data. */
  async resume(): Promise<void> {
    const owner = ownerOf();
    const args = ['-D', join(this.#directory, 'data'), '-p', String(this.port), '-h', '127.0.0.1'];
    const settings = ['-k', this.#directory, '-c', 'fsync=off', '-c', 'max_connections=50'];
    // Disables housekeeping, which starts after a minute and would distort measurements of writes.
    settings.push('-c', 'autovacuum=off', '-c', 'checkpoint_timeout=1h');
    const command = [join(BIN ?? '', 'postgres'), ...args, ...settings];
    this.#program = new ChildProgram(
      owner === undefined
        ? { name: 'postgres', command: command[0] ?? '', args: command.slice(1) }
        : { name: 'postgres', command: 'setpriv', args: [...asUser(owner), ...command] },
    );
    const deadline = Date.now() + 30_000;
    while (!this.#answers()) {
      if (Date.now() > deadline || !this.#program.running)
        throw new Error(`PostgreSQL does not respond\n${this.#program.output}`);
      await wait(50);
    }
  }

  /** Backs up the data directory. The server must be stopped. */
  async save(): Promise<void> {
    await rm(join(this.#directory, 'saved'), { recursive: true, force: true });
    await this.#copy('data', 'saved');
  }

  /** Restores the backup. The server must be stopped. */
  async restore(): Promise<void> {
    await rm(join(this.#directory, 'data'), { recursive: true });
    await this.#copy('saved', 'data');
  }

  async stop(): Promise<void> {
    this.#program?.signal('SIGINT');
    await this.#program?.exited;
    await rm(this.#directory, { recursive: true, force: true });
  }

  #psql(text: string, database: string): string[] {
    const args = ['-h', '127.0.0.1', '-p', String(this.port), '-U', USER, '-d', database];
    return [...args, '-v', 'ON_ERROR_STOP=1', '-XAtc', text];
  }

  async #copy(from: string, to: string): Promise<void> {
    const [source, target] = [join(this.#directory, from), join(this.#directory, to)];
    await cp(source, target, { recursive: true, preserveTimestamps: true });
    const owner = ownerOf();
    if (owner !== undefined) execFileSync('chown', ['-R', `${owner.uid}:${owner.gid}`, target]);
    execFileSync('chmod', ['700', target]);
  }

  #answers(): boolean {
    try {
      return this.sql('SELECT 1') === '1';
    } catch {
      return false;
    }
  }
}

interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** The package's system user when running as root; otherwise undefined. */
export function ownerOf(): Owner | undefined {
  if (process.getuid?.() !== 0) return undefined;
  const id = (flag: string): number =>
    Number(execFileSync('id', [flag, USER], { encoding: 'utf8' }).trim());
  return { uid: id('-u'), gid: id('-g') };
}

/** Arguments of `setpriv`. */
export function asUser({ uid, gid }: Owner): string[] {
  return ['--reuid', String(uid), '--regid', String(gid), '--clear-groups'];
}
