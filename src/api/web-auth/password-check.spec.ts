import { beforeEach, describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { type Credentials, PasswordCheck } from './password-check.ts';

const VALID: Credentials = { user: 'alice', password: 'secret', hash: 'H', exists: true };

let clock: ManualClock;
let verified: string[];
let passwords: PasswordCheck;

beforeEach(() => {
  clock = new ManualClock(0);
  verified = [];
  const verifier = {
    verify: async (password: string, hash: string): Promise<boolean> => {
      verified.push(password);
      if (password === 'boom') throw new Error('thread died');
      return password === 'secret' && hash === 'H';
    },
  };
  passwords = new PasswordCheck({ verifier, clock, secret: new Uint8Array(32) });
});

async function kindOf(given: Partial<Credentials>, address = '10.0.0.1'): Promise<string> {
  const credentials = { ...VALID, ...given };
  const { kind } = passwords.cached(credentials) ?? (await passwords.check(credentials, address));
  return kind;
}

describe('passwords', () => {
  it('are checked once', async () => {
    expect([await kindOf({}), await kindOf({})]).toEqual(['valid', 'valid']);
    expect([await kindOf({ password: 'x' }), await kindOf({ password: 'x' })]).toEqual([
      'invalid',
      'invalid',
    ]);
    expect(verified).toEqual(['secret', 'x']);
  });

  it('are checked once for concurrent requests', async () => {
    const kinds = await Promise.all(Array.from({ length: 20 }, () => kindOf({})));
    expect(new Set(kinds)).toEqual(new Set(['valid']));
    expect(verified).toEqual(['secret']);
  });

  it('are checked again when the hash has changed', async () => {
    expect(await kindOf({})).toBe('valid');
    expect(await kindOf({ hash: 'J' })).toBe('invalid');
  });

  it('of an unknown user are checked and rejected, even if the decoy matches', async () => {
    expect(await kindOf({ user: 'nobody', exists: false })).toBe('invalid');
    expect(verified).toEqual(['secret']);
  });

  it('cannot be guessed fast from one address', async () => {
    const kinds: string[] = [];
    for (let i = 0; i < 12; i++) kinds.push(await kindOf({ password: String(i) }));
    expect(kinds.slice(0, 10)).toEqual(Array<string>(10).fill('invalid'));
    expect(kinds.slice(10)).toEqual(['wait', 'wait']);
    expect(await kindOf({ password: 'from elsewhere' }, '10.0.0.2')).toBe('invalid');
    await clock.advance(5000);
    expect(await kindOf({ password: 'later' })).toBe('invalid');
    expect(await kindOf({ password: 'too soon' })).toBe('wait');
  });

  it('that are cached as valid are accepted from a throttled address', async () => {
    expect(await kindOf({})).toBe('valid');
    for (let i = 0; i < 20; i++) await kindOf({ password: String(i) });
    expect(await kindOf({})).toBe('valid');
  });

  it('that are valid do not count towards throttling', async () => {
    for (let i = 0; i < 30; i++) expect(await kindOf({ user: `u${i}` })).toBe('valid');
  });

  it('wait in a bounded queue', async () => {
    const checks = Array.from({ length: 40 }, (_, i) => kindOf({ password: String(i) }, String(i)));
    const kinds = await Promise.all(checks);
    expect(kinds.filter((kind) => kind === 'wait')).toHaveLength(8);
  });

  it('that cannot be checked are neither right nor wrong', async () => {
    await expect(kindOf({ password: 'boom' })).rejects.toThrow('thread died');
    expect(passwords.cached({ ...VALID, password: 'boom' })).toBeUndefined();
  });

  it('that are invalid do not evict valid ones', async () => {
    expect(await kindOf({})).toBe('valid');
    for (let i = 0; i < 1500; i++) await kindOf({ password: String(i) }, String(i));
    expect(passwords.cached(VALID)?.kind).toBe('valid');
    expect(passwords.cached({ ...VALID, password: '0' })).toBeUndefined();
  });
});
