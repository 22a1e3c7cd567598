import { Injectable } from '@nestjs/common';
import { AlertSharing } from '../alerts/sharing/alert-sharing.ts';
import { Clock, settlesWithin } from '../base/clock.ts';
import { MINUTE_MS } from '../base/duration.ts';
import { rereadTextFile } from '../base/node/text-file.ts';
import type { Commit, Reloadable } from '../base/reloadable.ts';
import { Scheduler } from '../base/scheduler.ts';
import { TimeSlices } from '../base/time-slices.ts';
import { destinationFiles, destinationsDigest, settingsDigest } from './destinations-digest.ts';
import type { RoutingConfig } from './generation-builder.ts';

/** Secret files are rotated without a reload. */
const READ_INTERVAL_MS = MINUTE_MS;
/** A hung file system must not block startup or a reload. */
const READ_TIMEOUT_MS = 5000;

type SiteConfig = RoutingConfig & {
  readonly config: { readonly teams?: { readonly shared: RoutingConfig['config'] } };
};

interface Destinations {
  readonly digest: string;
  readonly settings: string;
  /** The last content that could be read, by path. */
  readonly files: Map<string, string>;
  isReading: boolean;
}

/** Tells alert sharing where this replica sends alerts, so that it can recognize the peers of other sites. */
@Injectable()
export class DestinationMonitor implements Reloadable<SiteConfig> {
  #current: Destinations | undefined;

  constructor(
    private readonly sharing: AlertSharing,
    private readonly slices: TimeSlices,
    private readonly clock: Clock,
    scheduler: Scheduler,
  ) {
    if (!sharing.comparesDestinations) return;
    scheduler.every('destination files', READ_INTERVAL_MS, async () => {
      const current = this.#current;
      if (current === undefined || current.files.size === 0 || current.isReading) return;
      await readFiles(current);
      if (current === this.#current) this.#apply(current);
    });
  }

  async prepare(loaded: SiteConfig): Promise<Commit> {
    if (!this.sharing.comparesDestinations) return () => undefined;
    // While a team's file is invalid, replicas run different versions of it, and must remain one site.
    const config = loaded.config.teams?.shared ?? loaded.config;
    const files = new Map(destinationFiles(config).map((path) => [path, '']));
    const digest = await this.slices.run(destinationsDigest(config));
    const settings = await this.slices.run(settingsDigest(config));
    const next = { digest, settings, files, isReading: false };
    await settlesWithin(this.clock, READ_TIMEOUT_MS, readFiles(next));
    return () => this.#apply(next);
  }

  #apply(destinations: Destinations): void {
    this.#current = destinations;
    const withFiles = (digest: string): string => JSON.stringify([digest, ...destinations.files]);
    this.sharing.setDestinations(withFiles(destinations.digest), withFiles(destinations.settings));
  }
}

/** One at a time, because each hung read occupies a thread of Node's pool. Never rejects. */
async function readFiles(destinations: Destinations): Promise<void> {
  destinations.isReading = true;
  for (const path of destinations.files.keys()) {
    const text = await rereadTextFile(path);
    if (text !== undefined) destinations.files.set(path, text.trim());
  }
  destinations.isReading = false;
}
