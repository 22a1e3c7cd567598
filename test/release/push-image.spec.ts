import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { checksums } from '../../scripts/release/archive.ts';
import { PLATFORMS } from '../../scripts/release/platforms.ts';

const SCRIPT = join(import.meta.dirname, '../../scripts/release/push-image.sh');
const SOURCE_URL = 'https://git.example.org/team/tocsin';
/** Runs no command, so that it needs no emulator. release.spec.ts builds the real Dockerfile. */
const DOCKERFILE = `FROM scratch
ARG TARGETARCH
COPY tocsin-1.2.3.linux-$TARGETARCH.tar.gz /
`;

interface Descriptor {
  readonly digest: string;
  readonly platform: { readonly os: string; readonly architecture: string };
}

let root: string;
const inRoot = (...parts: string[]): string => join(root, ...parts);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'tocsin-push-'));
  mkdirSync(inRoot('release'));
  writeFileSync(inRoot('release/Dockerfile'), DOCKERFILE);
  for (const { name } of PLATFORMS)
    writeFileSync(inRoot(`release/tocsin-1.2.3.${name}.tar.gz`), name);
  const files = readdirSync(inRoot('release')).map((name) => inRoot('release', name));
  writeFileSync(inRoot('release/sha256sums.txt'), checksums(files));
  const storage = `driver = "vfs"\ngraphroot = "${inRoot('graph')}"\nrunroot = "${inRoot('run')}"`;
  writeFileSync(inRoot('storage.conf'), `[storage]\n${storage}\n`);
});
afterEach(() => rmSync(root, { recursive: true }));

function push(): void {
  const env = {
    ...process.env,
    CONTAINERS_STORAGE_CONF: inRoot('storage.conf'),
    BUILDAH_ISOLATION: 'chroot',
    TOCSIN_SOURCE_URL: SOURCE_URL,
  };
  execFileSync('sh', [SCRIPT, inRoot('release'), `dir:${inRoot('image')}`], { env, stdio: 'pipe' });
}

const blobPath = ({ digest }: Descriptor): string => inRoot('image', digest.replace('sha256:', ''));
const readJson = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'));

it('pushes one image per platform, each with its own tarball and the source label', () => {
  push();
  const { mediaType, manifests } = readJson(inRoot('image/manifest.json')) as {
    readonly mediaType: string;
    readonly manifests: readonly Descriptor[];
  };
  expect(mediaType).toBe('application/vnd.docker.distribution.manifest.list.v2+json');
  const images = manifests.map((image) => {
    const { config, layers } = readJson(`${blobPath(image)}.manifest.json`) as {
      readonly config: Descriptor;
      readonly layers: readonly Descriptor[];
    };
    return {
      platform: `${image.platform.os}-${image.platform.architecture}`,
      files: layers.map((layer) =>
        execFileSync('tar', ['-tf', blobPath(layer)], { encoding: 'utf8' }),
      ),
      image: readJson(blobPath(config)),
    };
  });
  expect(images).toMatchObject(
    PLATFORMS.map(({ name }) => ({
      platform: name,
      files: [`tocsin-1.2.3.${name}.tar.gz\n`],
      image: { config: { Labels: { 'org.opencontainers.image.source': SOURCE_URL } } },
    })),
  );
}, 120_000);

it('pushes nothing if a file does not match its checksum', () => {
  writeFileSync(inRoot('release/tocsin-1.2.3.linux-arm64.tar.gz'), 'altered');
  expect(push).toThrow('did NOT match');
  expect(existsSync(inRoot('image'))).toBe(false);
});
