// Separate from the schemas, which the web UI must not load.

/** Follows a host name in the patterns of the scope `any-domain`. */
export const ANY_DOMAIN = String.raw`(\.[a-z][a-z0-9.-]*)?`;
/** On the silences that are saved together, holds the ID of the one that the others were derived from. */
export const RELATED_ANNOTATION = 'tocsin/related';
