import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { spawnSync } from 'node:child_process';
import { freePort } from '../support/ports.ts';
import { ChildProgram, untilReady } from '../support/process.ts';
import { tocsinProgram } from '../support/servers.ts';

/** Startup takes less than a second, but the machine may be heavily loaded. */
const READY_LIMIT_MS = 180_000;

/** A Tocsin process that is repeatedly killed and restarted on one data directory. */
export class Victim {
  readonly #directory: string;
  readonly #flags: readonly string[];
  readonly #env: Readonly<Record<string, string>>;
  #child: ChildProgram | undefined;
  #url = '';

  constructor(
    directory: string,
    flags: readonly string[] = [],
    env: Readonly<Record<string, string>> = {},
  ) {
    this.#env = env;
    this.#flags = flags;
    this.#directory = directory;
  }

  get url(): string {
    return this.#url;
  }

  /** Starts the server and waits until it is ready. */
  async start(config: string): Promise<void> {
    const child = await this.begin(config);
    await untilReady(child, `${this.#url}/-/ready`, READY_LIMIT_MS);
  }

  /** Starts the server without waiting. */
  async begin(config: string): Promise<ChildProgram> {
    const file = join(this.#directory, 'tocsin.yml');
    await writeFile(file, config);
    const port = await freePort();
    const { name, command, args } = tocsinProgram();
    this.#url = `http://127.0.0.1:${port}`;
    const child = new ChildProgram({
      name,
      command,
      args: [
        ...args,
        `--config.file=${file}`,
        `--storage.path=${this.dataDirectory}`,
        `--web.listen-address=127.0.0.1:${port}`,
        '--cluster.listen-address=',
        ...this.#flags,
      ],
      env: this.#env,
    });
    this.#child = child;
    return child;
  }

  async stop(): Promise<void> {
    this.#child?.signal('SIGTERM');
    await this.#child?.exited;
  }

  /** Sends SIGKILL immediately. */
  async kill(): Promise<void> {
    this.#child?.signal('SIGKILL');
    await this.#child?.exited;
  }

  /** The stored notification log, in Alertmanager's format. Empty if the server died before writing. */
  async exportLog(): Promise<Uint8Array> {
    if (!existsSync(join(this.dataDirectory, 'tocsin', 'state.db'))) return new Uint8Array();
    const output = join(this.#directory, 'export');
    await mkdir(output, { recursive: true });
    const { command, args } = tocsinProgram();
    const flags = [`--storage.path=${this.dataDirectory}`, `--output=${output}`, '--force'];
    const run = spawnSync(command, [...args, 'export', ...flags], { encoding: 'utf8' });
    if (run.status !== 0) throw new Error(`tocsin export failed\n${run.stdout}${run.stderr}`);
    return readFile(join(output, 'nflog'));
  }

  /** Its `--storage.path`. */
  get dataDirectory(): string {
    return join(this.#directory, 'data');
  }
}
