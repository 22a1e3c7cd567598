import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { stringify } from 'yaml';
import { childrenCpuSeconds, threadsCpuSeconds } from '../bench/proc.ts';
import { httpRequest } from '../support/http.ts';
import { ChildProgram } from '../support/process.ts';
import { type Server, type ServerProgram, startServer } from '../support/servers.ts';
import { type Company, LINK_KEY_FILE } from './company.ts';

export const EXT = '/api/ext/v1';
const TIMEOUT_MS = 120_000;
const BATCH_SIZE = 250;
/** The server is at rest when it uses less than a tenth of a core in such a period. The probe takes a few percent. */
const REST_MS = 200;

export interface Cost {
  /** Of all threads of the server, and of the command. */
  readonly cpuMs: number;
  /** The longest turn of the server's event loop. 0 if it was under 20 ms. */
  readonly stallMs: number;
}

/** A server with a company's data, and the directory in which commands run. */
export class Installation implements AsyncDisposable {
  readonly #program: ServerProgram;
  readonly #server: Server;
  readonly #directory: string;

  private constructor(program: ServerProgram, server: Server, directory: string) {
    this.#program = program;
    this.#server = server;
    this.#directory = directory;
  }

  static async start(program: ServerProgram, company: Company): Promise<Installation> {
    const directory = await mkdtemp(join(tmpdir(), 'tocsin-scale-'));
    const yaml = (value: object): string => stringify(value, { aliasDuplicateObjects: false });
    const config = yaml(company.config);
    const files = {
      'alertmanager.yml': config,
      'extensions.yml': yaml(company.extensions),
      'week.jsonl': company.recording,
      [LINK_KEY_FILE]: 'a key for tests only, of more than 32 characters',
    };
    for (const [name, text] of Object.entries(files)) await writeFile(join(directory, name), text);
    const server = await startServer({
      program,
      config,
      flags: [`--config.extensions=${join(directory, 'extensions.yml')}`],
      storage: join(directory, 'data'),
      env: {
        NODE_OPTIONS: `--import=${import.meta.resolve('./stall-probe.js')}`,
        TOCSIN_STALL_FILE: join(directory, 'stalls'),
      },
      readyMs: TIMEOUT_MS,
    });
    return new Installation(program, server, directory);
  }

  get url(): string {
    return this.#server.url;
  }

  get cpuMs(): number {
    return threadsCpuSeconds(this.#server.program.pid) * 1000;
  }

  /** Returns the name of the file. */
  async write(name: string, value: unknown): Promise<string> {
    await writeFile(join(this.#directory, name), JSON.stringify(value));
    return name;
  }

  /** Returns the parsed body, if it is JSON. Any status but a success throws. */
  async request<T>(method: string, path: string, body?: unknown): Promise<T> {
    const { status, headers, text } = await httpRequest(this.#server.url + path, {
      method,
      timeoutMs: TIMEOUT_MS,
      ...(body !== undefined && {
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(body),
      }),
    });
    if (status >= 300) throw new Error(`${method} ${path}: ${status} ${text.slice(0, 200)}`);
    return (headers['content-type']?.includes('json') && text ? JSON.parse(text) : text) as T;
  }

  async postAlerts(alerts: readonly object[]): Promise<void> {
    for (let at = 0; at < alerts.length; at += BATCH_SIZE)
      await this.request('POST', '/api/v2/alerts', alerts.slice(at, at + BATCH_SIZE));
  }

  /** Any exit code but 0 throws. */
  async run(args: readonly string[]): Promise<void> {
    const command = new ChildProgram({
      ...this.#program,
      args: [...this.#program.args, ...args],
      cwd: this.#directory,
      env: { TOCSIN_URL: this.#server.url },
    });
    const { code } = await command.exited;
    if (code !== 0) throw new Error(`exit code ${code}: ${command.output.trim().slice(-200)}`);
  }

  /** Includes the work that the server does after its response. */
  async measure(operation: () => Promise<unknown>): Promise<Cost> {
    const stalls = join(this.#directory, 'stalls');
    const usedMs = (): number => this.cpuMs + childrenCpuSeconds() * 1000;
    await this.rest();
    await writeFile(stalls, '');
    const beforeMs = usedMs();
    await operation();
    const cpuMs = usedMs() - beforeMs + (await this.rest());
    return {
      cpuMs,
      stallMs: Math.max(...(await readFile(stalls, 'utf8')).split('\n').map(Number)),
    };
  }

  /** Waits until the server is at rest, and returns the CPU time that it has used until then. */
  async rest(): Promise<number> {
    const startMs = this.cpuMs;
    for (const endMs = Date.now() + TIMEOUT_MS; Date.now() < endMs;) {
      const beforeMs = this.cpuMs;
      await wait(REST_MS);
      if (this.cpuMs - beforeMs < REST_MS / 10) return beforeMs - startMs;
    }
    throw new Error('the server does not come to rest');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#server.stop(TIMEOUT_MS);
    await rm(this.#directory, { recursive: true, force: true });
  }
}
