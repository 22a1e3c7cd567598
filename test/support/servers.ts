import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fixturePath } from '../../src/receivers/testing/certificates.ts';
import { freePort } from './ports.ts';
import { ChildProgram, untilReady } from './process.ts';

/** A program that serves the Alertmanager API, and the command that starts it. */
export interface ServerProgram {
  readonly name: string;
  readonly command: string;
  readonly args: readonly string[];
}

const ROOT = resolve(import.meta.dirname, '../..');

/** Tocsin as built by `npm run build`, under the Node that the repository pins. */
export function tocsinProgram(root = ROOT): ServerProgram {
  const main = join(root, 'dist/main.js');
  if (!existsSync(main)) throw new Error('dist/main.js is not there: run `npm run build` first');
  return {
    name: 'tocsin',
    command: root === ROOT ? process.execPath : join(root, 'node_modules/.bin/node'),
    args: [main],
  };
}

/** The installed Alertmanager (Debian: prometheus-alertmanager), if any. */
export function alertmanagerProgram(): ServerProgram | undefined {
  const command = findOnPath(['prometheus-alertmanager', 'alertmanager']);
  return command === undefined ? undefined : { name: 'alertmanager', command, args: [] };
}

/**
 * The program under test in the black-box suites; Tocsin by default. To validate a suite against Alertmanager, set
 * `TOCSIN_SUBJECT` to `alertmanager` or to the path of its binary.
 */
export function subjectProgram(): ServerProgram {
  const subject = process.env['TOCSIN_SUBJECT'] ?? 'tocsin';
  if (subject === 'tocsin') return tocsinProgram();
  if (subject !== 'alertmanager') return { name: subject, command: subject, args: [] };
  const found = alertmanagerProgram();
  if (found === undefined) throw new Error('TOCSIN_SUBJECT=alertmanager, but it is not installed');
  return found;
}

/** The flags that allow cross-origin changes, which Alertmanager allows by default. */
export function openToPages({ name }: ServerProgram): readonly string[] {
  return name === 'tocsin' ? ['--web.allow-origin=*'] : [];
}

/** The first of `names` that is an executable on the PATH or in a system binary directory. */
export function findOnPath(names: readonly string[]): string | undefined {
  const directories = [...(process.env['PATH'] ?? '').split(':'), '/usr/bin', '/usr/local/bin'];
  const candidates = names.flatMap((name) => directories.map((directory) => join(directory, name)));
  return candidates.find((path) => existsSync(path));
}

/** Disables clustering, unless an address is appended. */
const CLUSTER_LISTEN = '--cluster.listen-address=';

export interface ServerOptions {
  readonly program: ServerProgram;
  /** The text of the configuration file. */
  readonly config: string;
  readonly flags?: readonly string[];
  /** The route prefix set by the flags, such as '/foo'. */
  readonly prefix?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** A data directory that outlives the server. Defaults to a temporary directory. */
  readonly storage?: string;
  /** Defaults to loopback. */
  readonly host?: string;
  /** Defaults to a free port. */
  readonly port?: number;
  /** Overrides the readiness timeout. */
  readonly readyMs?: number;
}

/** A running server with its own configuration file and data directory. */
export class Server {
  /** The base URL, including the route prefix, without a trailing slash. */
  readonly url: string;
  readonly configFile: string;
  readonly program: ChildProgram;
  readonly #directory: string;

  constructor(url: string, configFile: string, program: ChildProgram, directory: string) {
    this.url = url;
    this.configFile = configFile;
    this.program = program;
    this.#directory = directory;
  }

  /** Replaces the configuration file's text; the server reads it at its next reload. */
  async writeConfig(text: string): Promise<void> {
    await writeFile(this.configFile, text);
  }

  async stop(limitMs?: number): Promise<void> {
    try {
      await this.program.stop(limitMs);
    } finally {
      await rm(this.#directory, { recursive: true, force: true });
    }
  }
}

/**
 * Starts a server on a free loopback port and waits until it is ready. It trusts the CA of the test servers. Clustering
 * is off unless a flag enables it.
 */
export async function startServer(options: ServerOptions): Promise<Server> {
  const { program, config, flags = [], prefix = '', host = '127.0.0.1' } = options;
  const directory = await mkdtemp(join(tmpdir(), 'tocsin-test-'));
  const configFile = join(directory, 'alertmanager.yml');
  await writeFile(configFile, config);
  const port = options.port ?? (await freePort());
  const child = new ChildProgram({
    name: program.name,
    command: program.command,
    args: [
      ...program.args,
      `--config.file=${configFile}`,
      `--storage.path=${options.storage ?? join(directory, 'data')}`,
      `--web.listen-address=${host}:${port}`,
      ...(flags.some((flag) => flag.startsWith(CLUSTER_LISTEN)) ? [] : [CLUSTER_LISTEN]),
      ...flags,
    ],
    cwd: directory,
    env: { SSL_CERT_FILE: fixturePath('ca'), ...options.env },
  });
  const server = new Server(`http://${host}:${port}${prefix}`, configFile, child, directory);
  try {
    await untilReady(child, `${server.url}/-/ready`, options.readyMs);
  } catch (error) {
    await server.stop();
    throw error;
  }
  return server;
}
