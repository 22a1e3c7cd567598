import { CodedError, messageOf } from '../base/errors.ts';
import { readKeyFile } from '../base/key-file.ts';
import { Secret } from '../base/secret.ts';
import type { AccessConfig } from './schema.ts';

/** The contents of the files that the `access` section names. */
export interface AccessSecrets {
  /** By token name: the current token and, during a rotation, the previous one. */
  readonly tokens: ReadonlyMap<string, readonly Secret[]>;
  /** The first key encrypts cookies; all of them decrypt. */
  readonly sessionKeys: readonly Secret[];
  readonly clientSecret: Secret;
}

/** Accepts no token and no session. */
export const NO_SECRETS: AccessSecrets = {
  tokens: new Map(),
  sessionKeys: [],
  clientSecret: new Secret(''),
};

type ReadText = (path: string) => Promise<string>;

/** `locate` returns the file and the key of a path, for error messages. @throws CodedError */
export async function readAccessSecrets(
  { tokens: configs, oidc }: AccessConfig,
  locate: (path: readonly (string | number)[]) => string,
  read: ReadText,
): Promise<AccessSecrets> {
  const tokens = new Map<string, readonly Secret[]>();
  const owners = new Map<string, string>();
  for (const [i, { name, tokenFile }] of configs.entries()) {
    const location = locate(['access', 'tokens', i, 'token_file']);
    const secrets = await readKeyFile(tokenFile, location, read);
    for (const token of secrets.map((secret) => secret.reveal())) {
      const owner = owners.get(token) ?? name;
      if (owner !== name)
        throw invalid(
          location,
          `same token as ${JSON.stringify(owner)}: expected a separate token`,
        );
      if (!/^[!-~]+$/.test(token))
        throw invalid(
          location,
          'invalid token: expected printable ASCII characters without spaces',
        );
      owners.set(token, name);
    }
    tokens.set(name, secrets);
  }
  if (oidc === undefined) return { ...NO_SECRETS, tokens };
  const location = locate(['access', 'oidc']);
  return {
    tokens,
    sessionKeys: await readKeyFile(oidc.sessionKeyFile, `${location}.session_key_file`, read),
    clientSecret: await readSecret(oidc.clientSecretFile, `${location}.client_secret_file`, read),
  };
}

async function readSecret(path: string, location: string, read: ReadText): Promise<Secret> {
  const text = await read(path).catch((error: unknown) => {
    throw invalid(location, messageOf(error));
  });
  if (text.trim() === '') throw invalid(location, `${path} is empty`);
  return new Secret(text.trim());
}

function invalid(location: string, problem: string): CodedError {
  return new CodedError('access-secret', `${location}: ${problem}`);
}
