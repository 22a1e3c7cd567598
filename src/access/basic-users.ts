import type { Secret } from '../base/secret.ts';

/** The `basic_auth_users` of `--web.config.file`, which changes independently of configuration reloads. */
export abstract class BasicUsers {
  /** The current bcrypt hashes by user name. */
  abstract hashes(): ReadonlyMap<string, Secret>;
  /** Why the file is invalid, without secrets; undefined if it is valid. */
  abstract fileError(): string | undefined;
}

export const NO_BASIC_USERS: BasicUsers = { hashes: () => new Map(), fileError: () => undefined };
