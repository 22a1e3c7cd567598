/** Who publishes a release, and where. The release workflow sets the variables; a local build needs none. */
export interface Publisher {
  /** The repository's web URL. */
  readonly sourceUrl: string | undefined;
  /** `Name <address>`, for the Debian package. */
  readonly maintainer: string | undefined;
}

export function publisherOf(env: NodeJS.ProcessEnv): Publisher {
  // GitHub Actions sets an undefined repository variable to the empty string.
  const maintainer = env['TOCSIN_MAINTAINER'] || undefined;
  if (maintainer !== undefined && !/^[^<>\n]+ <[^\s<>@]+@[^\s<>@]+>$/.test(maintainer))
    throw new Error(`invalid TOCSIN_MAINTAINER "${maintainer}": expected "Name <address>"`);
  return { sourceUrl: env['TOCSIN_SOURCE_URL'] || undefined, maintainer };
}
