import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The kernel's default, which Kubernetes and Docker keep. */
const CPU_PERIOD_US = 100_000;

/** The file that sets a limit, and its value, in each version of cgroups. */
type Limit = Readonly<Record<'v1' | 'v2', readonly [file: string, value: number]>>;

/**
 * A temporary cgroup below the benchmark's own, which limits a server as a container would. Creating one needs root, and
 * the controller in the parent cgroup; otherwise the factories return undefined.
 */
export class Cgroup {
  readonly #directory: string;

  private constructor(directory: string) {
    this.#directory = directory;
  }

  static withMemoryLimit(bytes: number): Cgroup | undefined {
    return Cgroup.#create('memory', {
      v1: ['memory.limit_in_bytes', bytes],
      v2: ['memory.max', bytes],
    });
  }

  static withCpuLimit(millicores: number): Cgroup | undefined {
    const quotaUs = (CPU_PERIOD_US * millicores) / 1000;
    return Cgroup.#create('cpu', { v1: ['cpu.cfs_quota_us', quotaUs], v2: ['cpu.max', quotaUs] });
  }

  static #create(controller: string, limit: Limit): Cgroup | undefined {
    const { parent, version } = ownCgroup(controller);
    const directory = join(parent, `tocsin-bench-${randomUUID()}`);
    try {
      mkdirSync(directory);
    } catch {
      return undefined;
    }
    const cgroup = new Cgroup(directory);
    const [file, value] = limit[version];
    try {
      writeFileSync(join(directory, file), String(value), { flag: 'r+' });
      return cgroup;
    } catch {
      cgroup.remove();
      return undefined;
    }
  }

  /** A command prefix that joins the cgroup and then execs its arguments. */
  get command(): readonly string[] {
    return ['sh', '-c', 'echo $$ > "$0" && exec "$@"', join(this.#directory, 'cgroup.procs')];
  }

  /** Call after the server has exited. */
  remove(): void {
    rmdirSync(this.#directory);
  }
}

function ownCgroup(controller: string): { readonly parent: string; readonly version: keyof Limit } {
  const cgroups = readFileSync('/proc/self/cgroup', 'utf8');
  // Version 1 can mount several controllers together, as in `cpu,cpuacct`.
  const v1 = new RegExp(`^\\d+:(?:\\w+,)*${controller}(?:,\\w+)*:(.*)$`, 'm').exec(cgroups)?.[1];
  if (v1 !== undefined) return { parent: join('/sys/fs/cgroup', controller, v1), version: 'v1' };
  const v2 = /^0::(.*)$/m.exec(cgroups)?.[1] ?? '';
  return { parent: join('/sys/fs/cgroup', v2), version: 'v2' };
}
