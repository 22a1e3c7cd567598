import type { Clock } from '../../base/clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import type { WatchedClock } from '../../base/time/watched-clock.ts';
import { UTC } from '../../go/zones/location.ts';
import { completeConfig, type LoadedConfig } from '../../config/config-source.ts';
import { loadConfig } from '../../config/load.ts';
import { DEFAULT_TEMPLATES } from '../../receivers/kinds.ts';
import type { StateStore } from '../../state/state-store.ts';
import type { Storage } from '../../state/storage.ts';
import { MemoryDisk, MemoryStore } from '../../state/testing/memory-store.ts';
import { TemplateLibrary } from '../../templates/template-library.ts';
import type { Application } from '../lifecycle.ts';
import { createVirtualApp, EXTERNAL_URL, type VirtualAppOptions } from '../virtual/virtual-app.ts';

/** A virtual application with a disk in memory and debug logging enabled. */
export function createTestApp(options: VirtualAppOptions): Promise<Application> {
  const { logger = new MemoryLogger(), storage = emptyStorage(options.clock) } = options;
  return createVirtualApp({ ...options, logger, storage });
}

/** `extensions` is empty if there is no extensions file. */
export function configOf(clock: Clock, main: string, extensions = ''): LoadedConfig {
  const { config } = loadConfig({
    text: main,
    file: 'alertmanager.yml',
    mode: 'fallback',
    ...(extensions !== '' && { extensions: { text: extensions, file: 'extensions.yml' } }),
  });
  const library = new TemplateLibrary(DEFAULT_TEMPLATES, [], {
    clock,
    localZone: () => UTC,
    externalUrl: EXTERNAL_URL,
  });
  return completeConfig({
    config,
    warnings: [],
    texts: { main },
    library,
    linkKeys: [],
  });
}

/** One process's view of a disk that may outlive it. */
export function storageOf(disk: MemoryDisk, store: StateStore): Storage {
  const { files } = disk;
  return {
    store,
    opening: disk.open(),
    directory: undefined,
    file: (name) => ({
      read: () => files.get(name),
      write: (text) => Promise.resolve(void files.set(name, text)),
    }),
  };
}

function emptyStorage(clock: WatchedClock): Storage {
  const disk = new MemoryDisk();
  return storageOf(disk, new MemoryStore({ disk, clock, commitMs: () => 0 }));
}
