import { expect, it } from '@jest/globals';
import { Secret } from '../base/secret.ts';
import { sharedSecretsOf } from './open-cluster.ts';

const users = (...hashes: string[]): Map<string, Secret> =>
  new Map(hashes.map((hash) => [`user of ${hash}`, new Secret(hash)]));

it('derives the shared secret from the main file and every password hash, in any order', () => {
  expect(sharedSecretsOf('main', users('a', 'b'))).toEqual(
    sharedSecretsOf('main', users('b', 'a')),
  );
  const secrets = [
    sharedSecretsOf('main', users('a', 'b')),
    sharedSecretsOf('main', users('a')),
    sharedSecretsOf('main', users()),
    sharedSecretsOf('edited', users('a', 'b')),
  ];
  expect(new Set(secrets.map(String)).size).toBe(secrets.length);
});

it('has no shared secret before the main file is loaded', () => {
  expect(sharedSecretsOf(undefined, users('a'))).toEqual([]);
});
