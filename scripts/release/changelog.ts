const UNRELEASED = /^## Unreleased$/m;

/** Names the unreleased changes after `version`. `date` is YYYY-MM-DD. */
export function withReleaseHeading(changelog: string, version: string, date: string): string {
  if (!UNRELEASED.test(changelog)) throw new Error('CHANGELOG.md has no "## Unreleased" section');
  return changelog.replace(UNRELEASED, `## ${version} / ${date}`);
}

/**
 * The changes of `version`, which must be the first section: a section above it holds changes that the notes would
 * omit. Relative links are resolved against `filesUrl`, because the notes are shown outside the repository.
 */
export function changesOf(changelog: string, version: string, filesUrl: string): string {
  const [, section = ''] = changelog.split(/^## /m);
  const [heading = '', ...lines] = section.split('\n');
  if (!heading.startsWith(`${version} / `))
    throw new Error(
      `invalid first section "${heading}" in CHANGELOG.md: expected ${version}; run "npm run set-version"`,
    );
  return lines
    .join('\n')
    .trim()
    .replace(
      /(?<=\]\()(?![a-z]+:)[^)]+/g,
      (link) => new URL(link, `${filesUrl}/CHANGELOG.md`).href,
    );
}
