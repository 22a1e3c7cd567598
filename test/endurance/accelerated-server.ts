import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { httpRequest } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { ChildProgram, untilReady } from '../support/process.ts';

const CLOCK = join(import.meta.dirname, '../support/accelerated-clock.js');
/** Real time, on a busy host. */
const TIMEOUT_MS = 120_000;

export interface AcceleratedServerOptions {
  /** The `dist` directory of any release. */
  readonly dist: string;
  /** Gets the configuration files. */
  readonly directory: string;
  readonly heapMib: number;
  readonly flags: readonly string[];
}

export interface Configuration {
  readonly main: {
    readonly route: { readonly routes?: readonly object[]; readonly [key: string]: unknown };
    readonly [key: string]: unknown;
  };
  readonly extensions: object;
}

/** A built server whose time can be advanced; see accelerated-clock.js. */
export class AcceleratedServer {
  readonly url: string;
  readonly #options: AcceleratedServerOptions;
  readonly #clockUrl: string;
  #program: ChildProgram;
  #skippedMs = 0;

  private constructor(options: AcceleratedServerOptions, port: number, clockPort: number) {
    this.url = `http://127.0.0.1:${port}`;
    this.#clockUrl = `http://127.0.0.1:${clockPort}`;
    this.#options = options;
    this.#program = this.#launch();
  }

  static async start(
    options: AcceleratedServerOptions,
    configuration: Configuration,
  ): Promise<AcceleratedServer> {
    writeFileSync(join(options.directory, 'link.key'), 'k'.repeat(64));
    writeConfiguration(options.directory, configuration);
    const server = new AcceleratedServer(options, await freePort(), await freePort());
    await untilReady(server.program, `${server.url}/-/ready`, TIMEOUT_MS);
    return server;
  }

  get program(): ChildProgram {
    return this.#program;
  }

  /** The process's resident memory without its mapped files, which a container can reclaim. Needs Linux. */
  get residentBytes(): number {
    const status = readFileSync(`/proc/${this.#program.pid}/status`, 'utf8');
    return 1024 * Number(/^RssAnon:\s+(\d+) kB/m.exec(status)?.[1]);
  }

  /** How far the server's clock is ahead. */
  get skippedMs(): number {
    return this.#skippedMs;
  }

  /** The server's time, plus `ms`. */
  time(ms = 0): string {
    return new Date(Date.now() + this.#skippedMs + ms).toISOString();
  }

  /** Each timer that becomes due runs once, at the end of the jump. */
  async advance(ms: number): Promise<void> {
    this.#skippedMs = Number((await this.#send(`${this.#clockUrl}/advance?ms=${ms}`)).text);
  }

  async liveHeapBytes(): Promise<number> {
    return Number((await this.#send(`${this.#clockUrl}/heap`)).text);
  }

  /** Lets the cluster settle after a start. */
  async settle(): Promise<void> {
    for (let i = 0; i < 10; i++) await this.advance(5000);
  }

  /** The new process has the same addresses, files and time. */
  async restart(): Promise<void> {
    await this.#program.stop(TIMEOUT_MS);
    this.#program = this.#launch();
    await untilReady(this.#program, `${this.url}/-/ready`, TIMEOUT_MS);
  }

  async reload(configuration: Configuration): Promise<void> {
    writeConfiguration(this.#options.directory, configuration);
    const { status, text } = await this.post('/-/reload', {});
    if (status !== 200) throw new Error(`reload failed: ${text}`);
  }

  /** Throws unless the status is 200. */
  async get(path: string): Promise<string> {
    const { status, text } = await this.#send(this.url + path);
    if (status !== 200) throw new Error(`GET ${path}: ${status} ${text}`);
    return text;
  }

  post(path: string, body: object): Promise<{ status: number; text: string }> {
    return this.#send(this.url + path, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
  }

  #launch(): ChildProgram {
    const { dist, directory, heapMib, flags } = this.#options;
    return new ChildProgram({
      name: 'tocsin',
      command: process.execPath,
      args: [
        ...[`--max-old-space-size=${heapMib}`, '--expose-gc', `--import=${CLOCK}`],
        join(dist, 'main.js'),
        ...['--config.file=main.yml', '--config.extensions=extensions.yml'],
        ...[`--web.listen-address=${new URL(this.url).host}`, `--web.external-url=${this.url}`],
        ...flags,
      ],
      cwd: directory,
      env: {
        TOCSIN_CLOCK_PORT: new URL(this.#clockUrl).port,
        TOCSIN_CLOCK_SKIPPED_MS: String(this.#skippedMs),
      },
    });
  }

  async #send(url: string, request = {}): Promise<{ status: number; text: string }> {
    try {
      return await httpRequest(url, { ...request, timeoutMs: TIMEOUT_MS });
    } catch (cause) {
      throw new Error(`no response from ${url}\n${this.program.output.slice(-3000)}`, { cause });
    }
  }
}

function writeConfiguration(directory: string, { main, extensions }: Configuration): void {
  writeFileSync(join(directory, 'main.yml'), JSON.stringify(main));
  writeFileSync(join(directory, 'extensions.yml'), JSON.stringify(extensions));
}
