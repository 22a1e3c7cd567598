import { type DynamicModule, Module } from '@nestjs/common';
import { ScheduleModule, SchedulerRegistry } from '@nestjs/schedule';
import { Registry } from '@prometheus-io/client';
import { BasicUsers, NO_BASIC_USERS } from '../access/basic-users.ts';
import { Clock } from '../base/clock.ts';
import { Flags } from '../base/flags/flags.ts';
import { Heap } from '../base/memory/heap.ts';
import { Logger } from '../base/logger.ts';
import { StandardOutput } from '../base/node/standard-output.ts';
import { provide, provideValue } from '../base/provide.ts';
import { Random } from '../base/random.ts';
import { Scheduler } from '../base/scheduler.ts';
import { TimeSlices } from '../base/time-slices.ts';
import { WatchedClock } from '../base/time/watched-clock.ts';
import type { ClusterConnection } from '../cluster/cluster-connection.ts';
import { ConfigSource } from '../config/config-source.ts';
import { HistoryStore } from '../history/history-store.ts';
import { AlertHasher } from '../labels/alert-hash.ts';
import { NotifierAdapter } from '../receivers/notifier-adapter.ts';
import { Storage } from '../state/storage.ts';
import { NestScheduler } from './nest-scheduler.ts';

/** The world outside the program. Server, tests and simulation differ in these and in nothing else. */
export interface Adapters {
  readonly flags: Flags;
  readonly clock: WatchedClock;
  readonly slices: TimeSlices;
  /** Defaults to `@nestjs/schedule`, which runs on real time. */
  readonly scheduler?: Scheduler;
  readonly random: Random;
  readonly heap: Heap;
  readonly logger: Logger;
  readonly output: StandardOutput;
  readonly registry: Registry;
  /** WebAssembly, which loads on real time. */
  readonly hasher: AlertHasher;
  readonly config: ConfigSource;
  /** Defaults to none. */
  readonly basicUsers?: BasicUsers;
  readonly storage: Storage;
  readonly history: HistoryStore;
  readonly cluster: ClusterConnection;
  readonly notifiers: NotifierAdapter;
}

/** Provides the adapters globally. `ClusterModule` provides the cluster connection. */
@Module({})
export class AdaptersModule {
  static forRoot(adapters: Adapters): DynamicModule {
    const { scheduler, logger } = adapters;
    const providers = [
      provideValue(Flags, adapters.flags),
      provideValue(Clock, adapters.clock),
      provideValue(WatchedClock, adapters.clock),
      provideValue(TimeSlices, adapters.slices),
      provideValue(Random, adapters.random),
      provideValue(Heap, adapters.heap),
      provideValue(Logger, logger),
      provideValue(StandardOutput, adapters.output),
      provideValue(Registry, adapters.registry),
      provideValue(AlertHasher, adapters.hasher),
      provideValue(ConfigSource, adapters.config),
      provideValue(BasicUsers, adapters.basicUsers ?? NO_BASIC_USERS),
      provideValue(Storage, adapters.storage),
      provideValue(HistoryStore, adapters.history),
      provideValue(NotifierAdapter, adapters.notifiers),
      scheduler === undefined
        ? provide(Scheduler, [SchedulerRegistry], (registry) => new NestScheduler(registry, logger))
        : provideValue(Scheduler, scheduler),
    ];
    return {
      module: AdaptersModule,
      global: true,
      imports: scheduler === undefined ? [ScheduleModule.forRoot()] : [],
      providers,
      exports: providers.map((provider) => provider.provide),
    };
  }
}
