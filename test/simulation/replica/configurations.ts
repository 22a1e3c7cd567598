import type { LoadedConfig } from '../../../src/config/config-source.ts';
import { configOf } from '../../../src/app/testing/test-app.ts';
import { ManualClock } from '../../../src/base/testing/manual-clock.ts';

/** Caches parsed configurations by their text. */
export class Configurations {
  readonly #loaded = new Map<string, LoadedConfig>();
  readonly #clock = new ManualClock();

  load(text: string, extensions: string): LoadedConfig {
    const key = text + extensions;
    let loaded = this.#loaded.get(key);
    if (loaded === undefined) {
      loaded = configOf(this.#clock, text, extensions);
      if (this.#loaded.size > 100) this.#loaded.clear();
      this.#loaded.set(key, loaded);
    }
    return loaded;
  }
}
