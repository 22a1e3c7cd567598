import { globSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import { build } from 'esbuild';

// dependency-cruiser cannot check this, because its reachability includes type-only imports.
it('does not load NestJS, string-width or diff at the start of a command or a worker thread', async () => {
  const entryPoints = globSync(
    ['src/main.ts', 'src/cli/commands/*.ts', 'src/tools/*/*command{,s}.ts', 'src/**/*-thread.ts'],
    {
      exclude: ['**/*.spec.ts', '**/testing/**'],
    },
  );
  const { metafile } = await build({
    entryPoints,
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    outdir: 'unused',
    write: false,
    metafile: true,
    logLevel: 'silent',
  });

  // The import chain that leads to each file. Iteration also visits the entries that it adds.
  const chains = new Map(entryPoints.map((file) => [file, file]));
  for (const [file, chain] of chains)
    for (const { path, kind } of metafile.inputs[file]?.imports ?? [])
      if (kind !== 'dynamic-import' && !chains.has(path)) chains.set(path, `${chain} > ${path}`);

  expect(chains.has('src/config/load.ts')).toBe(true);
  expect(
    [...chains.values()].filter((chain) => /> (@nestjs\/|(string-width|diff)$)/.test(chain)),
  ).toEqual([]);
});
