import { Injectable } from '@nestjs/common';
import { Clock } from '../base/clock.ts';
import { orAborted, withTimeout } from '../base/timeout.ts';
import { hashOf } from './config-hashes.ts';
import { ConfigSource } from './config-source.ts';
import { ConfigReloader } from './reloader.ts';

const READ_TIMEOUT_MS = 1000;
const FILES = ['main', 'extensions'] as const;

type Files = readonly (typeof FILES)[number][];

/** Finds the configuration files that differ on disk from the running configuration. */
@Injectable()
export class ChangedFiles {
  /** Shared by concurrent requests, because each hung read occupies a thread of Node's pool. */
  #pending: Promise<Files> | undefined;

  constructor(
    private readonly source: ConfigSource,
    private readonly reloader: ConfigReloader,
    private readonly clock: Clock,
  ) {}

  /** Omits the files that cannot be read in time. */
  find(): Promise<Files> {
    const never = new AbortController().signal;
    this.#pending ??= withTimeout(this.clock, READ_TIMEOUT_MS, 'read timeout', never, (signal) =>
      orAborted(
        this.#compare().finally(() => (this.#pending = undefined)),
        signal,
      ),
    ).catch(() => []);
    return this.#pending;
  }

  async #compare(): Promise<Files> {
    const texts = await this.source.readTexts?.(this.reloader.teams);
    return FILES.filter((file) => {
      const text = texts?.[file];
      return text !== undefined && hashOf(text) !== this.reloader.hashes?.[file];
    });
  }
}
