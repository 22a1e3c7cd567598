/**
 * The Alertmanager release that Tocsin is compatible with. Clients check it: karma rejects versions
 * before 0.22, and amtool warns when it differs from its own.
 */
export const ALERTMANAGER_VERSION = '0.35.1';

/** Version and source of this build. Unknown fields are empty. */
export interface BuildInfo {
  readonly version: string;
  readonly revision: string;
  readonly branch: string;
  /** The commit date, so that builds are reproducible. */
  readonly buildDate: string;
}

/** Injected by scripts/build.ts; undefined when the source runs unbundled, as in tests. */
declare const TOCSIN_BUILD: BuildInfo | undefined;

const UNBUILT: BuildInfo = { version: '0.0.0-dev', revision: '', branch: '', buildDate: '' };

export const BUILD_INFO = typeof TOCSIN_BUILD === 'undefined' ? UNBUILT : TOCSIN_BUILD;
