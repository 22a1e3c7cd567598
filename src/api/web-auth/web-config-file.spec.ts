import { beforeEach, describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { decoyOf } from './bcrypt-hash.ts';
import { SavedUsers } from './saved-users.ts';
import { CERTIFICATE, KEY, OTHER_KEY } from './testing/certificates.ts';
import { WebConfigFile } from './web-config-file.ts';

const TLS = 'tls_server_config: { cert_file: c, key_file: k }\n';

let texts: Map<string, string>;
let looks: number;
let clock: ManualClock;
let logger: MemoryLogger;

beforeEach(() => {
  texts = new Map([
    ['/w', `${TLS}rate_limit: { interval: 1s, burst: 1 }`],
    ['/c', CERTIFICATE],
    ['/k', KEY],
  ]);
  looks = 0;
  clock = new ManualClock(0);
  logger = new MemoryLogger();
});

function open(file = '/w'): WebConfigFile {
  const read = (path: string): string => {
    const text = texts.get(path);
    if (text === undefined) throw new Error(`no ${path}`);
    return text;
  };
  const signature = (path: string): string => {
    looks++;
    return texts.get(path) ?? '';
  };
  return new WebConfigFile({ file, files: { read, signature }, clock, logger });
}

describe('the active web settings', () => {
  it('are reloaded when the file changes', async () => {
    const file = open();
    texts.set('/w', `${TLS}rate_limit: { interval: 1s, burst: 7 }`);
    await clock.advance(250);
    expect(file.current.config.rateLimit?.burst).toBe(7);
  });

  it('are checked at most a few times per second', async () => {
    const file = open();
    const before = looks;
    for (let i = 0; i < 1000; i++) expect(file.current.tls).toBeDefined();
    expect(looks).toBe(before);
    await clock.advance(250);
    for (let i = 0; i < 1000; i++) expect(file.current.tls).toBeDefined();
    expect(looks).toBe(before + 3);
  });

  it('ignore an invalid change and log it once', async () => {
    const file = open();
    texts.set('/w', 'nonsense: 1');
    for (let i = 0; i < 3; i++) {
      await clock.advance(250);
      expect(file.current.config.rateLimit?.burst).toBe(1);
    }
    const errors = logger.lines.filter(({ level }) => level === 'error');
    expect(errors).toHaveLength(1);
    expect(JSON.stringify(errors)).toContain('/w:1:1: nonsense: field nonsense not found');
  });

  it.each([
    'basic_auth_users: { alice:s3cr3t-4711 }',
    'tls_server_config: { cert_file: c, key:s3cr3t-4711 }',
    'tls_server_config: { cert_file: c, key_file: "-----BEGIN KEY-----\\ns3cr3t\\n-----END KEY-----" }',
    'basic_auth_users: { alice: *s3cr3t-4711 }',
  ])('log the position but not the secret of an error in %s', async (text) => {
    const file = open();
    texts.set('/w', text);
    await clock.advance(250);
    expect(file.current.tls).toBeDefined();
    const log = JSON.stringify(logger.lines);
    expect(log).toMatch(/\/w:1:\d+: .*<secret>/);
    expect(log).not.toMatch(/s3cr3t|check-config/);
  });

  it('use a new certificate once its key matches', async () => {
    const file = open();
    const previous = file.current.tls;
    texts.set('/k', OTHER_KEY);
    await clock.advance(250);
    expect(file.current.tls).toBe(previous);
    texts.set('/k', `${KEY}\n`);
    await clock.advance(250);
    expect(file.current.tls?.context.key).toBe(`${KEY}\n`);
  });

  it('cannot disable TLS without a restart', async () => {
    const file = open();
    texts.set('/w', 'basic_auth_users: {}');
    await clock.advance(250);
    expect(file.current.tls).toBeDefined();
  });

  it('fail startup if invalid', () => {
    texts.set('/w', 'nonsense: 1');
    expect(() => open()).toThrow('/w:1:1: ');
    expect(() => open('/none')).toThrow('no /none');
  });

  it('are unrestricted without a file', () => {
    const { config, tls } = open('').current;
    expect([config.users.size, tls]).toEqual([0, undefined]);
  });
});

const hashOf = (password: string): string => `$2b$04$${password.padEnd(53, 'x')}`;
const [ALICE, BOB] = [hashOf('alice'), hashOf('bob')];
const withUsers = (users: object, rest = {}): string =>
  JSON.stringify({ basic_auth_users: users, ...rest });

function usersOf(file: WebConfigFile): Record<string, string> {
  const users = file.current.config.users.entries();
  return Object.fromEntries(users.map(([name, hash]) => [name, hash.reveal()]));
}

async function edit(file: WebConfigFile, text: string): Promise<Record<string, string>> {
  texts.set('/w', text);
  await clock.advance(250);
  return usersOf(file);
}

describe('the users', () => {
  let file: WebConfigFile;

  beforeEach(() => {
    texts.set('/w', withUsers({ alice: ALICE, bob: BOB }));
    file = open();
  });

  it.each([
    ['an unknown key', { nonsense: 1 }],
    ['a missing certificate', { tls_server_config: { cert_file: 'none', key_file: 'k' } }],
    ['TLS, which needs a restart', { tls_server_config: { cert_file: 'c', key_file: 'k' } }],
  ])('follow a file that has %s', async (_name, rest) => {
    const users = { alice: hashOf('new') };
    expect(await edit(file, withUsers(users, rest))).toEqual(users);
    expect(file.error).toBeDefined();
  });

  it.each(['typo', null, { nested: 1 }])('keep their password if its hash is %j', async (alice) => {
    expect(await edit(file, withUsers({ alice }))).toEqual({ alice: ALICE });
  });

  it('keep their password if their line has lost its indentation', async () => {
    const text = withUsers({ alice: ALICE }, { bob: BOB });
    expect(await edit(file, text)).toEqual({ alice: ALICE, bob: BOB });
  });

  it('are all removed if only a new one with an invalid hash is left', async () => {
    expect(await edit(file, withUsers({ carol: 'typo' }))).toEqual({ carol: decoyOf([]) });
  });

  it.each(['', '\n', 'basic_auth_users: { alice: [', withUsers({}, { nonsense: 1 })])(
    'stay if the file is %j',
    async (text) => {
      expect(await edit(file, text)).toEqual({ alice: ALICE, bob: BOB });
      expect(file.error).toBeDefined();
    },
  );

  it.each([withUsers({ alice: 'plaintext' }), withUsers({ alice: ALICE }, { nonsense: 1 })])(
    'are not added to a server without passwords by the invalid file %s',
    async (text) => {
      await edit(file, 'basic_auth_users: {}');
      expect(await edit(file, text)).toEqual({});
      expect(file.error).toBeDefined();
    },
  );

  it.each(['basic_auth_users: {}', '# basic_auth_users:'])('are removed by %j', async (text) => {
    await edit(file, '');
    expect(await edit(file, text)).toEqual({});
    expect(file.error).toBeUndefined();
  });
});

describe('an empty file at startup', () => {
  let saved: string | undefined;
  let writes: number;

  function save(text: string): Promise<void> {
    [saved, writes] = [text, writes + 1];
    return Promise.resolve();
  }

  function start(path = '/w', write = save): WebConfigFile {
    const file = open(path);
    file.useSavedUsers(new SavedUsers({ read: () => saved, write }, logger));
    return file;
  }

  function startEmpty(path = '/w'): WebConfigFile {
    texts.set(path, '');
    return start(path);
  }

  beforeEach(() => {
    [saved, writes] = [undefined, 0];
    texts.set('/w', withUsers({ alice: ALICE, bob: BOB }));
  });

  it('is valid if the server had no passwords, as with the Prometheus Operator', () => {
    const file = startEmpty();
    expect([usersOf(file), file.error, writes, logger.lines]).toEqual([{}, undefined, 0, []]);
  });

  it('keeps the last users through every restart', async () => {
    await edit(start(), withUsers({ alice: ALICE }));
    for (const file of [startEmpty(), startEmpty()]) {
      expect(usersOf(file)).toEqual({ alice: ALICE });
      expect(file.error).toContain('basic_auth_users: {}');
    }
    expect(writes).toBe(2);
  });

  it('does not revive users that were removed on purpose', async () => {
    await edit(start(), 'basic_auth_users: {}');
    expect(usersOf(startEmpty())).toEqual({});
  });

  it('does not get the users of another file', () => {
    start();
    expect(usersOf(startEmpty('/operator'))).toEqual({});
  });

  it('does not fail if the saved users are corrupt or cannot be written', async () => {
    saved = '{';
    const file = start('/w', () => Promise.reject(new Error('disk full')));
    await clock.advance(0);
    expect(usersOf(file)).toEqual({ alice: ALICE, bob: BOB });
    expect(logger.lines.map(({ level }) => level)).toEqual(['warn', 'warn']);
  });
});
