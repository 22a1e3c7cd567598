import { changesOf } from './changelog.ts';
import { publisherOf } from './publisher.ts';

export interface TaggedCommit {
  readonly tag: string;
  /** From package.json. */
  readonly version: string;
  readonly changelog: string;
}

/** Throws unless the commit can be published under its tag, with the settings in `env`. */
export function releaseNotes(
  { tag, version, changelog }: TaggedCommit,
  env: NodeJS.ProcessEnv,
): string {
  if (tag !== `v${version}`)
    throw new Error(`invalid tag "${tag}": expected v${version}, the version in package.json`);
  const { sourceUrl, maintainer } = publisherOf(env);
  const { IMAGE_REGISTRY: registry, GITHUB_REPOSITORY: repository } = env;
  if (!sourceUrl || !repository) throw new Error('missing TOCSIN_SOURCE_URL or GITHUB_REPOSITORY');
  if (!maintainer || !registry)
    throw new Error('missing repository variable TOCSIN_MAINTAINER or IMAGE_REGISTRY');
  const changes = changesOf(changelog, version, `${sourceUrl}/blob/${tag}`);
  return `${changes}\n\n### Container image\n\n\`${imageOf(env, version)}\`, for amd64 and arm64.\n`;
}

/** Image names must be lowercase, unlike repository names. */
export function imageOf(env: NodeJS.ProcessEnv, version: string): string {
  return `${env['IMAGE_REGISTRY']}/${env['GITHUB_REPOSITORY']}:${version}`.toLowerCase();
}
