import { chownSync, globSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from './ports.ts';
import { asUser, ownerOf, type Postgres, USER } from './postgres.ts';
import { ChildProgram } from './process.ts';

/** The path in Debian's package. */
export const BOUNCER = globSync('/usr/sbin/pgbouncer').at(0);

/** A PgBouncer in transaction pooling mode, in front of a test PostgreSQL server. */
export class Bouncer {
  readonly #directory: string;
  readonly #program: ChildProgram;
  readonly #port: number;

  private constructor(directory: string, program: ChildProgram, port: number) {
    this.#directory = directory;
    this.#program = program;
    this.#port = port;
  }

  static async start({ port: serverPort }: Postgres): Promise<Bouncer> {
    const directory = mkdtempSync(join(tmpdir(), 'tocsin-pgbouncer-'));
    const port = await freePort();
    const file = join(directory, 'pgbouncer.ini');
    const settings = [
      '[databases]',
      // All clients connect as this user.
      `* = host=127.0.0.1 port=${serverPort} user=${USER}`,
      '[pgbouncer]',
      'listen_addr = 127.0.0.1',
      `listen_port = ${port}`,
      'unix_socket_dir =',
      'auth_type = any',
      'pool_mode = transaction',
      'default_pool_size = 4',
    ];
    // With \`any\`, every client connects as the user configured for the database.
    writeFileSync(file, `${settings.join('\n')}\n`);
    const owner = ownerOf();
    if (owner !== undefined)
      for (const path of [directory, file]) chownSync(path, owner.uid, owner.gid);
    const command = [BOUNCER ?? 'pgbouncer', file];
    const program = new ChildProgram({
      name: 'pgbouncer',
      ...(owner === undefined
        ? { command: command[0] ?? '', args: command.slice(1) }
        : { command: 'setpriv', args: [...asUser(owner), ...command] }),
    });
    return new Bouncer(directory, program, port);
  }

  /** The URL of a database through PgBouncer. */
  through(url: string): string {
    return url.replace(/(?<=127\.0\.0\.1:)\d+/, String(this.#port));
  }

  async stop(): Promise<void> {
    this.#program.signal('SIGINT');
    await this.#program.stop();
    await rm(this.#directory, { recursive: true, force: true });
  }
}
