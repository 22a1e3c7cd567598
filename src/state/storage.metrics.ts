import { Counter, Gauge, Histogram, type Registry } from '@prometheus-io/client';
import type { DataDirectory } from './data-directory.ts';

export class StorageMetrics {
  readonly #errors: Counter;
  readonly #size: Gauge;
  readonly #commits: Histogram;
  #directory: Pick<DataDirectory, 'isInUse' | 'isDenied'> | undefined;

  constructor(registry: Registry) {
    const registers = [registry];
    this.#errors = new Counter({
      name: 'tocsin_storage_write_errors_total',
      help: 'Number of commits to the state store that failed.',
      registers,
    });
    this.#size = new Gauge({
      name: 'tocsin_storage_size_bytes',
      help: 'Size of the state store, in bytes.',
      registers,
    });
    this.#commits = new Histogram({
      name: 'tocsin_storage_commit_duration_seconds',
      help: 'Duration of state store commits, including the sync to disk.',
      buckets: [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5],
      registers,
    });
    const unavailable: Gauge<'reason'> = new Gauge({
      name: 'tocsin_storage_directory_unavailable',
      help: 'Whether the data directory cannot be locked, by reason: in_use by another process, or access_denied.',
      labelNames: ['reason'],
      registers,
      collect: () => {
        unavailable.set({ reason: 'in_use' }, Number(this.#directory?.isInUse === true));
        unavailable.set({ reason: 'access_denied' }, Number(this.#directory?.isDenied === true));
      },
    });
  }

  watchDirectory(directory: Pick<DataDirectory, 'isInUse' | 'isDenied'>): void {
    this.#directory = directory;
  }

  committed(seconds: number, bytes: number): void {
    this.#commits.observe(seconds);
    this.#size.set(bytes);
  }

  failed(): void {
    this.#errors.inc();
  }
}
