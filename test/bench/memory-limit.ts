import { mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** A temporary memory cgroup below the benchmark's own, which limits a server as a container would. */
export class MemoryLimit {
  readonly #directory: string;

  private constructor(directory: string) {
    this.#directory = directory;
  }

  /** Undefined if the machine does not allow it: this needs root, and the memory controller in the parent cgroup. */
  static create(bytes: number): MemoryLimit | undefined {
    const { parent, limitFile } = ownCgroup();
    const directory = join(parent, `tocsin-bench-${process.pid}`);
    try {
      mkdirSync(directory);
    } catch {
      return undefined;
    }
    const limit = new MemoryLimit(directory);
    try {
      writeFileSync(join(directory, limitFile), String(bytes), { flag: 'r+' });
      return limit;
    } catch {
      limit.remove();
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

function ownCgroup(): { readonly parent: string; readonly limitFile: string } {
  const cgroups = readFileSync('/proc/self/cgroup', 'utf8');
  const v1 = /^\d+:memory:(.*)$/m.exec(cgroups)?.[1];
  if (v1 !== undefined)
    return { parent: join('/sys/fs/cgroup/memory', v1), limitFile: 'memory.limit_in_bytes' };
  const v2 = /^0::(.*)$/m.exec(cgroups)?.[1] ?? '';
  return { parent: join('/sys/fs/cgroup', v2), limitFile: 'memory.max' };
}
