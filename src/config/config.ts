import type { GivenInhibitRule } from '../muting/inhibition/schema.ts';
import type { ReceiverConfig } from '../receivers/schema.ts';
import type { GivenRoute } from '../routing/tree/schema.ts';
import type { NamedTimeInterval, TimeInterval } from '../muting/time-intervals/schema.ts';
import type { EventRecorderConfig } from '../history/event-recorder/schema.ts';
import type { Origin } from './extension-files/origins.ts';
import type * as sections from './extensions.ts';
import type { GlobalConfig } from './global.ts';
import type { ConfigWarning } from './problem.ts';
import type { TracingConfig } from '../telemetry/tracing/schema.ts';

/** A validated configuration, with defaults and inheritance applied and paths resolved. */
export interface Config {
  readonly global: GlobalConfig;
  readonly route: GivenRoute;
  /** Includes the integrations from the extensions file. Those of people and escalation steps follow the main file's. */
  readonly receivers: readonly ReceiverConfig[];
  readonly inhibitRules: readonly GivenInhibitRule[];
  /** Keyed by name. Includes the deprecated top-level `mute_time_intervals`. */
  readonly timeIntervals: ReadonlyMap<string, readonly TimeInterval[]>;
  /** Globs of template files. */
  readonly templates: readonly string[];
  readonly tracing: TracingConfig | undefined;
  readonly eventRecorder: EventRecorderConfig | undefined;
  /** Undefined without an extensions file. */
  readonly extensions: ConfigExtensions | undefined;
  /** Set once the teams' files are merged. */
  readonly teams?: MergedTeams;
  /** The intervals under their original keys, for printing the configuration. */
  readonly given: {
    readonly muteTimeIntervals: readonly NamedTimeInterval[];
    readonly timeIntervals: readonly NamedTimeInterval[];
  };
  /** The configuration as `/api/v2/status` shows it: in Alertmanager's format, with secrets redacted. */
  readonly marshalled: string;
}

interface MergedTeams {
  /** The source file of each section of the merged main file. */
  readonly origin: Origin;
  /** The configuration without the teams' files. */
  readonly shared: Config;
}

/** The resolved value of each section in `extensions.ts`. */
export type SectionValues = {
  readonly [Name in keyof typeof sections]: ReturnType<(typeof sections)[Name]['resolve']>;
};

/** The contents of the extensions file. */
export interface ConfigExtensions extends SectionValues {
  /** The path of the file or directory. */
  readonly file: string;
  readonly origin: Origin;
  /** References to receivers and time intervals that the main file lacks. Empty unless `skipUndefinedReferences` is set. */
  readonly skippedReferences: readonly ConfigWarning[];
}
