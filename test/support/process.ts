import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as wait } from 'node:timers/promises';
import { httpRequest } from './http.ts';

export interface ProcessSpec {
  /** The name used in error messages. */
  readonly name: string;
  readonly command: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
}

export interface ProcessExit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** Time allowed after SIGTERM, before the process is killed and the stop fails. Tocsin may take 30 seconds on an idle host. */
const STOP_LIMIT_MS = 60_000;
/** Enough of the output to explain a failure. */
const OUTPUT_LIMIT = 200_000;

/** A child process, which is always terminated by its PID. */
export class ChildProgram {
  readonly name: string;
  readonly pid: number;
  readonly exited: Promise<ProcessExit>;
  readonly #child: ChildProcess;
  readonly #killWithUs: () => void;
  #output = '';

  constructor(spec: ProcessSpec) {
    this.name = spec.name;
    this.#child = spawn(spec.command, [...spec.args], {
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, AWS_EC2_METADATA_DISABLED: 'true', ...spec.env },
      ...(spec.cwd === undefined ? {} : { cwd: spec.cwd }),
    });
    this.pid = this.#child.pid ?? -1;
    const keep = (chunk: Buffer): void => {
      this.#output = (this.#output + chunk.toString('utf8')).slice(-OUTPUT_LIMIT);
    };
    this.#child.stdout?.on('data', keep);
    this.#child.stderr?.on('data', keep);
    this.#killWithUs = () => this.#child.kill('SIGKILL');
    process.once('exit', this.#killWithUs);
    this.exited = new Promise((resolve) => {
      this.#child.once('error', (error) => {
        this.#output += error.message;
        resolve({ code: -1, signal: null });
      });
      this.#child.once('close', (code, signal) => resolve({ code, signal }));
    });
    void this.exited.then(() => process.removeListener('exit', this.#killWithUs));
  }

  /** The last 200,000 characters of standard output and standard error. */
  get output(): string {
    return this.#output;
  }

  /** For a log that outgrows `output`. */
  onLine(listener: (line: string) => void): void {
    for (const stream of [this.#child.stdout, this.#child.stderr])
      if (stream !== null) createInterface(stream).on('line', listener);
  }

  get running(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null && this.pid > 0;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Sends SIGTERM and waits for the exit. On timeout, kills the process and throws. */
  async stop(limitMs = STOP_LIMIT_MS): Promise<ProcessExit> {
    if (this.running) this.signal('SIGTERM');
    const limit = new AbortController();
    const late = wait(limitMs, 'late' as const, { signal: limit.signal, ref: false });
    const end = await Promise.race([this.exited, late.catch(() => 'late' as const)]);
    limit.abort();
    if (end !== 'late') return end;
    this.signal('SIGKILL');
    await this.exited;
    throw new Error(`${this.name} did not end within ${limitMs} ms of SIGTERM\n${this.#output}`);
  }
}

/** Waits until `url` returns 200. If the process exits first, throws an error that includes its output. */
export async function untilReady(
  program: ChildProgram,
  url: string,
  limitMs = 90_000,
): Promise<void> {
  const deadline = Date.now() + limitMs;
  while (Date.now() < deadline) {
    if (!program.running) {
      const { code, signal } = await program.exited;
      throw new Error(`${program.name} ended early (${code ?? signal})\n${program.output}`);
    }
    const status = await httpRequest(url, { timeoutMs: 2_000 }).then(
      (response) => response.status,
      () => 0,
    );
    if (status === 200) return;
    await wait(20);
  }
  await program.stop();
  throw new Error(`${program.name} was not ready within ${limitMs} ms\n${program.output}`);
}
