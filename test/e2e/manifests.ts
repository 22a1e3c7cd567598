import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { parseAllDocuments } from 'yaml';

/** The fields common to all Kubernetes objects. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string };
}

const ROOT = join(import.meta.dirname, '../..');
/** The virtual path of the generated program, from which it can resolve the packages. */
const PROGRAM = join(ROOT, 'test/e2e/manifests.checked.ts');

/** The objects in a directory's YAML files, recursively, except kustomizations. */
export function readManifests(directory: string): Manifest[] {
  return readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.yaml') && !path.endsWith('kustomization.yaml'))
    .sort()
    .flatMap((path) => parseAllDocuments(readFileSync(join(directory, path), 'utf8')))
    .map((document) => document.toJS() as Manifest);
}

/**
 * Validates objects by compiling them against the TypeScript types of the Kubernetes and Prometheus Operator APIs.
 * Reports missing keys, unknown keys and wrong types.
 */
export function problemsOf(manifests: readonly Manifest[]): string[] {
  const lines = manifests.flatMap((manifest, index) => {
    const { apiVersion, kind } = manifest;
    const from = apiVersion.startsWith('monitoring.coreos.com/')
      ? '@kubernetes-models/prometheus-operator'
      : 'kubernetes-models';
    return [
      `import type { I${kind} as T${index} } from '${from}/${apiVersion}/${kind}';`,
      `export const o${index}: T${index} = ${JSON.stringify(manifest)};`,
    ];
  });
  return compile(`${lines.join('\n')}\n`);
}

function compile(text: string): string[] {
  const options: ts.CompilerOptions = {
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    types: [],
  };
  const host = ts.createCompilerHost(options);
  const program = ts.createProgram([PROGRAM], options, {
    ...host,
    fileExists: (path) => path === PROGRAM || host.fileExists(path),
    getSourceFile: (path, ...rest) =>
      path === PROGRAM
        ? ts.createSourceFile(path, text, ts.ScriptTarget.ES2022)
        : host.getSourceFile(path, ...rest),
  });
  return ts
    .getPreEmitDiagnostics(program)
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
}
