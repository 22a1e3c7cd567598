import {
  chmod,
  chown,
  copyFile,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  writeFile,
} from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { fixture } from '../../src/receivers/testing/certificates.ts';
import { eventually } from './eventually.ts';
import { freePort } from './ports.ts';
import { ChildProgram } from './process.ts';
import { findOnPath } from './servers.ts';

/** Debian's build does not start without this user, which an unpacked package has not created. */
const USER = 'Debian-exim';
const USER_ID = 60_100;

/** PEM texts. `cert` includes the intermediate CAs. */
export interface EximCertificate {
  readonly cert: string;
  readonly key: string;
}

export interface DeliveredMail {
  /** When Exim wrote it to the mailbox, in wall-clock milliseconds. */
  readonly atMs: number;
  readonly text: string;
}

export interface EximOptions {
  /** Defaults to the `server` fixture, which is valid for localhost. */
  readonly certificate?: EximCertificate;
  /** Additional lines for the main section of the configuration. */
  readonly settings?: string;
  /** Exim exits after this time, even if the test hangs. */
  readonly lifetimeS?: number;
}

/** The path of `exim4`; undefined if it is not installed or the tests do not run as root. */
export function eximProgram(): string | undefined {
  return userInfo().uid === 0 ? findOnPath(['exim4']) : undefined;
}

/**
 * A real Exim on 127.0.0.1 with its default limits. It delivers every email to one Maildir and never runs its queue,
 * so an email that it holds does not arrive. It rejects the local part `gone`.
 */
export class Exim {
  /** The port that offers STARTTLS. */
  readonly port: number;
  /** The port for implicit TLS. */
  readonly tlsPort: number;
  readonly #program: ChildProgram;
  readonly #directory: string;

  private constructor(ports: readonly [number, number], program: ChildProgram, directory: string) {
    [this.port, this.tlsPort] = ports;
    this.#program = program;
    this.#directory = directory;
  }

  static async start(options: EximOptions = {}): Promise<Exim> {
    const { settings = '', lifetimeS = 300 } = options;
    const { certificate = { cert: fixture('server'), key: fixture('server-key') } } = options;
    const installed = eximProgram();
    if (installed === undefined) throw new Error('exim4 is not installed, or the user is not root');
    const directory = await mkdtemp(join(tmpdir(), 'tocsin-exim-'));
    const ports = [await freePort(), await freePort()] as const;
    await installFiles(directory, installed);
    await writeFile(join(directory, 'exim.conf'), configuration(directory, ports, settings));
    await writeCertificate(directory, certificate);
    // The mount namespace hides the user from the host. The PID namespace ends Exim's children with it.
    const script = `mount --bind passwd /etc/passwd && mount --bind group /etc/group &&
      exec timeout ${lifetimeS} "$PWD/exim4" -C "$PWD/exim.conf" -bdf`;
    const program = new ChildProgram({
      name: 'exim',
      command: 'unshare',
      args: ['--mount', '--pid', '--kill-child', 'sh', '-c', script],
      cwd: directory,
    });
    const exim = new Exim(ports, program, directory);
    try {
      await eventually(
        async () => {
          const log = await exim.log();
          if (!program.running) throw new Error(`exim did not start: ${log}`);
          return log.includes('daemon started');
        },
        'exim starts',
        30_000,
      );
    } catch (error) {
      await exim.stop();
      throw error;
    }
    return exim;
  }

  /** The main log. Each accepted email has a line with ` <= `, and each connection one with `SMTP connection from`. */
  async log(): Promise<string> {
    const log = await readFile(join(this.#directory, 'spool/mainlog'), 'utf8').catch(() => '');
    return log + this.#program.output;
  }

  /** The delivered emails, one copy per recipient, in order of delivery to the second. */
  async mails(): Promise<readonly string[]> {
    const box = join(this.#directory, 'spool/mail/new');
    const names = await readdir(box).catch((): string[] => []);
    return Promise.all(names.sort().map((name) => readFile(join(box, name), 'utf8')));
  }

  /** Removes the delivered emails from the mailbox, and returns them in order of delivery. */
  async takeMails(): Promise<readonly DeliveredMail[]> {
    const box = join(this.#directory, 'spool/mail/new');
    const mails: DeliveredMail[] = [];
    for (const name of await readdir(box).catch((): string[] => [])) {
      const file = join(box, name);
      mails.push({ atMs: (await stat(file)).mtimeMs, text: await readFile(file, 'utf8') });
      await rm(file);
    }
    return mails.sort((a, b) => a.atMs - b.atMs);
  }

  /** Applies to the next TLS handshake. Established connections stay open. */
  rotateCertificate(certificate: EximCertificate): Promise<void> {
    return writeCertificate(this.#directory, certificate);
  }

  async stop(): Promise<void> {
    // unshare ignores SIGTERM.
    this.#program.signal('SIGKILL');
    await this.#program.exited;
    await rm(this.#directory, { recursive: true, force: true, maxRetries: 5 });
  }
}

async function installFiles(directory: string, installed: string): Promise<void> {
  await chmod(directory, 0o755);
  await mkdir(join(directory, 'spool'));
  await chown(join(directory, 'spool'), USER_ID, USER_ID);
  // Exim executes itself as its own user, who may have no access to the original. The copy is not setuid.
  await copyFile(installed, join(directory, 'exim4'));
  await chmod(join(directory, 'exim4'), 0o755);
  const passwd = `root:x:0:0::/:/bin/false\n${USER}:x:${USER_ID}:${USER_ID}::/:/bin/false\n`;
  await writeFile(join(directory, 'passwd'), passwd);
  await writeFile(join(directory, 'group'), `root:x:0:\n${USER}:x:${USER_ID}:\n`);
}

/** One file, replaced atomically, so that no handshake sees a mismatched key. */
async function writeCertificate(directory: string, { cert, key }: EximCertificate): Promise<void> {
  await writeFile(join(directory, 'next.pem'), `${cert}\n${key}`);
  await rename(join(directory, 'next.pem'), join(directory, 'tls.pem'));
}

function configuration(
  directory: string,
  [port, tlsPort]: readonly [number, number],
  settings: string,
): string {
  return `
exim_path = ${directory}/exim4
primary_hostname = mail.example.test
spool_directory = ${directory}/spool
log_file_path = ${directory}/spool/%slog
pid_file_path = ${directory}/spool/pid
log_selector = +smtp_connection +tls_sni
local_interfaces = 127.0.0.1.${port} : 127.0.0.1.${tlsPort}
tls_on_connect_ports = ${tlsPort}
# Exim caches the certificate unless the path has an expansion.
tls_certificate = \${if bool{true}{${directory}/tls.pem}}
keep_environment =
deliver_drop_privilege = true
acl_smtp_rcpt = recipients
${settings}

begin acl
recipients:
  deny local_parts = gone
  accept

begin routers
all:
  driver = accept
  transport = maildir

begin transports
maildir:
  driver = appendfile
  directory = ${directory}/spool/mail
  maildir_format
  envelope_to_add
  user = ${USER}
`;
}
