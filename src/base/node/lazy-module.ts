import { createRequire } from 'node:module';

export interface LazyModule {
  /** The caller's `import.meta.url`. The two paths are relative to it. */
  readonly from: string;
  /** The TypeScript file, used when the sources run directly. */
  readonly source: string;
  /** Its separate bundle; see scripts/bundle.ts. */
  readonly bundle: string;
}

/** Loads a large optional dependency on first use. The bundler cannot follow the path, so the server bundle omits it. */
export async function loadLazyModule<Exports>(module: LazyModule): Promise<Exports> {
  const { from, source, bundle } = module;
  if (from.endsWith('.ts')) return (await import(new URL(source, from).href)) as Exports;
  return createRequire(from)(bundle) as Exports;
}
