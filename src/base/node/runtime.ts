import { readFileSync } from 'node:fs';

/** The runtime and platform, using Go's names: `linux`, `amd64`. */
export interface Runtime {
  /** `node26.10.0` */
  readonly version: string;
  readonly os: string;
  readonly arch: string;
}

/** Architectures that Node and Go name differently. */
const GO_ARCH: Readonly<Record<string, string>> = { x64: 'amd64', ia32: '386' };
const GO_OS: Readonly<Record<string, string>> = { win32: 'windows' };

export function nodeRuntime(): Runtime {
  return {
    version: `node${process.versions.node}`,
    os: GO_OS[process.platform] ?? process.platform,
    arch: GO_ARCH[process.arch] ?? process.arch,
  };
}

export function processEnvironment(): Readonly<Record<string, string | undefined>> {
  return process.env;
}

/** The memory limit of the container or control group. Undefined if there is none. */
export function memoryLimitBytes(): number | undefined {
  const bytes = process.constrainedMemory();
  // Depending on the system, no limit is reported as 0 or as 2^64.
  return bytes > 0 && bytes < Number.MAX_SAFE_INTEGER ? bytes : undefined;
}

/** The limit on open files, which Node raises to the hard limit at startup. Infinity if it is unknown. */
export function descriptorLimit(): number {
  try {
    const limits = readFileSync('/proc/self/limits', 'utf8');
    return Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Infinity);
  } catch {
    return Infinity;
  }
}

/** The options of Node.js itself, from `NODE_OPTIONS` and its command line. */
export function nodeOptions(): string {
  return [process.env['NODE_OPTIONS'] ?? '', ...process.execArgv].join(' ');
}

export function processId(): number {
  return process.pid;
}

/** The effective user ID; undefined on Windows. */
export function processUser(): number | undefined {
  return process.geteuid?.();
}
