// Where the version is written. package.json is the source, and the other places follow it.

const NUMBER = String.raw`\d+\.\d+\.\d+`;
const VERSION = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)$/;

/** Each `version` pattern matches only the number. */
const PLACES: readonly { readonly files: RegExp; readonly version: RegExp }[] = [
  {
    files: /^package(-lock)?\.json$/,
    version: new RegExp(String.raw`(?<="name": "tocsin",\s+"version": ")${NUMBER}`, 'g'),
  },
  {
    files: /^deploy\/.*\.ya?ml$/,
    version: new RegExp(String.raw`(?<=tocsin\s+(?:tag|newTag): )${NUMBER}`, 'g'),
  },
  // The names of packages and images. The changelog and the upgrade notes name earlier releases on purpose.
  {
    files: /^(?!CHANGELOG\.md$|docs\/upgrading\.md$).*\.(md|ya?ml)$/,
    version: new RegExp(String.raw`(?<=\btocsin[-_:])${NUMBER}`, 'g'),
  },
];

export function hasVersion(path: string): boolean {
  return PLACES.some(({ files }) => files.test(path));
}

/** The text of the file at `path`, with `version` in all its places. */
export function withVersion(path: string, text: string, version: string): string {
  return PLACES.filter(({ files }) => files.test(path)).reduce(
    (result, place) => result.replace(place.version, version),
    text,
  );
}

export function checkNextVersion(version: string, current: string): void {
  if (!VERSION.test(version))
    throw new Error(`invalid version "${version}": expected MAJOR.MINOR.PATCH`);
  if (version.localeCompare(current, 'en', { numeric: true }) <= 0)
    throw new Error(`invalid version "${version}": expected a version after ${current}`);
}
