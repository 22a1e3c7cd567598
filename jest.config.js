import { JEST_SUITES } from './scripts/suites.ts';
import { SWC_OPTIONS } from './scripts/swc.ts';

const project = ([displayName, { specs, exclude = [] }]) => ({
  displayName,
  testMatch: [...specs.map((glob) => `<rootDir>/${glob}`), ...exclude.map((glob) => `!**/${glob}`)],
  roots: ['<rootDir>/src', '<rootDir>/scripts', '<rootDir>/test'],
  testEnvironment: '<rootDir>/test/support/jest-environment.ts',
  testRunner: '<rootDir>/test/support/jest-test-runner.ts',
  extensionsToTreatAsEsm: ['.ts'],
  transform: { '^.+\\.ts$': ['@swc/jest', SWC_OPTIONS] },
  // Node.js loads the environment and the test runner; Jest would compile them to CommonJS.
  transformIgnorePatterns: ['/node_modules/', '<rootDir>/test/support/jest-'],
});

/** @type {import('jest').Config} */
export default {
  // Only for tests that hang: under load, a test of half a second can take ten.
  testTimeout: 30_000,
  // Each `it.concurrent` test starts a server.
  maxConcurrency: 3,
  // Jest never frees ES modules, so a worker would run out of memory after about 200 specs.
  workerIdleMemoryLimit: '1GB',
  projects: Object.entries(JEST_SUITES).map(project),
};
