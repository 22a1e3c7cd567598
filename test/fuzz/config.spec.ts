import { expect, it, jest } from '@jest/globals';
import { fc } from '../../src/base/testing/properties.ts';
import { loadConfig } from '../../src/config/load.ts';
import type { LoadedConfig } from '../../src/config/load.ts';
import { ConfigError } from '../../src/config/problem.ts';
import { configText } from './configs.ts';
import { fuzzPlan } from './plan.ts';
import { threadCpuMs } from './cpu-time.ts';

const { seed, yaml } = fuzzPlan(process.env);
/** Time limit per file: 100 times the slowest observed. */
const LIMIT_MS = 2_000;

jest.setTimeout(300_000);

/** The configuration, or undefined if it is properly rejected with a ConfigError that has locations. */
function load(text: string, mode: 'fallback' | 'classic' | 'utf8'): LoadedConfig | undefined {
  const start = threadCpuMs();
  try {
    return loadConfig({ text, file: '/x/fuzz.yml', mode });
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    expect(error.problems.length).toBeGreaterThan(0);
    for (const { line, column, message } of error.problems) {
      expect(line).toBeGreaterThanOrEqual(1);
      expect(column).toBeGreaterThanOrEqual(1);
      expect(message).not.toBe('');
    }
    return undefined;
  } finally {
    expect(threadCpuMs() - start).toBeLessThan(LIMIT_MS);
  }
}

it(`loads arbitrary text or rejects it with locations, ${yaml} texts (seed ${seed})`, async () => {
  let accepted = 0;
  const property = fc.property(
    configText,
    fc.constantFrom('fallback', 'classic', 'utf8'),
    (text, mode) => {
      const loaded = load(text, mode);
      if (loaded === undefined) return;
      accepted++;
      // The configuration that /status returns must load again, because amtool relies on it.
      expect(load(loaded.config.marshalled, mode)?.config.marshalled).toBe(
        loaded.config.marshalled,
      );
    },
  );
  await fc.assert(property, { numRuns: yaml, seed });
  // A fuzzer whose inputs are all rejected tests nothing.
  expect(accepted).toBeGreaterThan(yaml / 100);
});
