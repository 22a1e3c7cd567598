import { spawn } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findOnPath } from '../support/servers.ts';
import type { AmtoolStep } from './amtool-steps.ts';

/** The installed amtool (Debian: prometheus-alertmanager), if any. */
export function amtoolProgram(): string | undefined {
  return findOnPath(['amtool']);
}

/** The result of an invocation, with IDs, times and versions replaced by placeholders. */
export interface AmtoolOutcome {
  readonly code: number | null;
  /** In lines, so that a failure shows which differ. */
  readonly out: readonly string[];
  readonly err: readonly string[];
}

interface RawOutcome {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

const LIMIT_MS = 20_000;
const UNIT_MS = { s: 1_000, m: 60_000, h: 3_600_000 };
const ID = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g;
const TIME = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z| UTC)/g;
/** Times beyond this distance were set explicitly by a step. */
const NEAR_MS = 7 * 24 * UNIT_MS.h;
/** amtool rounds times down, so they can precede the start of the run. */
const ROUNDING_MS = 5_000;
/** The steps' durations are multiples of this, and a run is shorter. */
const GRID_MS = 10 * UNIT_MS.m;

/** Runs amtool steps against a server, in a temporary directory. */
export class AmtoolSession {
  readonly #command: string;
  readonly #url: string;
  readonly #directory: string;
  readonly #beginMs = Date.now();
  /** Ids by the names that the steps give them. */
  readonly #kept = new Map<string, string>();
  /** The placeholder of each ID, in order of appearance. */
  readonly #names = new Map<string, string>();

  private constructor(command: string, url: string, directory: string) {
    this.#command = command;
    this.#url = url;
    this.#directory = directory;
  }

  static async open(
    command: string,
    url: string,
    files: Readonly<Record<string, string>>,
  ): Promise<AmtoolSession> {
    const directory = await mkdtemp(join(tmpdir(), 'tocsin-amtool-'));
    for (const [name, text] of Object.entries(files)) await writeFile(join(directory, name), text);
    return new AmtoolSession(command, url, directory);
  }

  async close(): Promise<void> {
    await rm(this.#directory, { recursive: true, force: true });
  }

  async take({ args, keep, into, from }: AmtoolStep): Promise<AmtoolOutcome> {
    const input = from === undefined ? '' : await readFile(join(this.#directory, from), 'utf8');
    const filled = args.map((arg) => this.#fill(arg));
    const checks = args.includes('--version-check') ? [] : ['--no-version-check'];
    const raw = await this.#run([`--alertmanager.url=${this.#url}`, ...checks, ...filled], input);
    if (into !== undefined) await writeFile(join(this.#directory, into), raw.out);
    if (keep !== undefined) this.#keep(keep, raw);
    return { code: raw.code, out: this.#named(raw.out), err: this.#named(raw.err) };
  }

  #run(args: readonly string[], input: string): Promise<RawOutcome> {
    return new Promise((resolve, reject) => {
      const child = spawn(this.#command, [...args], {
        cwd: this.#directory,
        // A separate HOME keeps amtool from reading the developer's configuration file.
        env: { PATH: process.env['PATH'], HOME: this.#directory, USER: 'tester', TZ: 'UTC' },
        timeout: LIMIT_MS,
        killSignal: 'SIGKILL',
      });
      let out = '';
      let err = '';
      child.stdout.setEncoding('utf8').on('data', (text: string) => (out += text));
      child.stderr.setEncoding('utf8').on('data', (text: string) => (err += text));
      child.once('error', reject);
      child.once('close', (code) => resolve({ code, out, err }));
      // amtool may exit without reading its input.
      child.stdin.on('error', () => undefined);
      child.stdin.end(input);
    });
  }

  #keep(name: string, { out, err }: RawOutcome): void {
    const [id] = out.match(ID) ?? [];
    if (id === undefined) throw new Error(`no id for ${name} in ${out}${err}`);
    this.#kept.set(name, id);
    if (!this.#names.has(id)) this.#names.set(id, `<id:${name}>`);
  }

  #fill(text: string): string {
    return text
      .replace(/<id:(\w+)>/g, (_, name: string) => {
        const id = this.#kept.get(name);
        if (id === undefined) throw new Error(`nothing was kept as ${name}`);
        return id;
      })
      .replace(/<([+-])(\d+)([smh])>/g, (_, sign: string, count: string, unit: string) => {
        const distance = Number(count) * UNIT_MS[unit as keyof typeof UNIT_MS];
        return new Date(this.#beginMs + (sign === '+' ? distance : -distance)).toISOString();
      });
  }

  #named(text: string): readonly string[] {
    return (
      text
        .replaceAll(this.#url, '<url>')
        .replaceAll(new URL(this.#url).host, '<host>')
        .replaceAll(this.#directory, '<folder>')
        .replace(ID, (id) => this.#nameOf(id))
        .replace(TIME, (time) => this.#nameOfTime(time))
        .replace(/"versionInfo":\{[^}]*\}/, '"versionInfo":{…}')
        .replace(/^(branch|buildDate|buildUser|goVersion|revision|version)(\s+).*$/gm, '$1 …')
        .replace(/(alertmanager version \().*?\)/, '$1…)')
        // An update with --quiet prints a memory address instead of an ID.
        .replace(/\b0xc0[0-9a-f]+/g, '0xc0…')
        .split('\n')
    );
  }

  #nameOf(id: string): string {
    if (/^1{8}-/.test(id)) return id;
    const name = this.#names.get(id) ?? `<id:${this.#names.size}>`;
    this.#names.set(id, name);
    return name;
  }

  #nameOfTime(time: string): string {
    const ms = Date.parse(time.replace(' UTC', 'Z').replace(' ', 'T'));
    if (Math.abs(ms - this.#beginMs) > NEAR_MS) return time;
    const originMs = this.#beginMs - ROUNDING_MS;
    const offsetMs = ms - originMs;
    const durationMs = Math.floor(offsetMs / GRID_MS) * GRID_MS;
    // A duration can count from any moment of the run so far, which takes minutes on a busy host.
    const isFromRun = offsetMs - durationMs <= Date.now() + ROUNDING_MS - originMs;
    return `<now+${Math.floor((isFromRun ? durationMs : offsetMs) / UNIT_MS.m)}m>`;
  }
}
