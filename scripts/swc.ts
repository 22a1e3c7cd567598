// The one SWC configuration of the bundle, Jest and scripts. Neither Node.js nor esbuild emits the
// decorator metadata from which NestJS reads the types of constructor parameters.
import { createRequire } from 'node:module';
import type * as Swc from '@swc/core';

const DECORATOR = /^\s*@[A-Z]\w*\(/m;

/** Mirrors tsconfig.json. */
export const SWC_OPTIONS = {
  swcrc: false,
  jsc: {
    target: 'es2024',
    parser: { syntax: 'typescript', decorators: true },
    transform: {
      legacyDecorator: true,
      decoratorMetadata: true,
      useDefineForClassFields: true,
      verbatimModuleSyntax: true,
    },
  },
  module: { type: 'es6' },
  sourceMaps: 'inline',
} satisfies Swc.Options;

export function hasDecorators(source: string): boolean {
  return DECORATOR.test(source);
}

/** Compiles a TypeScript file to JavaScript. Returns undefined if it has no decorators. */
export function compileIfDecorated(filename: string, source: string): string | undefined {
  if (!hasDecorators(source)) return undefined;
  // Loaded on demand, because most worker threads import no decorated file.
  const { transformSync } = createRequire(import.meta.url)('@swc/core') as typeof Swc;
  return transformSync(source, { ...SWC_OPTIONS, filename }).code;
}
