import { describe, expect, it } from '@jest/globals';
import { readRepositoryFile, repositoryFiles, ROOT } from '../docs/repository.ts';
import { readManifest } from './npm-packages.ts';
import { checkNextVersion, hasVersion, withVersion } from './version.ts';

describe('the repository', () => {
  const changedBy = (version: string): string[] =>
    repositoryFiles()
      .filter(hasVersion)
      .filter((path) => {
        const text = readRepositoryFile(path);
        return withVersion(path, text, version) !== text;
      });

  it('has the version of package.json in every place', () => {
    expect(changedBy(readManifest(ROOT).version)).toEqual([]);
  });

  it('gets a new version in its manifests and installation guide', () => {
    expect(changedBy('99.0.0')).toEqual(
      expect.arrayContaining([
        'package.json',
        'package-lock.json',
        'deploy/kube-prometheus-stack/values.yaml',
        'deploy/kubernetes/overlays/production/kustomization.yaml',
        'docs/getting-started/installation.md',
      ]),
    );
  });
});

it.each([
  [
    'README.md',
    'tocsin_1.2.3_amd64.deb tocsin-1.2.3.tgz',
    'tocsin_2.0.0_amd64.deb tocsin-2.0.0.tgz',
  ],
  ['README.md', 'tocsin:1.2.3, unlike release 1.2.3', 'tocsin:2.0.0, unlike release 1.2.3'],
  ['docs/upgrading.md', 'roll back to tocsin:1.2.3', 'roll back to tocsin:1.2.3'],
  [
    'package-lock.json',
    '"name": "other", "version": "1.2.3"',
    '"name": "other", "version": "1.2.3"',
  ],
])('rewrites only the current version in %s: %s', (path, before, after) => {
  expect(withVersion(path, before, '2.0.0')).toBe(after);
});

it.each(['', 'v1.10.0', '1.10', '1.010.0', '1.10.0-rc.1', '1.9.0', '1.8.20'])(
  'rejects "%s" as the version after 1.9.0',
  (version) => {
    expect(() => checkNextVersion(version, '1.9.0')).toThrow('invalid version');
  },
);

it('compares versions numerically', () => {
  expect(() => checkNextVersion('1.10.0', '1.9.0')).not.toThrow();
});
