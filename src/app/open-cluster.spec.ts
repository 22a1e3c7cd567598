import { expect, it } from '@jest/globals';
import { Secret } from '../base/secret.ts';
import { sharedSecretOf } from './open-cluster.ts';

const users = (...hashes: string[]): Map<string, Secret> =>
  new Map(hashes.map((hash) => [`user of ${hash}`, new Secret(hash)]));

it('derives the shared secret from the main file and every password hash, in any order', () => {
  expect(sharedSecretOf('main', users('a', 'b'))).toBe(sharedSecretOf('main', users('b', 'a')));
  const secrets = [
    sharedSecretOf('main', users('a', 'b')),
    sharedSecretOf('main', users('a')),
    sharedSecretOf('main', users()),
    sharedSecretOf('edited', users('a', 'b')),
  ];
  expect(new Set(secrets).size).toBe(secrets.length);
});

it('has no shared secret before the main file is loaded', () => {
  expect(sharedSecretOf(undefined, users('a'))).toBeUndefined();
});
