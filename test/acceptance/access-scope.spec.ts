import { afterAll, beforeAll, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import {
  AccessFiles,
  type ApiCall,
  bearer,
  clientOf,
  silenceBody,
  type TestMatcher,
} from '../support/access.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';

const files = new AccessFiles(`
access:
  tokens: [{ name: admin, token_file: admin.key }, { name: team, token_file: team.key }]
  grants:
    - { to: ['token:admin'], role: admin }
    - { to: ['token:team'], role: responder, matchers: ['team=~"db.*"', 'env!="prod"'] }
    - { to: ['token:team'], role: responder, matchers: ['team="web"'] }
`);
const SILENCES = '/api/ext/v1/silences';
const SEED = Number(process.env['TOCSIN_SEED'] ?? 36);

type Labels = Readonly<Record<string, string>>;

const TEAMS = ['', 'db', 'db-eu', 'DB', 'web', 'web2', 'ops', 'xdb'];
const ENVS = ['', 'prod', 'dev'];
/** Every combination of labels that the grants do not cover. */
const OUTSIDE: readonly Labels[] = TEAMS.flatMap((team) =>
  ENVS.map((env) => ({ team, env })),
).filter(({ team, env }) => !(team === 'web' || (team.startsWith('db') && env !== 'prod')));

const matcherOn = (name: string, values: readonly string[], patterns: readonly string[]) =>
  fc.oneof(
    fc.record({
      name: fc.constant(name),
      operator: fc.constantFrom('=', '=', '=', '!='),
      value: fc.constantFrom(...values),
    }),
    fc.record({
      name: fc.constant(name),
      operator: fc.constantFrom('=~', '=~', '=~', '!~'),
      value: fc.constantFrom(...patterns),
    }),
  );
const matchers = fc
  .tuple(
    fc.array(
      matcherOn(
        'team',
        ['web', 'web', 'db', 'db-eu', 'ops', ''],
        [
          'db.*',
          'web',
          'db|db-eu',
          'db|web',
          'web|ops',
          'web|',
          'web.?',
          '(?i)db',
          '.*db',
          '(web)',
        ],
      ),
      { minLength: 1, maxLength: 2 },
    ),
    fc.array(matcherOn('env', ENVS, ['dev', 'dev|prod', '.*']), { maxLength: 1 }),
  )
  .map((parts) => parts.flat());
const step = fc.record({
  actor: fc.constantFrom('admin', 'team', 'team', 'team'),
  action: fc.constantFrom(
    'create',
    'create',
    'edit',
    'expire',
    'bulk expire',
    'put',
    'put',
    'delete',
  ),
  matchers,
  targets: fc.array(fc.nat(), { minLength: 2, maxLength: 2 }),
});
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

interface StoredSilence {
  readonly id: string;
  readonly updatedAt: string;
  readonly status: { readonly state: string };
  readonly matchers: readonly { name: string; value: string; isRegex: boolean; isEqual: boolean }[];
}

let server: Server;
let clients: Record<Step['actor'], ApiCall>;

beforeAll(async () => {
  const config = 'route: { receiver: nobody }\nreceivers: [{ name: nobody }]\n';
  server = await startServer({ program: tocsinProgram(), config, flags: files.flags });
  clients = {
    admin: clientOf(server.url, bearer('admin')),
    team: clientOf(server.url, bearer('team')),
  };
});
afterAll(async () => {
  await server.stop();
  files.remove();
});

/** The oracle uses JavaScript's regular expressions, and none of the product's code. */
function reachesOutside({ matchers: all }: StoredSilence): boolean {
  return OUTSIDE.some((labels) =>
    all.every(({ name, value, isRegex, isEqual }) => {
      const actual = labels[name] ?? '';
      const pattern = new RegExp(
        `^(?:${value.replace('(?i)', '')})$`,
        value.startsWith('(?i)') ? 'i' : '',
      );
      return (isRegex ? pattern.test(actual) : actual === value) === isEqual;
    }),
  );
}

async function storedSilences(): Promise<readonly StoredSilence[]> {
  const all = JSON.parse((await clients.admin('GET', '/api/v2/silences')).text) as StoredSilence[];
  // IDs are random, so only the order of changes is reproducible.
  return all.sort((a, b) => Date.parse(a.updatedAt) - Date.parse(b.updatedAt));
}

function send(
  { actor, action, matchers: set, targets }: Step,
  stored: readonly StoredSilence[],
): ReturnType<ApiCall> {
  const call = clients[actor];
  const active = stored.filter(({ status }) => status.state === 'active');
  const ids = targets.map((target) => active[target % active.length]?.id ?? '');
  const named = `${SILENCES}/named/window-${(targets[0] ?? 0) % 4}`;
  const format = ({ name, operator, value }: TestMatcher): string => `${name}${operator}"${value}"`;
  switch (action) {
    case 'create':
      return call('POST', '/api/v2/silences', silenceBody(set));
    case 'edit':
      return call('POST', '/api/v2/silences', silenceBody(set, { id: ids[0] }));
    case 'expire':
      return call('DELETE', `/api/v2/silence/${ids[0]}`);
    case 'bulk expire':
      return call('POST', `${SILENCES}/expire`, { ids });
    case 'put':
      return call('PUT', named, { matchers: set.map(format) });
    case 'delete':
      return call('DELETE', named);
  }
}

it(`a responder never changes a silence that can match an alert outside its grants (seed ${SEED})`, async () => {
  const outcomes = new Set<string>();
  const violations: unknown[] = [];
  let before = await storedSilences();
  for (const each of await fc.sample(step, { seed: SEED, numRuns: 300 })) {
    const { status } = await send(each, before);
    const after = await storedSilences();
    const unchanged = new Set(before.map((silence) => JSON.stringify(silence)));
    const changed = after.filter((silence) => !unchanged.has(JSON.stringify(silence)));
    before = after;
    if (each.actor === 'admin') continue;
    // A rejected request changes nothing, which makes bulk expiry all or nothing.
    const wrong = status < 300 ? changed.filter(reachesOutside) : changed;
    if (wrong.length > 0) violations.push({ step: each, status, wrong });
    if (status === 403) outcomes.add(`${each.action} rejected`);
    else if (changed.length > 0) outcomes.add(`${each.action} accepted`);
  }
  expect(violations).toEqual([]);
  // Each of the six actions was both accepted and rejected.
  expect([...outcomes].sort()).toHaveLength(12);
}, 120_000);
