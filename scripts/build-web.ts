// Builds and precompresses the web UI into dist/web, unless it is up to date. Fails if the initial load is too large.
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';
import type { Plugin } from 'vite';
import { MANUAL_PATHS } from '../src/web/manual/manual-links.ts';
import { notePackages } from './release/package-directory.ts';

const OUT = 'dist/web';
const SOURCES = [
  'src/web/**/*',
  'src/contract/*.ts',
  'vite.config.ts',
  'scripts/{build-web,render-manual}.ts',
  ...Object.values(MANUAL_PATHS),
  'package-lock.json',
];

/** Limit on the gzipped size of the initial load: HTML, scripts and styles. */
const MAX_FIRST_VIEW_BYTES = 250_000;
/** Compression does not pay off below this size. */
const MIN_COMPRESSED_BYTES = 200;

function changedAt(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

function compressed(path: string): number {
  const bytes = readFileSync(path);
  if (bytes.length < MIN_COMPRESSED_BYTES) return bytes.length;
  const gzip = gzipSync(bytes, { level: 9 });
  writeFileSync(`${path}.gz`, gzip);
  const params = { [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY };
  writeFileSync(`${path}.br`, brotliCompressSync(bytes, { params }));
  return gzip.length;
}

/** Files that index.html loads, including transitive imports. */
function firstView(): Set<string> {
  const files = new Set<string>();
  const follow = (text: string, pattern: RegExp): void => {
    for (const [, name] of text.matchAll(pattern)) {
      const path = `${OUT}/assets/${name ?? ''}`;
      if (files.has(path)) continue;
      files.add(path);
      if (path.endsWith('.js')) follow(readFileSync(path, 'utf8'), /from\s*"\.\/([^"]+\.js)"/g);
    }
  };
  follow(
    readFileSync(`${OUT}/index.html`, 'utf8'),
    /(?:src|href)="\.\/assets\/([^"]+\.(?:js|css))"/g,
  );
  return files;
}

const noteItsPackages: Plugin = {
  name: 'note-packages',
  generateBundle(_options, bundle) {
    const files = Object.values(bundle).flatMap((part) =>
      part.type === 'chunk' ? part.moduleIds : [],
    );
    notePackages('dist/web-packages.json', files);
  },
};

const built = changedAt(`${OUT}/index.html`);
const sources = globSync(SOURCES).filter((path) => !path.endsWith('.spec.ts'));
if (sources.some((path) => changedAt(path) > built)) {
  // With any other value in the caller's environment, Vite bundles React's development build.
  process.env['NODE_ENV'] = 'production';
  const { build } = await import('vite');
  await build({ logLevel: 'warn', plugins: [noteItsPackages] });
  // index.html is not precompressed, because the server inserts a new nonce into each response.
  const sizes = new Map(
    globSync(`${OUT}/assets/*.{js,css,svg}`).map((path) => [path, compressed(path)]),
  );
  const first = [...firstView()].reduce((sum, path) => sum + (sizes.get(path) ?? 0), 0);
  console.error(`The page's first view is ${Math.round(first / 1000)} kB compressed.`);
  if (first > MAX_FIRST_VIEW_BYTES)
    throw new Error(`the first view may be ${MAX_FIRST_VIEW_BYTES / 1000} kB at most`);
}
