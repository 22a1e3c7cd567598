import type { Secret } from '../../../base/secret.ts';

/** A secret configured inline or as a file. Both are undefined if an optional secret is absent. */
export interface SecretSource {
  readonly value: Secret | undefined;
  readonly file: string | undefined;
}

export function isConfigured({ value, file }: SecretSource): boolean {
  return value !== undefined || file !== undefined;
}
