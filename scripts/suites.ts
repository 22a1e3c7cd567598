// The test suites. jest.config.js makes a project of each Jest suite, and scripts/test.ts runs them.

export interface JestSuite {
  /** Globs of the specs, relative to the repository. */
  readonly specs: readonly string[];
  readonly exclude?: readonly string[];
  /** Whether the specs start the server in dist/. */
  readonly needsBuild: boolean;
  /** Defaults to one per core. Specs that mostly wait on timers can share a core. */
  readonly workers?: number;
}

/** Specs next to the code that run the whole application, or that crash and corrupt the state store. */
const INTEGRATION_IN_SRC = [
  // The rules for firings guard against lost pages, so `npm test` covers how they are wired.
  'src/app/**/!(firings).spec.ts',
  // So do the main escalation scenarios.
  'src/on-call/scenarios/!(escalation-steps|follow-ups|incidents).spec.ts',
  'src/cli/commands/test.spec.ts',
  'src/explain/{explain,timeline/timeline}.spec.ts',
  'src/state/{corruption,disk-failures,open-state,replaced-store}.spec.ts',
];

const specsIn = (...directories: readonly string[]): string[] =>
  directories.map((directory) => `${directory}/**/*.spec.ts`);

export const JEST_SUITES: Readonly<Record<string, JestSuite>> = {
  unit: {
    specs: specsIn('src', 'scripts'),
    exclude: INTEGRATION_IN_SRC,
    needsBuild: false,
  },
  conformance: { specs: specsIn('test/conformance'), needsBuild: false },
  smoke: { specs: specsIn('test/smoke'), needsBuild: true },
  integration: {
    specs: [...INTEGRATION_IN_SRC, ...specsIn('test/acceptance', 'test/services')],
    needsBuild: true,
  },
  simulation: { specs: specsIn('test/simulation'), needsBuild: false },
  corpus: { specs: specsIn('test/corpus'), needsBuild: true },
  fuzz: { specs: specsIn('test/fuzz'), needsBuild: true },
  crash: { specs: specsIn('test/crash'), needsBuild: true },
  e2e: { specs: specsIn('test/e2e'), needsBuild: true, workers: 3 },
  postgres: { specs: specsIn('test/postgres'), needsBuild: true, workers: 3 },
  interop: { specs: specsIn('test/interop'), needsBuild: true, workers: 4 },
  web: { specs: specsIn('test/web'), needsBuild: true, workers: 2 },
  release: { specs: specsIn('test/release'), needsBuild: true },
  synapse: { specs: specsIn('test/synapse'), needsBuild: true },
};

/** What `npm test` runs without arguments. */
export const DEFAULT_SUITES: readonly string[] = ['unit', 'conformance', 'smoke'];

/** Long-running programs with their own options. CI runs them weekly. */
export const PROGRAM_SUITES: Readonly<Record<string, string>> = {
  network: 'test/network/run.ts',
  'load-balancer': 'test/network/load-balancer.ts',
  'real-network': 'test/network/real/run.ts',
  soak: 'test/soak/run.ts',
};
