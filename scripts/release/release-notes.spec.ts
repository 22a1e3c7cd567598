import { expect, it } from '@jest/globals';
import { withReleaseHeading } from './changelog.ts';
import { releaseNotes } from './release-notes.ts';

const UNRELEASED = `# Changelog

## Unreleased

Read the [upgrade notes](docs/upgrading.md#steps) and the [standard](https://example.org/rfc).

### Fixes

* One.

## 1.1.0 / 2026-01-01

* Earlier.
`;
const changelog = withReleaseHeading(UNRELEASED, '1.2.0', '2026-02-01');
const COMMIT = { tag: 'v1.2.0', version: '1.2.0', changelog };
const ENV = {
  TOCSIN_SOURCE_URL: 'https://git.example.org/Team/Tocsin',
  TOCSIN_MAINTAINER: 'Team <team@example.org>',
  GITHUB_REPOSITORY: 'Team/Tocsin',
  IMAGE_REGISTRY: 'registry.example.org',
};

it('lists the changes of the version with absolute links, and the image', () => {
  expect(releaseNotes(COMMIT, ENV)).toBe(
    `Read the [upgrade notes](https://git.example.org/Team/Tocsin/blob/v1.2.0/docs/upgrading.md#steps) and the [standard](https://example.org/rfc).

### Fixes

* One.

### Container image

\`registry.example.org/team/tocsin:1.2.0\`, for amd64 and arm64.
`,
  );
});

it.each([
  ['a tag of another version', { tag: 'v1.3.0' }, {}, 'invalid tag "v1.3.0": expected v1.2.0'],
  ['a changelog without the version', { changelog: UNRELEASED }, {}, 'invalid first section'],
  [
    'changes after the version was set',
    { tag: 'v1.1.0', version: '1.1.0', changelog: UNRELEASED },
    {},
    'invalid first section "Unreleased"',
  ],
  ['an unset registry', {}, { IMAGE_REGISTRY: '' }, 'missing repository variable'],
  ['an unset maintainer', {}, { TOCSIN_MAINTAINER: '' }, 'missing repository variable'],
  [
    'a maintainer without an address',
    {},
    { TOCSIN_MAINTAINER: 'Team' },
    'expected "Name <address>"',
  ],
])('rejects %s', (_, commit, env, message) => {
  expect(() => releaseNotes({ ...COMMIT, ...commit }, { ...ENV, ...env })).toThrow(message);
});

it('does not name a release without unreleased changes', () => {
  expect(() => withReleaseHeading(changelog, '1.3.0', '2026-03-01')).toThrow('no "## Unreleased"');
});
